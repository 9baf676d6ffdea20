- name: Wait for the leader and its replicas
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check whether the cluster is healthy already
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
      register: healthy
      changed_when: false
      failed_when: false
      check_mode: false
      run_once: true

    - name: Wait while the member advances
      ansible.builtin.import_tasks: ../tasks/catch-up.yml
      when: healthy.rc != 0 and not ansible_check_mode

    # The wait is short if nothing was started. The timeout is extended while a new replica is being cloned.
    - name: Wait until the cluster is healthy
      ansible.builtin.command: "/usr/local/sbin/pg-ha-cluster settled {{ newly | ternary(300, 30) }}"
      vars:
        newly: "{{ groups.postgresql | difference(groups.pg_ha_unchanged) | map('extract', hostvars, ['started', 'changed']) | select | length > 0 }}"
      async: 1000000
      poll: 2
      check_mode: false
      changed_when: false
      when: healthy.rc != 0 and inventory_hostname == groups.postgresql[0]

- name: Prepare the members
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # This comes before the new settings, and before any switchover.
    - name: Exempt the superuser from the applications' limits
      ansible.builtin.command:
        cmd: runuser -u postgres -- psql -p 5432 -XAtqw -v ON_ERROR_STOP=1 -f /etc/patroni/superuser.sql
        chdir: /
      register: exempted
      changed_when: exempted.stdout != ""

    - name: Open every database on the new member
      ansible.builtin.command: /usr/local/sbin/pg-ha-admission admit
      changed_when: true
      when: held.stdout | default('') == 'held'

- name: Apply the settings that all members share
  hosts: postgresql[0]
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # Settings that aren't in the files are left unchanged.
    - name: Compare the settings in etcd with the files
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster differences
      register: settings
      changed_when: false
      check_mode: false

    - name: Show the differences
      ansible.builtin.debug:
        msg: "{{ settings.stdout_lines }}"
      # --check skips the next task, so count the change here.
      changed_when: ansible_check_mode
      when: settings.stdout != ""

    - name: Write the settings to etcd
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster apply
      changed_when: true
      when: settings.stdout != ""

    - name: Check whether a setting was lowered, now or in an interrupted run
      ansible.builtin.stat:
        path: /var/lib/pg-ha/pending/leader-first
      register: lower

    # Settings such as max_connections can't be lower on a replica than on the leader, so the leader restarts
    # first. The restart closes all sessions and takes a few seconds.
    - name: Restart the leader without a switchover
      when: lower.stat.exists
      block:
        - name: Find the leader
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
          register: leader
          changed_when: false

        - name: Restart the leader
          ansible.builtin.command: /usr/local/sbin/hactl restart {{ topology.cluster }} {{ leader.stdout }} --role leader --force
          changed_when: true

        - name: Wait until no restart is pending on the leader
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
          delegate_to: "{{ leader.stdout | default(inventory_hostname, true) }}"
          register: waits
          until: waits.rc == 0 and waits.stdout == ""
          retries: 30
          delay: 2
          changed_when: false

        - name: Mark the leader restart as done
          ansible.builtin.file:
            path: /var/lib/pg-ha/pending/leader-first
            state: absent

- name: Look for pending restarts
  hosts: postgresql:&pg_ha_unchanged
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Ask every member at once
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false
      check_mode: false

    # One member's restart can make another's necessary, so either all members skip the next plays or none does.
    - name: Note that no member needs a restart
      ansible.builtin.group_by:
        key: pg_ha_settled
      changed_when: false
      when:
        - ansible_play_hosts | length == groups.postgresql | length
        - hostvars[groups.postgresql[0]].settings.stdout == "" and not hostvars[groups.postgresql[0]].lower.stat.exists
        - ansible_play_hosts | map('extract', hostvars, ['waits', 'stdout']) | select | list | length == 0

