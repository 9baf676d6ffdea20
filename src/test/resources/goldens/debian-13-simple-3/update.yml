# Updates packages on a running cluster, one host at a time. The leader is updated last, after a switchover. See
# UPGRADE.md.
#   ansible-playbook update.yml                      updates everything except extensions
#   ansible-playbook update.yml -e extensions=yes    also updates the extensions, in every database
#   ansible-playbook update.yml -e cancel=yes        after an interruption: finishes the current host and skips the rest
# The playbook only restarts services whose packages changed. If it is interrupted, the same command resumes it.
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
        pg_ha_options: {cancel: [abort, stop, undo, cancelled, canceled, cansle], extensions: [], drain: []}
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
      loop: [cancel, extensions]
      when: lookup('ansible.builtin.vars', item, default='no') | string | lower not in ['yes', 'no', 'true', 'false', 'on', 'off', '1', '0']
      run_once: true

    # Otherwise, the switchover would refuse it after the replicas have been updated.
    - name: The time for open transactions is valid
      ansible.builtin.fail:
        msg: "drain is {{ drain }}. Enter a number of seconds from 0 to 60. {{ untouched }}"
      when: drain is defined and (drain | string is not match('[0-9]+$') or drain | int > 60)
      run_once: true

    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
        lock_timeout: 600
      changed_when: false
      when: not cancel | default(false) | bool

    - name: Run the preflight check
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }} look update"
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
        path: /usr/local/sbin/pg-ha-switchover
      register: commands

    - name: Stop if the host has older files
      ansible.builtin.fail:
        msg: "First regenerate the files for the running version and install them with site.yml. See UPGRADE.md. {{ untouched }}"
      when: "'postgresql' in here.roles and not commands.stat.exists"


- name: Find available updates
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # An interrupted run might still be installing packages.
    - name: Wait for other package installations
      ansible.builtin.command: apt-get -qq -o DPkg::Lock::Timeout=600 check
      changed_when: false

    - name: List the extension packages
      ansible.builtin.command: /usr/local/sbin/pg-ha-extensions {{ item }}
      loop: [packages, outdated]
      when: "'postgresql' in here.roles"
      register: listed
      changed_when: false

    - name: Remember the options
      ansible.builtin.set_fact:
        cancelling: "{{ cancel | default(false) | bool }}"
        with_extensions: "{{ extensions | default(false) | bool and not cancel | default(false) | bool }}"
        extension_packages: "{{ listed.results[0].stdout_lines | default([]) | map('regex_replace', '=.*', '') | list }}"
        newer_extensions: "{{ listed.results[1].stdout_lines | default([]) }}"

    # After an interrupted run, the pending file lists the packages whose services still need a restart. Extensions
    # for other major versions stay as they are, because a rollback needs them.
    - name: List packages with a newer version
      ansible.builtin.shell: |
        set -eo pipefail
        export LC_ALL=C
        plan=
        {% if not cancelling | bool %}
        related=$(dpkg --get-selections | awk '$2 == "install" && /^(postgresql-|libpq5)/ && (!/^postgresql-[0-9]+-/ || /-jit/) { print $1 }')
        plan=$(apt-get -s install --only-upgrade --no-install-recommends {{ wanted | join(' ') }} $related)
        {% endif %}
        { echo "$plan" | awk '$1 == "Inst" && $3 ~ /^[[]/ { print $2 } $1 == "Remv" { print $2 "-" }'; cat /var/lib/pg-ha/pending/update 2>/dev/null || true; } | sort -u
      args:
        executable: /bin/bash
      vars:
        wanted: "{{ here.packages | difference(extension_packages) + (extension_packages if with_extensions | bool else []) }}"
      register: planned
      changed_when: false

    - name: Separate the updates from the removals
      ansible.builtin.set_fact:
        updates: "{{ planned.stdout_lines | reject('search', '-$') | list }}"
        removals: "{{ planned.stdout_lines | select('search', '-$') | map('regex_replace', '-$', '') | intersect(extension_packages) }}"

    - name: Stop if the update would remove an extension
      ansible.builtin.fail:
        msg: "apt would remove {{ removals | join(', ') }}. Wait for a version that works with the other updates. {{ untouched }}"
      when: removals | length > 0

    - name: Stop if the update would change an extension that you didn't ask for
      ansible.builtin.fail:
        msg: "This update includes {{ updates | intersect(extension_packages) | join(', ') }}. To continue, add -e extensions=yes. {{ untouched }}"
      when: updates | intersect(extension_packages) | length > 0 and not with_extensions | bool and not cancelling | bool

    # A member that an interrupted run restarted might still be starting.
    - name: Check cluster health and find the leader
      ansible.builtin.shell: /usr/local/sbin/pg-ha-cluster settled 30 && /usr/local/sbin/pg-ha-cluster leader
      delegate_to: "{{ groups.postgresql[0] }}"
      run_once: true
      register: first_leader
      changed_when: false
      failed_when: false

    - name: Stop unless the cluster is healthy
      ansible.builtin.fail:
        msg: "The cluster isn't healthy: {{ first_leader.stderr }}. {{ untouched }}"
      when: first_leader.rc != 0
      run_once: true

    - name: Check whether every database works before the update
      ansible.builtin.command: /usr/local/sbin/pg-ha-extensions check
      when: "'postgresql' in here.roles"
      register: before
      changed_when: false
      failed_when: false

    - name: Say what happens next
      ansible.builtin.debug:
        msg: >-
          {{ ('The playbook updates ' ~ updates | join(', ') ~ '.') if updates else 'This host needs no update.' }}{{
          ' Its sessions close during a switchover.' if inventory_hostname == first_leader.stdout and database | bool else '' }}{{
          (' To also update ' ~ newer_extensions | join(', ') ~ ', add -e extensions=yes.') if newer_extensions and not with_extensions | bool else '' }}
      vars: &affected
        database: >-
          {{ 'postgresql' in here.roles and
          updates | select('match', 'postgresql-[0-9]|libpq|patroni|python3-etcd|pgbouncer') | list | length + updates | intersect(extension_packages) | length > 0 }}

    - name: Download the packages before anything is restarted
      ansible.builtin.command:
        argv: "{{ ['apt-get', '-qqy', 'install', '--download-only', '--only-upgrade', '--no-install-recommends'] + updates }}"
      when: updates | length > 0
      async: 3600
      poll: 2
      changed_when: false

