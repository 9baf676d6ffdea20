# Returns an upgraded cluster to PostgreSQL 17, with the data as it was at the time of the upgrade. Read
# UPGRADE.md first.
#   ansible-playbook rollback.yml -e really=yes
# Changes made since the upgrade are undone, but each host keeps the newer data in a separate folder. If the playbook
# is interrupted, run it again.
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


- name: Stop the newer version
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Look for the data from before the upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade previous 17
      register: previous
      changed_when: false

    - name: Read the upgrade records
      ansible.builtin.set_fact:
        records: "{{ groups.postgresql | map('extract', hostvars, ['previous', 'stdout']) | select | map('from_json') | list }}"

    # The replicas stopped first, so they might be missing the last commits.
    - name: The former leader must still have its pre-upgrade data
      ansible.builtin.assert:
        that: records | length > 0 and hostvars[records[0].leader].previous.stdout != ""
        fail_msg: There is no upgrade from PostgreSQL 17 to roll back, or the former leader's old data is gone. See UPGRADE.md.
        quiet: true
      run_once: true

    - name: Require confirmation
      ansible.builtin.assert:
        that: really | default(false) | bool
        fail_msg: "All changes since the upgrade at {{ records[0].at }} would be undone. To continue, add -e really=yes."
        quiet: true
      run_once: true

    - name: Remember the former leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ records[0].leader }}"

    - name: Make sure that PostgreSQL 17 is installed
      ansible.builtin.apt:
        name: postgresql-17
        install_recommends: false
        policy_rc_d: 101

    - name: Stop every member and set its newer data aside
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade revert 17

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


    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

- name: Apply the remaining files
  ansible.builtin.import_playbook: site.yml
