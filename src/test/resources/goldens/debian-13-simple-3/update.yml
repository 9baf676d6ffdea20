# Updates packages on a running cluster, one host at a time. The leader is updated last, after a switchover. See
# UPGRADE.md.
#   ansible-playbook update.yml
# The playbook only restarts services whose packages changed. If the playbook is interrupted, run
# it again.
- name: Check that these files belong to the cluster
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: The run includes every host
      ansible.builtin.assert:
        that: ansible_play_hosts | length == groups.all | length and not ansible_check_mode
        fail_msg: Run this playbook without --limit or --check.
        quiet: true
      run_once: true

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
      changed_when: false

    - name: Run the preflight check
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }} look update"
        executable: /bin/sh
      vars:
        passwords: "{{ root_of_files }}/etc/patroni_env.conf"
        sum: "{{ (lookup('ansible.builtin.file', passwords, rstrip=false) | hash('sha256')) if passwords is file else '-' }}"
      changed_when: false


- name: Find available updates
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # After an interrupted run, this file lists the packages whose services still need a restart.
    - name: List packages with a newer version
      ansible.builtin.shell: |
        set -e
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
          ansible.builtin.command: /usr/local/sbin/pg-ha-etcdctl --command-timeout=2s --endpoints=https://127.0.0.1:2379 endpoint health --cluster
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