- name: Update every host except the leader
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Update this host
      when: updates | length > 0 and inventory_hostname != first_leader.stdout
      vars: *affected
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
          ansible.builtin.include_tasks: tasks/switchover.yml
          when: database | bool and leader.stdout == inventory_hostname

        - name: Record the packages whose services need a restart
          ansible.builtin.copy:
            content: "{% for name in updates %}{{ name }}\n{% endfor %}"
            dest: /var/lib/pg-ha/pending/update
            mode: "0644"

        - name: Keep the libraries that the databases still use
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-extensions', 'protect'] + updates | intersect(extension_packages) }}"
          when: updates | intersect(extension_packages) | length > 0

        # An asynchronous task isn't stopped by Ctrl-C or a lost connection.
        - name: Install the packages without restarting their services
          ansible.builtin.apt:
            name: "{{ updates }}"
            state: latest
            only_upgrade: true
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600
          async: 3600
          poll: 2

        - name: End the protection of the old libraries
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions release
          when: updates | intersect(extension_packages) | length > 0

        # A reload starts the new HAProxy version without closing existing sessions.
        - name: Restart the updated services
          ansible.builtin.command: systemctl {{ 'reload' if item == 'haproxy' else 'restart' }} {{ item }}.service
          loop: "{{ updates | select('match', 'etcd-server|haproxy|keepalived|pgbouncer|prometheus-.*-exporter$') | map('replace', '-server', '') | list }}"

        - *quorum

        - name: Restart Patroni and PostgreSQL
          ansible.builtin.command: systemctl restart patroni.service
          when: database | bool

        - *healthy

        - name: Query every database on this host
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions check
          when: before.rc | default(1) == 0
          register: queried
          changed_when: false
          failed_when: false

        - name: Stop if the update broke a database
          ansible.builtin.fail:
            msg: "{{ queried.stderr_lines | join(' ') }} The cluster is up, and the remaining hosts weren't updated."
          when: queried.rc | default(0) != 0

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
      when: updates | length > 0 and inventory_hostname == first_leader.stdout
      vars: *affected
      block: *update

# Every host now has the new libraries, so the replicas can follow.
- name: Update the extensions in the databases
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Update the extensions
      when: with_extensions | bool
      block:
        - name: List the extension packages
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions packages
          register: installed
          changed_when: false

        - name: Stop unless every member has the same versions
          ansible.builtin.fail:
            msg: "Other members have {{ elsewhere | join(', ') }}, but this host doesn't. Install the same packages here. The cluster is up."
          vars:
            elsewhere: "{{ groups.postgresql | map('extract', hostvars, ['installed', 'stdout_lines']) | flatten | difference(installed.stdout_lines) }}"
          when: elsewhere | length > 0

        # This task does nothing on replicas.
        - name: Run ALTER EXTENSION UPDATE in every database
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions update
          async: 1000000
          poll: 2
          register: altered
          changed_when: altered.stdout | default('') != ""
          failed_when: false

        - name: Show the updated extensions
          ansible.builtin.debug:
            msg: "{{ altered.stdout_lines }}"
          when: altered.stdout != ""

        - name: Stop if an extension wasn't updated
          ansible.builtin.fail:
            msg: "{{ altered.stderr }} The cluster is up, and that database still uses the old version. Run the same command again."
          when: altered.rc != 0
