# Upgrades a cluster from an older major version to PostgreSQL 17. Read UPGRADE.md first.
#   ansible-playbook upgrade.yml                  installs the packages and checks the databases, without an outage
#   ansible-playbook upgrade.yml -e really=yes    upgrades the cluster, which is down while the leader copies its data
#   ansible-playbook upgrade.yml -e cancel=yes    restarts the old version after an interruption
# The old data stays on every host for rollback.yml. If the playbook is interrupted, the same command resumes it.
- name: Check that these files belong to the cluster
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check whether this host is the leader
      ansible.builtin.command: curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 5 https://{{ here.address }}:8008/primary
      register: serving
      when: "'postgresql' in here.roles"
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Note whether the cluster is up
      ansible.builtin.set_fact:
        untouched: >-
          This run hasn't stopped anything, and {{ 'the cluster is up' if
          ansible_play_hosts | map('extract', hostvars, 'serving') | selectattr('rc', 'defined') | selectattr('rc', 'equalto', 0) | list
          else 'the cluster is down' if groups.postgresql | difference(ansible_play_hosts) | length == 0
          else 'none of the hosts in this run is the leader' }}.


    - name: The run includes every host
      ansible.builtin.fail:
        msg: "Run this playbook without --limit or --check. {{ untouched }}"
      when: ansible_play_hosts | length != groups.all | length or ansible_check_mode
      run_once: true

    # Ansible ignores a misspelt variable, so the playbook would use its default. A variable is only refused if it comes
    # from -e, its name resembles an option's, and its value suits that option.
    - name: Check for misspelt variables
      vars:
        # Each option, with the names that people use instead.
        pg_ha_options: {cancel: [abort, stop, undo, cancelled, canceled, cansle]}
        pg_ha_yes: y|yes|true|on|1
        pg_ha_values:
          to: "{{ groups.postgresql | map('regex_escape') | join('|') }}|first|second|latest|[0-9]{4}-[0-9-]{5}.+"
          database: '[\w-]+'
          drain: '[0-9]+'
          method: physical|logical|dump
          rejoin: rewind|copy
          stage: check|copy|status|cutover|back
        # Matches two words that differ by one added, missing or wrong letter.
        pg_ha_one_slip: '(\w*)\w?(\w*) \1\w?\2$'
        pg_ha_similar: >-
          names{% for name in hostvars[inventory_hostname] if name is string and name is match('[A-Za-z_][A-Za-z0-9_]*$')
          and name not in pg_ha_options %}{% for option in pg_ha_options
          if (name | lower ~ ' ' ~ option) is match(pg_ha_one_slip) or name | lower | sort == option | sort
          or name | lower in pg_ha_options[option] and option not in hostvars[inventory_hostname]
          %} {{ name }}:{{ option }}{% endfor %}{% endfor %}
        pg_ha_suspects: "{{ pg_ha_similar.split()[1:] | map('split', ':') | list }}"
      block:
        # Only -e outranks a fact ("Understanding variable precedence" in Ansible's manual). The cluster's hosts keep their values.
        - name: Find out which similar names come from -e # noqa: var-naming[no-jinja]
          ansible.builtin.set_fact:
            "{{ item[0] }}": ""
          loop: "{{ pg_ha_suspects }}"
          delegate_to: localhost
          delegate_facts: true
          run_once: true

        - name: Stop at a misspelt option
          ansible.builtin.fail:
            msg: "There is no variable {{ item[0] }}. Did you mean {{ item[1] }}? {{ untouched }}"
          loop: "{{ pg_ha_suspects }}"
          when: hostvars.localhost[item[0]] | default('') | string is match('(?i)(' ~ pg_ha_values.get(item[1], pg_ha_yes) ~ ')$')
          run_once: true

        # For example, "stage: production" in group_vars. A value from -e still wins, and is checked later.
        - name: Ignore your own variables that share an option's name # noqa: var-naming[no-jinja]
          ansible.builtin.set_fact:
            "{{ item.key }}": "{{ item.value }}"
          loop: >-
            {{ {'drain': 5, 'extensions': 'no', 'keep': 'no', 'method': '', 'stage': 'check'} | dict2items
            | selectattr('key', 'in', pg_ha_options) | list }}
          when:
            - item.key in hostvars[inventory_hostname]
            - hostvars[inventory_hostname][item.key] | default('') | string is not match('(?i)(' ~ pg_ha_values.get(item.key, pg_ha_yes) ~ ')$')


    - name: The options are yes or no
      ansible.builtin.fail:
        msg: "Enter {{ item }}=yes or {{ item }}=no. {{ untouched }}"
      loop: [cancel, really, try_schema]
      when: lookup('ansible.builtin.vars', item, default='no') | string | lower not in ['yes', 'no', 'true', 'false', 'on', 'off', '1', '0']
      run_once: true

    - name: Run the preflight check
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }} look upgrade"
        executable: /bin/sh
      vars:
        passwords: "{{ root_of_files }}/etc/patroni_env.conf"
        sum: "{{ (lookup('ansible.builtin.file', passwords, rstrip=false) | hash('sha256')) if passwords is file else '-' }}"
      register: fits
      changed_when: false
      failed_when: false

    - name: Stop if the preflight check failed
      ansible.builtin.fail:
        msg: "{{ (fits.stdout_lines + fits.stderr_lines) | reject('search', 'onnection to .* closed|: note: ') | join(' ') | trim }}. {{ untouched }}"
      when: fits.rc != 0

    - name: Look for the commands that this playbook needs
      ansible.builtin.stat:
        path: /usr/local/sbin/pg-ha-extensions
      register: commands

    - name: Stop if the host has older files
      ansible.builtin.fail:
        msg: "First regenerate the files for the running version and install them with site.yml. See UPGRADE.md. {{ untouched }}"
      when: "'postgresql' in here.roles and not commands.stat.exists"