- name: Apply changed files and settings, one member at a time
  hosts: postgresql:!pg_ha_settled
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Check whether the Patroni files have changed
      ansible.builtin.stat:
        path: /var/lib/pg-ha/pending/reload:patroni.service
      register: pending

    - name: Continue only if the cluster is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
      delegate_to: "{{ groups.postgresql[0] }}"
      register: healthy
      until: healthy.rc == 0
      retries: 15
      delay: 2
      changed_when: false
      when: pending.stat.exists

    - name: Reload Patroni
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve patroni.service
      register: serve
      changed_when: serve.stdout != ""

    - name: Wait for Patroni's next loop
      ansible.builtin.wait_for:
        timeout: "{{ topology.patroni.loop_wait + 2 }}"
      when: serve is changed

    # Patroni doesn't load a new certificate if other settings changed as well (patroni, __main__.py, reload_config).
    - name: Reload Patroni again if it still uses the old certificate
      ansible.builtin.shell: /usr/local/sbin/pg-ha-certificates shown >/dev/null 2>&1 || systemctl reload patroni
      changed_when: false
      when:
        - topology.tls
        - serve is changed

    # The next member keeps its working certificate until then. PgBouncer has been reloaded before.
    - name: Wait until this member answers with its certificate
      ansible.builtin.command: /usr/local/sbin/pg-ha-certificates shown 5432 6432 8008
      register: pg_ha_shown
      until: pg_ha_shown.rc == 0
      retries: 30
      delay: 2
      changed_when: false
      when:
        - topology.tls
        - serve is changed
        - "'/etc/pg-ha/tls/host.pem' in pg_ha_outdated | default([])"

    - name: Check whether PostgreSQL needs a restart
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false

    - name: Restart the replica if needed
      when: waits.stdout == "replica"
      block:
        - name: Continue only if the cluster is healthy
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
          register: healthy
          until: healthy.rc == 0
          retries: 15
          delay: 2
          changed_when: false

        - name: Restart the replica
          ansible.builtin.command: /usr/local/sbin/hactl restart {{ topology.cluster }} {{ inventory_hostname }} --role replica --force
          changed_when: true

        - name: Wait until the cluster is healthy again
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
          async: 1000000
          poll: 2
          check_mode: false
          changed_when: false

- name: Restart the leader last, if needed
  hosts: postgresql:!pg_ha_settled
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Check whether PostgreSQL needs a restart
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false

    # No other member can take over, so the restart closes all sessions.
    - name: Restart PostgreSQL
      when:
        - topology.single
        - waits.stdout == "leader"
      block:
        - name: Restart the only member
          ansible.builtin.command: /usr/local/sbin/hactl restart {{ topology.cluster }} {{ inventory_hostname }} --force
          changed_when: true

        - name: Wait until no restart is pending
          ansible.builtin.shell: /usr/local/sbin/pg-ha-cluster healthy && /usr/local/sbin/pg-ha-cluster waits
          register: restarted
          until: restarted.rc == 0 and restarted.stdout == ""
          retries: 150
          delay: 2
          changed_when: false

    - name: Switch over and restart the old leader
      when:
        - not topology.single
        - waits.stdout == "leader"
      block:
        - name: Move the leader to another host
          ansible.builtin.include_tasks: ../tasks/switchover.yml

        - name: Restart the old leader if a restart is still pending
          ansible.builtin.shell: >-
            [ -z "$(/usr/local/sbin/pg-ha-cluster waits)" ] ||
            /usr/local/sbin/hactl restart {{ topology.cluster }} {{ inventory_hostname }} --role replica --force
          changed_when: true

        - name: Wait until the cluster is healthy again
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
          async: 1000000
          poll: 2
          check_mode: false
          changed_when: false

- name: Check that every member uses the new settings
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Stop the service of strict mode
      ansible.builtin.command: # noqa: command-instead-of-module
        cmd: systemctl disable --now pg-ha-strict.service
        removes: /etc/systemd/system/multi-user.target.wants/pg-ha-strict.service
      when: not topology.replication.strict

    # This comes last, because the first file tells pg-ha-cluster that earlier files turned strict mode on.
    - name: Remove the files of strict mode
      ansible.builtin.command:
        argv: [sh, -c, 'rm -f "$0" "$1" && systemctl reload patroni', /etc/patroni/strict_mode.conf, /etc/patroni/strict_mode.sh]
        removes: /etc/patroni/strict_mode.conf
      when: not topology.replication.strict

    - name: No restart is pending
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false
      failed_when: waits.rc != 0 or waits.stdout != ""
      when: inventory_hostname not in groups.pg_ha_settled
