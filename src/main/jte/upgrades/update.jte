@import dev.pghaadvisor.plan.shape.Platform
@import dev.pghaadvisor.plan.network.Urls
@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.plan.shape.Role
@param Cluster cluster
# Updates packages on a running cluster, one host at a time. The leader is updated last, after a switchover. See
# UPGRADE.md.
#   ansible-playbook update.yml
# The playbook only restarts services whose packages changed. If the playbook is interrupted, run
# it again.
@template.upgrades.fits(purpose = "update")

- name: Find available updates
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
@if(cluster.platform().source() == Platform.Source.PGDG)
@template.bundle.pgdg()

@endif
    # After an interrupted run, this file lists the packages whose services still need a restart.
    - name: List packages with a newer version
      ansible.builtin.shell: |
        set -e
        @if(cluster.platform().source() == Platform.Source.PGDG)
        apt-get -qq update >&2
        @endif
        export LC_ALL=C
        related=$(dpkg --get-selections | awk '$2 == "install" && /^(postgresql-|libpq5)/ { print $1 }')
        plan=$(apt-get -s install --only-upgrade --no-install-recommends {{ here.packages | join(' ') }} $related)
        { echo "$plan" | awk '$1 == "Inst" && $3 ~ /^[[]/ { print $2 }'; cat /var/lib/pg-ha/pending/update 2>/dev/null; } | sort -u
      register: outdated
      changed_when: false

    - name: Show the available updates
      ansible.builtin.debug:
        msg: "{{ outdated.stdout_lines | join(', ') or 'Everything is up to date.' }}"

    - name: Check cluster health and find the leader
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
      delegate_to: "{{ groups.postgresql[0] }}"
      run_once: true
      register: first_leader
      changed_when: false

    - name: Record the packages whose services need a restart
      ansible.builtin.copy:
        content: "{{ outdated.stdout }}\n"
        dest: /var/lib/pg-ha/pending/update
        mode: "0644"
      when: outdated.stdout != ""
    @if(cluster.addOns().backupHost())


    # pgBackRest requires the same version on every host.
    - name: Update pgBackRest on all hosts at once
      when: "'pgbackrest' in outdated.stdout_lines"
      block:
        - name: Install the pgBackRest update
          ansible.builtin.apt:
            name: pgbackrest
            state: latest
            only_upgrade: true
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600

        - name: Restart pgBackRest
          ansible.builtin.command: systemctl restart pgbackrest.service
    @endif


- name: Update every host except the leader
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Update this host
      when: outdated.stdout != "" and inventory_hostname != first_leader.stdout
      vars: &affected
        database: "{{ 'postgresql' in here.roles and outdated.stdout is search('(?m)^(postgresql-[0-9]|libpq|patroni|python3-etcd|pgbouncer)') }}"
      block: &update
        - &healthy
          name: Wait until the cluster is healthy
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
          delegate_to: "{{ groups.postgresql[0] }}"
          register: leader
          until: leader.rc == 0
          retries: 150
          delay: 2
          changed_when: false

        - &quorum
          name: Wait until every etcd member is healthy
          ansible.builtin.command: ${cluster.etcdctl()} --command-timeout=2s --endpoints=${cluster.urls().etcd(Urls.LOOPBACK)} endpoint health --cluster
          when: "'etcd' in here.roles"
          register: quorum
          until: quorum.rc == 0
          retries: 30
          delay: 2
          changed_when: false

        - name: Move the leader to another host
          when: database | bool and leader.stdout == inventory_hostname
          block:
            - name: Find a member that can take over
              ansible.builtin.command: /usr/local/sbin/pg-ha-cluster candidate
              register: candidate
              until: candidate.rc == 0
              retries: 30
              delay: 2
              changed_when: false

            - name: Switch over
              ansible.builtin.command: >-
                /usr/local/sbin/hactl switchover {{ topology.cluster }} --leader {{ inventory_hostname }}
                --candidate {{ candidate.stdout }} --force

            # hactl exits successfully even if Patroni rejects the switchover.
            - name: Wait until the candidate is the leader and the cluster is healthy
              ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
              register: successor
              until: successor.rc == 0 and successor.stdout == candidate.stdout
              retries: 60
              delay: 2
              changed_when: false

        - name: Install the packages without restarting their services
          ansible.builtin.apt:
            name: "{{ outdated.stdout_lines }}"
            state: latest
            only_upgrade: true
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600

        # A reload starts the new HAProxy version without closing existing sessions.
        - name: Restart the updated services
          ansible.builtin.command: systemctl {{ 'reload' if item == 'haproxy' else 'restart' }} {{ item }}.service
          loop: "{{ outdated.stdout_lines | select('match', 'etcd-server|haproxy|keepalived|pgbouncer|prometheus-.*-exporter$') | map('replace', '-server', '') | list }}"

        - *quorum

        - name: Restart Patroni and PostgreSQL
          ansible.builtin.command: systemctl restart patroni.service
          when: database | bool

        - *healthy
        @if(!cluster.names(Role.HAPROXY).isEmpty())


        - name: Wait until HAProxy responds
          ansible.builtin.command: curl --noproxy '*' -fsS -m 2 --retry 15 --retry-delay 1 --retry-all-errors ${cluster.urls().haproxy(Urls.LOOPBACK)}/alive
          when: "'haproxy' in here.roles"
          changed_when: false
        @endif


        - name: Mark this host as updated
          ansible.builtin.file:
            path: /var/lib/pg-ha/pending/update
            state: absent

- name: Update the leader
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Update this host
      when: outdated.stdout != "" and inventory_hostname == first_leader.stdout
      vars: *affected
      block: *update
