- name: Install packages and files
  tags: files
  hosts: all:!former_hosts
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check the Ansible version
      ansible.builtin.assert:
        that: ansible_version.full is version(topology.ansible.oldest, '>=')
        fail_msg: "You are running ansible-core {{ ansible_version.full }}. Hosts with {{ topology.platform_title }} need {{ topology.ansible.oldest }} or later, preferably {{ topology.ansible.preferred }}. To install it, run pipx install ansible-core."
        quiet: true
      run_once: true

    - name: Check that prepare.sh has run
      ansible.builtin.assert:
        that: pg_ha_missing | length == 0
        fail_msg: "hosts/{{ inventory_hostname }}{{ pg_ha_missing | first | default('') | replace(root_of_files, '') }} is missing. Run sh prepare.sh first."
        quiet: true
      vars:
        pg_ha_missing: "{{ [root_of_files] | product(here.files | selectattr('secret') | map(attribute='path')) | map('join') | reject('file') | list }}"

    - name: Check whether this host already has a database
      ansible.builtin.stat:
        path: "{{ topology.postgresql.data_dir }}/PG_VERSION"
      register: born

    - name: Stop if the running cluster has other hosts or roles
      ansible.builtin.fail:
        msg: The running cluster has other hosts or roles than these files. Run reshape.yml instead.
      vars:
        former: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/former/topology.json') | from_json }}"
        layouts: >-
          {% for one in [former, topology] %}{% for host in one.hosts | sort(attribute='name') if host.roles != ['pgbackrest']
          %}{{ host.name }},{{ host.address }},{{ host.roles | select('in', ['postgresql', 'etcd', 'haproxy']) | sort | join(',') }};{% endfor %} {% endfor %}
      when:
        - reshaping is not defined and born.stat.exists and (inventory_dir ~ '/former/topology.json') is file
        - layouts.split() | unique | length > 1

    - name: Check whether the host meets the requirements
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }} {{ 'look' if ansible_check_mode else 'claim' }} {{ 'reshape' if reshaping is defined else 'site' }} {{ start_dates.split() | join(' ') | quote }} {{ pg_ha_described | quote }}"
        executable: /bin/sh
      vars:
        start_dates: >-
          {{ lookup('ansible.builtin.pipe', 'cd ' ~ (root_of_files | quote) ~ '/etc; echo dates; for file in pg-ha/tls/* pgbackrest/own.pem;
          do SSL_CERT_FILE=/dev/null openssl x509 -noout -startdate -in "$file" 2>/dev/null || true; done') }}
        pg_ha_described: "{{ lookup('ansible.builtin.pipe', 'sh ' ~ (root_of_files | quote) ~ '/preflight.sh describe') }}"
        passwords: "{{ root_of_files }}/etc/patroni_env.conf"
        sum: "{{ (lookup('ansible.builtin.file', passwords, rstrip=false) | hash('sha256')) if passwords is file else '-' }}"
      register: preflight
      changed_when: preflight.stdout is search('claimed')
      failed_when: false
      check_mode: false

    - name: Stop if the preflight check failed
      ansible.builtin.assert:
        that: preflight.rc == 0
        fail_msg: "{{ (preflight.stdout_lines + preflight.stderr_lines) | reject('search', 'onnection to .* closed') | join(' ') }}"
        quiet: true

    # With a terminal, SSH merges stdout and stderr.
    - name: Show the check's notes
      ansible.builtin.debug:
        msg: "{{ notes }}"
      vars:
        notes: "{{ (preflight.stderr_lines + preflight.stdout_lines) | select('search', ': note: ') }}"
      when: notes | length > 0

    - name: Find the hosts that need no work
      ansible.builtin.import_tasks: ../tasks/unchanged.yml

    # Avoid package_facts, because it needs python3-apt, which a minimal server doesn't have yet.
    - name: List installed packages
      ansible.builtin.command:
        argv: "{{ ['dpkg-query', '-W', '-f', '${db:Status-Status} ${Package}\\n'] + here.packages }}"
      register: packages
      changed_when: false
      failed_when: packages.rc > 1
      check_mode: false

    - name: Show what a first run would do
      ansible.builtin.debug:
        msg: "Nothing is installed here yet. A first run installs {{ here.packages | join(', ') }} and {{ here.files | length }} files."
      when: &nothing_yet ansible_check_mode and here.packages | map('regex_replace', '^', 'installed ') | difference(packages.stdout_lines) | length > 0

    - name: Skip the remaining tasks if nothing is installed yet
      ansible.builtin.meta: end_host
      when: *nothing_yet

    - name: Create folders for files that the packages read during installation
      ansible.builtin.file:
        path: "{{ item.path | dirname }}"
        state: directory
        mode: "0755"
      loop: "{{ here.files | selectattr('early') }}"
      loop_control:
        label: "{{ item.path | dirname }}"

    - name: Install files that the packages read during installation
      ansible.builtin.copy:
        src: "{{ root_of_files }}{{ item.path }}"
        dest: "{{ item.path }}"
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "{{ item.mode }}"
      loop: "{{ here.files | selectattr('early') }}"
      loop_control:
        label: "{{ item.path }}"

    - name: Use the PGDG repository
      ansible.builtin.import_tasks: ../tasks/pgdg.yml
      when: topology.adds_pgdg

    - name: Install packages without starting their services
      ansible.builtin.apt:
        name: "{{ here.packages }}"
        state: present
        install_recommends: false
        policy_rc_d: 101
        # An interrupted installation might still be running.
        lock_timeout: 600
        update_cache: true
      when: here.packages | map('regex_replace', '^', 'installed ') | difference(packages.stdout_lines) | length > 0

    - name: Hold the packages
      ansible.builtin.import_tasks: ../tasks/hold.yml

    - name: Check that the packages created their users
      ansible.builtin.command:
        argv: "{{ ['getent', 'passwd'] + here.users }}"
      changed_when: false

    - name: Make sure that only Patroni starts PostgreSQL
      ansible.builtin.systemd_service:
        name: postgresql@.service
        masked: true
      when: "'postgresql' in here.roles"

    # Copying files one by one takes a minute. The later tasks only update hosts that already have the files.
    - name: Copy all files to a new host in one step
      ansible.builtin.command:
        argv: [sh, -c, 'rm -rf "$0" && mkdir -m 700 "$0" && base64 -d | tar -xz --no-same-owner -C "$0"', /run/pg-ha-files]
        stdin: "{{ lookup('ansible.builtin.pipe', 'tar -C ' ~ (root_of_files | quote) ~ ' -cz . | base64') }}"
      when: &new preflight.stdout is search('claimed')
      # The files include passwords.
      no_log: true

    - name: Validate and install the files on the new host
      ansible.builtin.command:
        argv: [sh, -c, 'status=0; sh "$0/install.sh" files || status=$?; rm -r "$0"; exit $status', /run/pg-ha-files]
      when: *new

    - name: Check which files are already in place
      ansible.builtin.command:
        argv: "{{ look_at_places }}"
      register: places
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Compare them with this folder
      ansible.builtin.set_fact:
        pg_ha_outdated: "{{ misplaced }}"

    - name: Create folders
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "{{ item.mode }}"
      loop: "{{ here.dirs | selectattr('path', 'in', pg_ha_outdated) }}"
      loop_control:
        label: "{{ item.path }}"

    # Do this before copying the files. After an interruption, the next run finds the files in place but must still
    # restart or reload the services.
    - name: Record which services to restart or reload for changed files
      ansible.builtin.file:
        path: "/var/lib/pg-ha/pending/{{ item }}"
        state: touch
        mode: "0644"
      loop: "{{ here.files | rejectattr('early') | selectattr('path', 'in', pg_ha_outdated) | map(attribute='then') | select | unique }}"

    # Install these files first, because some programs need the certificates to validate their
    # configuration.
    - name: Install files with passwords and keys
      ansible.builtin.copy:
        src: "{{ root_of_files }}{{ item.path }}"
        dest: "{{ item.path }}"
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "{{ item.mode }}"
      loop: "{{ here.files | selectattr('secret') | selectattr('path', 'in', pg_ha_outdated) }}"
      loop_control:
        label: "{{ item.path }}"
      diff: false

    # Copied one by one, the modules would be a mix of two releases for minutes, while timers and services load them.
    - name: Install a new release of the commands in one step
      ansible.builtin.command:
        argv: "{{ ['sh', '-ec', pg_ha_script, '/run/pg-ha-code'] + pg_ha_paths }}"
        stdin: "{{ lookup('ansible.builtin.pipe', 'tar -C ' ~ (root_of_files | quote) ~ ' -cz etc/pg-ha/host.toml usr/local/lib/pg-ha | base64') }}"
      vars:
        pg_ha_paths: "{{ pg_ha_outdated | select('match', '/etc/pg-ha/host[.]toml$|/usr/local/lib/pg-ha/pg_ha/.+[.]py$') | list }}"
        pg_ha_script: |
          rm -rf "$0"
          mkdir -m 700 "$0"
          base64 -d | tar -xz --no-same-owner -C "$0"
          for path; do install -m 644 -o root -g root "$0$path" "$path.new"; done
          for path; do mv "$path.new" "$path"; echo "$path"; done
          rm -r "$0"
      register: pg_ha_code
      changed_when: true
      when: not ansible_check_mode and pg_ha_paths | length > 1

    - name: Validate and install the files
      ansible.builtin.copy:
        src: "{{ root_of_files }}{{ item.path }}"
        dest: "{{ item.path }}"
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "{{ item.mode }}"
        validate: "{{ (item.check ~ ' %s') if item.check else omit }}"
      # Show the differences, except on a new host.
      diff: "{{ preflight.stdout is not search('claimed') }}"
      loop: >-
        {{ here.files | rejectattr('early') | rejectattr('secret') | selectattr('path', 'in', pg_ha_outdated)
        | rejectattr('path', 'in', pg_ha_code.stdout_lines | default([])) }}
      loop_control:
        label: "{{ item.path }}"

- name: Prepare new members
  ansible.builtin.import_playbook: new-member.yml
