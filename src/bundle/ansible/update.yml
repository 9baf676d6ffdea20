# Updates packages on a running cluster, one host at a time. The leader is updated last, after a switchover.
# With HAProxy, updating Keepalived moves the VIP, which also closes all sessions and can happen more than once.
# A single server restarts instead, which closes all sessions. See UPGRADE.md.
#   ansible-playbook update.yml                      updates everything except extensions
#   ansible-playbook update.yml -e extensions=yes    also updates the extensions, in every database
#   ansible-playbook update.yml -e cancel=yes        after an interruption: finishes the current host and skips the rest
# The playbook only restarts services whose packages changed. If it is interrupted, the same command resumes it.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: update

- name: Check the options and the hosts
  ansible.builtin.import_playbook: plays/upgrade-fits.yml
  vars:
    fits_purpose: update

- name: Find available updates
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Use the PGDG repository
      ansible.builtin.import_tasks: tasks/pgdg.yml
      when: topology.adds_pgdg

    # An interrupted run might still be installing packages.
    - name: Wait for other package installations
      ansible.builtin.command: apt-get -qq -o DPkg::Lock::Timeout=600 check
      changed_when: false

    - name: Remember the options
      ansible.builtin.set_fact:
        cancelling: "{{ cancel | default(false) | bool }}"
        with_extensions: "{{ extensions | default(false) | bool and not cancel | default(false) | bool }}"

    - name: List packages with a newer version
      ansible.builtin.command:
        argv:
          - python3
          - "-"
          - >-
            {{ {'packages': here.packages, 'roles': here.roles, 'refresh': topology.adds_pgdg,
            'extensions': with_extensions | bool, 'cancel': cancelling | bool} | to_json | b64encode }}
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/update_host.py') }}"
      register: planned
      changed_when: false

    - name: Keep the plan
      ansible.builtin.set_fact:
        updating: "{{ planned.stdout | from_json }}"
        updates: "{{ (planned.stdout | from_json).packages }}"

    - name: Stop if the update would remove an extension, or change one that you didn't ask for
      ansible.builtin.fail:
        msg: "{{ updating.refusal }} {{ untouched }}"
      when: updating.refusal != ""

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

    # The switchover asks again, but the replicas have been updated by then.
    - name: Protect unlogged tables
      ansible.builtin.import_tasks: tasks/unlogged.yml
      when: not topology.single and updating.database and inventory_hostname == first_leader.stdout and not cancelling | bool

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
          (' PostgreSQL restarts, which closes all sessions.' if topology.single else
          ' Pooled clients wait during a switchover. Updates of Patroni, python3-etcd, PgBouncer, HAProxy or Keepalived still close their sessions.'
          if topology.holds_clients else ' Its sessions close during a switchover.')
          if inventory_hostname == first_leader.stdout and updating.database else '' }}{{
          ' If this host has the VIP when its turn comes, the update moves the VIP, which closes all sessions.'
          if 'haproxy' in here.roles and 'keepalived' in updating.services else '' }}{{
          (' To also update ' ~ updating.left_out | join(', ') ~ ', add -e extensions=yes.') if updating.left_out else '' }}

    - name: Download the packages before anything is restarted
      ansible.builtin.command:
        cmd: apt-get -qqy install --download-only --only-upgrade --no-install-recommends --allow-change-held-packages {{ updates | join(' ') }}
      when: updates | length > 0
      async: 3600
      poll: 2
      changed_when: false

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: update
        pg_ha_command: >-
          update.yml{{ ' -e extensions=yes' if with_extensions | bool else '' }}
      when: ansible_play_hosts | map('extract', hostvars, 'updates') | flatten | length > 0

    # pgBackRest requires the same version on every host.
    - name: Update pgBackRest on all hosts at once
      when:
        - groups.pgbackrest | length > 0
        - "'pgbackrest' in updates"
      block:
        - name: Record that pgBackRest needs a restart
          ansible.builtin.lineinfile:
            path: /var/lib/pg-ha/pending/update
            line: pgbackrest
            create: true
            mode: "0644"

        - name: Install the pgBackRest update
          ansible.builtin.apt:
            name: pgbackrest
            state: latest
            only_upgrade: true
            allow_change_held_packages: true
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600

        - name: Hold pgBackRest again
          ansible.builtin.import_tasks: tasks/hold.yml

        - name: Restart pgBackRest
          ansible.builtin.command: systemctl restart pgbackrest.service

- name: Update every host except the leader
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Update this host
      when: updates | length > 0 and inventory_hostname != first_leader.stdout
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
          ansible.builtin.command: "{{ topology.etcd.command }} --command-timeout=2s --endpoints={{ topology.etcd.url }} endpoint health --cluster"
          when: "'etcd' in here.roles"
          register: quorum
          until: quorum.rc == 0
          retries: 30
          delay: 2
          changed_when: false

        - name: Move the leader to another host
          ansible.builtin.include_tasks: tasks/switchover.yml
          when:
            - not topology.single
            - updating.database and leader.stdout == inventory_hostname

        - name: Record the packages whose services need a restart
          ansible.builtin.copy:
            content: "{% for name in updates %}{{ name }}\n{% endfor %}"
            dest: /var/lib/pg-ha/pending/update
            mode: "0644"

        - name: Keep the libraries that the databases still use
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-extensions', 'protect'] + updating.extensions }}"
          when: updating.extensions | length > 0

        # An asynchronous task isn't stopped by Ctrl-C or a lost connection.
        - name: Install the packages without restarting their services
          ansible.builtin.apt:
            name: "{{ updates }}"
            state: latest
            only_upgrade: true
            allow_change_held_packages: true
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600
          async: 3600
          poll: 2

        - name: Hold the packages again
          ansible.builtin.import_tasks: tasks/hold.yml

        - name: End the protection of the old libraries
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions release
          when: updating.extensions | length > 0

        # A reload starts the new HAProxy version without closing existing sessions.
        - name: Restart the updated services
          ansible.builtin.command: systemctl {{ 'reload' if item == 'haproxy' else 'restart' }} {{ item }}.service
          loop: "{{ updating.services }}"

        - *quorum

        # HAProxy closes the sessions that this host relays as soon as Patroni stops answering.
        - name: Restart PostgreSQL, and Patroni too unless that would close sessions needlessly # noqa: risky-shell-pipe
          ansible.builtin.shell: |
            if {{ (not updating.patroni) | lower }} && [ "$(/usr/local/sbin/pg-ha-switchover relayed)" -gt 0 ]; then
              /usr/local/sbin/hactl restart {{ topology.cluster }} {{ inventory_hostname }} --role replica --force | grep '^Success' && exit
            fi
            systemctl restart patroni.service
          when:
            - topology.holds_clients
            - updating.database

        - name: Restart Patroni and PostgreSQL
          ansible.builtin.command: systemctl restart patroni.service
          when:
            - not topology.holds_clients
            - updating.database

        - name: Wait while the member advances
          ansible.builtin.import_tasks: tasks/catch-up.yml
          when: updating.database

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

        - name: Wait until HAProxy responds
          ansible.builtin.command: curl --noproxy '*' -fsS -m 2 --retry 15 --retry-delay 1 --retry-all-errors http://127.0.0.1:7000/alive
          when: "'haproxy' in here.roles"
          changed_when: false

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

- name: Finish the update
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: update

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      {{ 'The update is cancelled.' if cancelling | bool else 'Updated packages: ' ~
      (ansible_play_hosts | map('extract', hostvars, 'updates') | flatten | unique | sort | join(', ') or 'none') ~ '.' }}
