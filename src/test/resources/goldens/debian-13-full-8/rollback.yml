# Returns an upgraded cluster to PostgreSQL 17, with the data as it was at the time of the upgrade. Read
# UPGRADE.md first.
#   ansible-playbook rollback.yml -e really=yes
#   ansible-playbook rollback.yml -e cancel=yes    restarts the newer version after an interruption
# Changes made since the upgrade are undone, but each host keeps the newer data in a separate folder. If the playbook
# is interrupted, the same command resumes it.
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


- name: Check whether the upgrade can be undone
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
        cmd: /usr/local/sbin/pg-ha-upgrade plan rollback 17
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


    - name: Require confirmation
      ansible.builtin.fail:
        msg: "{{ plan.message }} To continue, add -e really=yes. {{ untouched }}"
      when: not really | default(false) | bool
      run_once: true

    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.message }}"
      run_once: true

    - name: Remember the former and the current leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ plan.leader }}"
        last_leader: "{{ groups.postgresql | map('extract', hostvars, ['state', 'stdout']) | map('from_json') | selectattr('leads') | map(attribute='name') | first | default('') }}"

    - name: Make sure that PostgreSQL 17 is installed
      ansible.builtin.apt:
        name: postgresql-17
        install_recommends: false
        policy_rc_d: 101
        lock_timeout: 600

- name: Stop the newer version
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - &only_while_stopped
      name: Skip these steps when cancelling or finishing
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool or plan.step == "finish"

    - name: Record the rollback
      ansible.builtin.command:
        argv: [/usr/local/sbin/pg-ha-upgrade, retreat, "17", "{{ last_leader }}"]

    # Stop the replicas first, so that the leader still has every commit if you cancel.
    - name: Stop the replicas
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade halt
      when: inventory_hostname != last_leader
      register: halted
      failed_when: false

    - name: Stop if a replica is still running
      ansible.builtin.fail:
        msg: "{{ halted.stderr }} The leader wasn't stopped, but other members were. Run the playbook again, or add -e cancel=yes."
      when: halted.rc | default(0) != 0

    - name: Stop the leader and set the newer data aside
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade revert 17
      async: 1000000
      poll: 1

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
    change: rollback

- name: Finish the rollback
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - *unless_cancelled

    - name: Mark the rollback as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end

