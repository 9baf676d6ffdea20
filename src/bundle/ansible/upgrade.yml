# Upgrades a cluster from an older major version to this folder's version. Read UPGRADE.md first.
#   ansible-playbook upgrade.yml                  installs the packages and checks the databases, without an outage
#   ansible-playbook upgrade.yml -e really=yes    upgrades the cluster, which is down while the leader copies its data
#   ansible-playbook upgrade.yml -e cancel=yes    restarts the old version after an interruption
# The old data stays on every host for rollback.yml. If the playbook is interrupted, the same command resumes it.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: upgrade

- name: Refuse to run on a standby
  ansible.builtin.import_playbook: plays/leading-site.yml

- name: Check the options and the hosts
  ansible.builtin.import_playbook: plays/upgrade-fits.yml
  vars:
    fits_purpose: upgrade

- name: Check whether the databases can be upgraded
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    - name: Plan the next step
      ansible.builtin.import_tasks: tasks/upgrade-plan.yml
      vars:
        upgrade_playbook: upgrade
        upgrade_target: "{{ topology.postgresql.version }}"

    - name: Prepare a new upgrade
      when: plan.step == "begin"
      block:
        - name: Check cluster health and find the leader
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
          register: found
          run_once: true
          changed_when: false
          failed_when: false

        - name: Stop unless the cluster is healthy
          ansible.builtin.fail:
            msg: "The cluster isn't healthy: {{ found.stderr }}. {{ untouched }}"
          when: found.rc != 0
          run_once: true

        - name: List the packages for the server and its extensions
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade packages {{ topology.postgresql.version }}
          register: needed
          changed_when: false

        - name: Install the new packages alongside the old ones
          ansible.builtin.apt:
            name: "{{ needed.stdout_lines | union(here.packages | select('search', 'postgresql-')) }}"
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600
            update_cache: true
          register: added
          ignore_errors: true

        - name: Stop if a package is missing
          ansible.builtin.fail:
            msg: "The packages for PostgreSQL {{ topology.postgresql.version }} can't be installed: {{ added.msg }}. {{ untouched }}"
          when: added is failed

        - name: Hold the new packages
          ansible.builtin.import_tasks: tasks/hold.yml

        # pg_upgrade --check doesn't restore the schema, so schema errors would otherwise only appear during the outage.
        - name: Check the disk space, the databases, the schema and any backups
          ansible.builtin.shell: |
            set -e
            /usr/local/sbin/pg-ha-upgrade check {{ topology.postgresql.version }}
            {% if inventory_hostname == found.stdout and try_schema | default(true) | bool %}
            /usr/local/sbin/pg-ha-upgrade rehearse {{ topology.postgresql.version }}
            {% endif %}
            {% if topology.backups and inventory_hostname == found.stdout %}
            /usr/local/sbin/pg-ha-backup status
            {% endif %}
          async: 1000000
          poll: 2
          register: checked
          changed_when: false
          failed_when: false

        - name: Stop if a check failed
          ansible.builtin.fail:
            msg: "{{ checked.stderr | default(checked.msg) }} {{ untouched }}"
          when: checked.rc | default(1) != 0

    - name: Require confirmation
      ansible.builtin.fail:
        msg: "The checks passed. {{ plan.message }}{{ ' The standby stops following until you run site.yml -e rejoin=copy in its folder.' if topology.paired else '' }} To continue, add -e really=yes. {{ untouched }}"
      when: not really | default(false) | bool
      run_once: true

    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.message }}"
      run_once: true

    - name: Remember the leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ plan.leader or found.stdout }}"

- name: Upgrade the leader's data
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - &only_while_stopped
      name: Skip these steps when cancelling or finishing
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool or plan.step == "finish"

    - name: Record the upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade begin {{ topology.postgresql.version }} {{ upgrade_leader }}

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: upgrade
        pg_ha_command: upgrade.yml -e really=yes

    # Stop the replicas first, so that none of them takes over.
    - name: Stop the replicas
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade halt
      when: inventory_hostname != upgrade_leader
      register: halted
      failed_when: false

    - name: Note which replicas didn't stop
      ansible.builtin.set_fact:
        problems: "{{ groups.postgresql | map('extract', hostvars, 'halted') | selectattr('rc', 'defined') | selectattr('rc') | map(attribute='stderr') | list }}"

    - name: Convert the data
      when: inventory_hostname == upgrade_leader and problems | length == 0
      block:
        - name: Stop the leader and run pg_upgrade
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade convert {{ topology.postgresql.version }}
          async: 1000000
          poll: 0
          register: conversion

        - name: Follow the progress of pg_upgrade
          ansible.builtin.include_tasks: tasks/progress.yml

        - name: Read the result of pg_upgrade
          ansible.builtin.async_status:
            jid: "{{ conversion.ansible_job_id }}"
          register: converted
          until: converted.finished | default(true) | bool
          retries: 1000000
          delay: 1
          failed_when: false

        - name: Note why pg_upgrade failed
          ansible.builtin.set_fact:
            problems: ["{{ converted.stderr | default(converted.msg | default('')) }}"]
          when: converted.rc | default(1) != 0

- name: Return to the old version if the upgrade failed
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - *only_while_stopped

    - name: Skip these steps after a successful conversion
      ansible.builtin.meta: end_play
      when: hostvars[upgrade_leader].problems | length == 0

    - name: Return to the version that ran before
      ansible.builtin.import_tasks: tasks/upgrade-undo.yml
      vars:
        upgrade_playbook: upgrade

    - name: Report the failure
      ansible.builtin.fail:
        msg: "Nothing was upgraded, and the old version is running again. {{ hostvars[upgrade_leader].problems | join(' ') }}"
      run_once: true

- name: Start the cluster
  ansible.builtin.import_playbook: plays/upgrade-start.yml

- name: Collect the planner's statistics
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    # pg_upgrade copies no statistics before version 18, and no extended statistics since then.
    - name: Collect statistics
      ansible.builtin.command: >-
        runuser -u postgres -- /usr/lib/postgresql/{{ topology.postgresql.version }}/bin/vacuumdb -p 5432
        --all --analyze-in-stages{{ ' --missing-stats-only' if topology.postgresql.version >= 18 else '' }}
      when: inventory_hostname == upgrade_leader
      async: 1000000
      poll: 2

- name: Wait for the replicas
  ansible.builtin.import_playbook: plays/upgrade-replicas.yml

- name: Apply the remaining files and take any backup that is due, or cancel
  ansible.builtin.import_playbook: "{{ 'tasks/cancel.yml' if cancel | default(false) | bool else 'site.yml' }}"
  vars:
    change: upgrade

- name: Finish the upgrade
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: upgrade

    - name: Mark the upgrade as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      The cluster runs PostgreSQL {{ plan.version if cancel | default(false) | bool else topology.postgresql.version }}.
