# Upgrades a cluster from an older major version to PostgreSQL 17. Read UPGRADE.md first.
#   ansible-playbook upgrade.yml                  installs the packages and checks the databases, without an outage
#   ansible-playbook upgrade.yml -e really=yes    upgrades the cluster, which is down while the leader copies its data
# The old data stays on every host for rollback.yml. If the playbook is interrupted, run it again.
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

    - name: Run the preflight check
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }} look upgrade"
        executable: /bin/sh
      vars:
        passwords: "{{ root_of_files }}/etc/patroni_env.conf"
        sum: "{{ (lookup('ansible.builtin.file', passwords, rstrip=false) | hash('sha256')) if passwords is file else '-' }}"
      changed_when: false


- name: Check whether the databases can be upgraded
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Look for an interrupted upgrade
      ansible.builtin.shell: |
        [ -x /usr/local/sbin/pg-ha-upgrade ] || { echo "First regenerate and install the files for the running version. See UPGRADE.md." >&2; exit 1; }
        /usr/local/sbin/pg-ha-upgrade pending 17
      register: interrupted
      changed_when: false

    - name: Reuse the leader from the interrupted upgrade
      ansible.builtin.set_fact:
        earlier_leader: "{{ groups.postgresql | map('extract', hostvars, ['interrupted', 'stdout']) | select | list }}"

    - name: Prepare a new upgrade
      when: earlier_leader | length == 0
      block:
        - name: List the packages for the server and its extensions
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade packages 17
          register: needed
          changed_when: false

        - name: Install the new packages alongside the old ones
          ansible.builtin.apt:
            name: "{{ needed.stdout_lines | union(here.packages | select('match', 'postgresql-')) }}"
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600
            update_cache: true

        - name: Check cluster health and find the leader
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
          register: found
          run_once: true
          changed_when: false

        - name: Check the disk space and the databases
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade check 17
          changed_when: false

        # pg_upgrade --check doesn't restore the schema, so schema errors would otherwise only
        # appear during the outage.
        - name: Test the schema with the new version
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade rehearse 17
          when: inventory_hostname == found.stdout and try_schema | default(true) | bool
          changed_when: false

    - name: Require confirmation
      ansible.builtin.assert:
        that: really | default(false) | bool
        fail_msg: The checks passed. Applications can't connect during the upgrade. To start the upgrade, add -e really=yes.
        quiet: true
      run_once: true

    - name: Remember the leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ earlier_leader[0] if earlier_leader else found.stdout }}"

- name: Upgrade the leader's data
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # Stop the replicas first, so that none of them takes over.
    - name: Stop the replicas
      ansible.builtin.command: systemctl disable --now patroni.service
      when: inventory_hostname != upgrade_leader

    - name: Check that the leader hasn't changed
      ansible.builtin.command: curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 10 https://{{ hostvars[upgrade_leader].here.address }}:8008/primary
      when: earlier_leader | length == 0
      run_once: true
      register: unchanged
      changed_when: false
      ignore_errors: true

    - name: Record the upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade begin 17 {{ upgrade_leader }}
      when: unchanged is not failed

    - name: Stop the leader and run pg_upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade convert 17
      when: unchanged is not failed and inventory_hostname == upgrade_leader
      async: 1000000
      poll: 1
      register: converted
      ignore_errors: true

    - name: Return to the old version if the upgrade failed
      when: unchanged is failed or hostvars[upgrade_leader].converted is failed
      block:
        # Start the leader before the replicas, because only the leader has the last commits.
        - name: Start the old leader
          ansible.builtin.shell: >-
            [ ! -e /var/lib/postgresql/17/patroni ] && /usr/local/sbin/pg-ha-upgrade end && systemctl enable --now patroni.service &&
            curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 3 https://{{ here.address }}:8008/primary
          when: converted is failed
          register: back
          until: back.rc == 0
          retries: 150
          delay: 2

        - name: Start the other members
          ansible.builtin.shell: /usr/local/sbin/pg-ha-upgrade end && systemctl enable --now patroni.service

        - name: Report the failure
          ansible.builtin.fail:
            msg: "Nothing was upgraded, and the old version is running again. {{ hostvars[upgrade_leader].converted.stderr | default('The leader changed.') }}"
          run_once: true

- name: Start PostgreSQL 17
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Point the files at this version
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade switch 17

    - name: Start the leader
      when: inventory_hostname == upgrade_leader
      block:
        # etcd still stores the other version's system identifier. This task fails until the leader
        # lock has expired.
        - name: Remove the stopped cluster from etcd
          ansible.builtin.shell:
            cmd: systemctl is-enabled --quiet patroni.service || /usr/local/sbin/hactl remove {{ topology.cluster }}
            stdin: "{{ topology.cluster }}\nYes I am aware"
          register: removed
          until: removed.rc == 0
          retries: 20
          delay: 2

        - name: Start Patroni
          ansible.builtin.command: systemctl enable --now patroni.service

        # Until the leader is up, a host without data would create an empty cluster.
        - name: Wait until the leader accepts writes
          ansible.builtin.command: curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 3 https://{{ here.address }}:8008/primary
          register: leading
          until: leading.rc == 0
          retries: 300
          delay: 1
          changed_when: false

    - name: Continue only if the leader is running
      ansible.builtin.assert:
        that: upgrade_leader in ansible_play_hosts
        quiet: true

    - name: Mark the version change as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end

    - name: Start the replicas
      ansible.builtin.command: systemctl enable --now patroni.service


    # pg_upgrade doesn't copy the planner's statistics.
    - name: Collect statistics
      ansible.builtin.command: runuser -u postgres -- vacuumdb --all --analyze-in-stages
      when: inventory_hostname == upgrade_leader
      async: 1000000
      poll: 2

    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

- name: Apply the remaining files
  ansible.builtin.import_playbook: site.yml