- name: Check whether the databases can be upgraded
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    - name: Read this host's state
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade state
      register: state
      changed_when: false

    - name: Decide on the next step
      ansible.builtin.command:
        cmd: /usr/local/sbin/pg-ha-upgrade plan upgrade 17
        # Before 2.19, Ansible converts JSON text unless the last filter is string or to_json (STRING_TYPE_FILTERS).
        stdin: "{{ groups.postgresql | map('extract', hostvars, ['state', 'stdout']) | join('\n') | string }}"
      register: decided
      run_once: true
      changed_when: false
      failed_when: false

    - name: Stop if there is nothing to do
      ansible.builtin.fail:
        msg: "{{ decided.stderr }} {{ untouched }}"
      when: decided.rc != 0
      run_once: true

    - name: Remember the next step
      ansible.builtin.set_fact:
        plan: "{{ decided.stdout | from_json }}"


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
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade packages 17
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
            msg: "The packages for PostgreSQL 17 can't be installed: {{ added.msg }}. {{ untouched }}"
          when: added is failed

        # pg_upgrade --check doesn't restore the schema, so schema errors would otherwise only appear during the outage.
        - name: Check the disk space, the databases and the schema
          ansible.builtin.shell: |
            set -e
            /usr/local/sbin/pg-ha-upgrade check 17
            {% if inventory_hostname == found.stdout and try_schema | default(true) | bool %}
            /usr/local/sbin/pg-ha-upgrade rehearse 17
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
        msg: "The checks passed. {{ plan.message }} To continue, add -e really=yes. {{ untouched }}"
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
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade begin 17 {{ upgrade_leader }}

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
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade convert 17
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

    - name: Read this host's state
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade state
      register: state
      changed_when: false

    - name: Decide on the next step
      ansible.builtin.command:
        cmd: /usr/local/sbin/pg-ha-upgrade plan upgrade cancel
        # Before 2.19, Ansible converts JSON text unless the last filter is string or to_json (STRING_TYPE_FILTERS).
        stdin: "{{ groups.postgresql | map('extract', hostvars, ['state', 'stdout']) | join('\n') | string }}"
      register: decided
      run_once: true
      changed_when: false
      failed_when: false

    - name: Stop if there is nothing to do
      ansible.builtin.fail:
        msg: "{{ decided.stderr }} {{ untouched }}"
      when: decided.rc != 0
      run_once: true

    - name: Remember the next step
      ansible.builtin.set_fact:
        plan: "{{ decided.stdout | from_json }}"


    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.message }}"
      run_once: true

    - name: Undo the finished steps
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade cancel
      changed_when: true

    # Start the leader before the replicas, because only the leader has the last commits.
    - name: Start the leader again
      ansible.builtin.shell: >-
        systemctl enable --now patroni.service &&
        curl --noproxy '*' --cacert /etc/pg-ha/tls/ca.crt -fsS -m 3 https://{{ here.address }}:8008/primary
      when: inventory_hostname == plan.leader
      register: back
      until: back.rc == 0
      retries: 300
      delay: 1
      changed_when: true

    - name: Start the other members
      ansible.builtin.command: systemctl enable --now patroni.service
      changed_when: true

    - name: Mark the change as cancelled
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end
      changed_when: true


    - name: Report the failure
      ansible.builtin.fail:
        msg: "Nothing was upgraded, and the old version is running again. {{ hostvars[upgrade_leader].problems | join(' ') }}"
      run_once: true

- name: Start the leader with PostgreSQL 17
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - *only_while_stopped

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

        # Data from before a password change still has the old passwords.
        - name: Apply the current passwords
          ansible.builtin.command: /usr/local/sbin/pg-ha-logins repair
          register: repaired
          until: repaired.rc == 0
          retries: 30
          delay: 1

    - name: Continue only if the leader is running
      ansible.builtin.assert:
        that: upgrade_leader in ansible_play_hosts
        quiet: true

- name: Start the replicas
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - &unless_cancelled
      name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    # From here on, a rerun stops nothing.
    - name: Record that the cluster is up
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade unblock

    - name: Start Patroni
      ansible.builtin.command: systemctl enable --now patroni.service


    # pg_upgrade doesn't copy the planner's statistics.
    - name: Collect statistics
      ansible.builtin.command: runuser -u postgres -- vacuumdb --all --analyze-in-stages
      when: inventory_hostname == upgrade_leader
      async: 1000000
      poll: 2

    - name: Follow the replicas' progress
      ansible.builtin.include_tasks: tasks/progress.yml
      when: inventory_hostname == upgrade_leader

    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

- name: Apply the remaining files, or cancel
  ansible.builtin.import_playbook: "{{ 'tasks/cancel.yml' if cancel | default(false) | bool else 'site.yml' }}"
  vars:
    change: upgrade

- name: Finish the upgrade
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - *unless_cancelled

    - name: Mark the upgrade as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end

