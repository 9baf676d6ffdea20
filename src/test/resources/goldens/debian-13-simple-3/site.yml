# Installs the cluster and starts its services in order. Running the playbook again doesn't change or restart
# anything. Clients can connect while a new replica is still being cloned. The remaining steps wait for cloning
# to finish.
#   ansible-playbook site.yml            as root, or: ansible-playbook -u USER -b -K site.yml
# Changes are applied to a running cluster one host at a time: first etcd, then the shared settings, then the
# replicas. The leader is updated last, after a switchover. Nothing is stopped or restarted unless the cluster is
# healthy.
#   ansible-playbook --check --diff --tags files site.yml     shows which files would change, without changing them
- name: Install packages and files
  tags: files
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check the Ansible version
      ansible.builtin.assert:
        that: ansible_version.full is version('2.16', '>=')
        fail_msg: "You are running ansible-core {{ ansible_version.full }}. Hosts with Debian 13 need 2.16 or later, preferably 2.18. To install it, run pipx install ansible-core."
        quiet: true
      run_once: true

    - name: Check that prepare.sh has run
      ansible.builtin.assert:
        that: (root_of_files ~ item.path) is file
        fail_msg: "hosts/{{ inventory_hostname }}{{ item.path }} is missing. Run sh prepare.sh first."
        quiet: true
      loop: "{{ here.files | selectattr('secret') }}"
      loop_control:
        label: "{{ item.path }}"

    - name: Check whether the host meets the requirements
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }}{{ ' look' if ansible_check_mode else '' }}"
        executable: /bin/sh
      vars:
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
    - name: List undersized hardware resources
      ansible.builtin.debug:
        msg: "{{ notes }}"
      vars:
        notes: "{{ (preflight.stderr_lines + preflight.stdout_lines) | select('search', ': note: ') }}"
      when: notes | length > 0

    - name: Check whether this host already has a database
      ansible.builtin.stat:
        path: /var/lib/postgresql/17/patroni/PG_VERSION
      register: born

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

    - name: Check that the packages created their users
      ansible.builtin.command:
        argv: "{{ ['getent', 'passwd'] + here.users }}"
      changed_when: false

    - name: List PostgreSQL clusters created by the package
      ansible.builtin.command: pg_lsclusters -h
      register: clusters
      changed_when: false
      when: "'postgresql' in here.roles"
      check_mode: false

    - name: Stop those clusters, but leave them in place
      ansible.builtin.systemd_service:
        name: "postgresql@{{ item.split()[0] }}-{{ item.split()[1] }}.service"
        state: stopped
      loop: "{{ clusters.stdout_lines | default([]) | select('search', ' online') }}"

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

    - name: Create folders
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "{{ item.mode }}"
      loop: "{{ here.dirs | selectattr('path', 'in', misplaced) }}"
      loop_control:
        label: "{{ item.path }}"

    # Do this before copying the files. After an interruption, the next run finds the files in place but must still
    # restart or reload the services.
    - name: Record which services to restart or reload for changed files
      ansible.builtin.file:
        path: "/var/lib/pg-ha/pending/{{ item }}"
        state: touch
        mode: "0644"
      loop: "{{ here.files | rejectattr('early') | selectattr('path', 'in', misplaced) | map(attribute='then') | select | unique }}"

    # Install these files first, because some programs need the certificates to validate their
    # configuration.
    - name: Install files with passwords and keys
      ansible.builtin.copy:
        src: "{{ root_of_files }}{{ item.path }}"
        dest: "{{ item.path }}"
        owner: "{{ item.owner }}"
        group: "{{ item.group }}"
        mode: "{{ item.mode }}"
      loop: "{{ here.files | selectattr('secret') | selectattr('path', 'in', misplaced) }}"
      loop_control:
        label: "{{ item.path }}"
      diff: false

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
      loop: "{{ here.files | rejectattr('early') | rejectattr('secret') | selectattr('path', 'in', misplaced) }}"
      loop_control:
        label: "{{ item.path }}"

- name: Give new members the cluster's extensions
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  vars:
    with_data: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('born.stat.exists') | map(attribute='inventory_hostname') | list }}"
  tasks:
    - name: Skip these steps unless a new member joins a running cluster
      ansible.builtin.meta: end_play
      when: ansible_check_mode or with_data | length in [0, ansible_play_hosts | length]

    - name: Match a member that has data
      when: not born.stat.exists
      block:
        - name: List that member's extension packages and libraries
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions describe
          delegate_to: "{{ with_data[0] }}"
          register: described
          changed_when: false

        - name: Install the same packages
          ansible.builtin.command:
            cmd: /usr/local/sbin/pg-ha-extensions match
            # The comment stops Ansible from converting the JSON text.
            stdin: "{{ described.stdout }}\n# end"
          register: lacking

        # Package archives drop old versions, but the databases still need their libraries.
        - name: Read the libraries that those packages lack
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-extensions', 'pack'] + lacking.stdout_lines }}"
          delegate_to: "{{ with_data[0] }}"
          register: packed
          when: lacking.stdout != ""
          changed_when: false

        - name: Install those libraries
          ansible.builtin.command:
            cmd: /usr/local/sbin/pg-ha-extensions unpack
            stdin: "{{ packed.stdout }}\n# end"
          when: lacking.stdout != ""


- name: Apply kernel settings and firewall rules, one host at a time
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Apply the settings and rules
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve {{ item }}
      loop: [systemd-sysctl.service, pg-ha-firewall.service]
      register: serve
      changed_when: serve.stdout != ""

- name: Check the certificates on every host
  hosts: postgresql:etcd
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Run the certificate check
      ansible.builtin.command: /usr/local/sbin/pg-ha-certificates
      register: certificates
      changed_when: false
      failed_when: false

    - name: Stop before anything starts or reloads with invalid certificates
      ansible.builtin.assert:
        that: certificates.rc == 0
        fail_msg: "{{ certificates.stderr_lines | join('; ') }}"
        quiet: true

    - name: Schedule a daily certificate check
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve pg-ha-certificates.timer
      register: serve
      changed_when: serve.stdout != ""

- name: Start etcd on all etcd hosts
  hosts: etcd
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check whether this member already has data
      ansible.builtin.stat:
        path: /var/lib/etcd/{{ topology.cluster }}/member
      register: member

    # Start all members together, because a new cluster only works once its members have found each
    # other.
    - name: Start etcd
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve etcd.service
      register: serve
      changed_when: serve.stdout != ""
      when: not member.stat.exists

- name: Start or restart existing etcd members, one at a time
  hosts: etcd
  any_errors_fatal: true
  gather_facts: false
  # If a member doesn't come back, the play stops before it touches the next one.
  serial: 1
  tasks:
    - name: Check whether etcd needs a restart
      ansible.builtin.stat:
        path: /var/lib/pg-ha/pending/restart:etcd.service
      register: pending

    - &healthy
      name: Continue only if the cluster is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
      delegate_to: "{{ groups.postgresql[0] }}"
      register: healthy
      until: healthy.rc == 0
      retries: 15
      delay: 2
      changed_when: false
      when: pending.stat.exists and groups.postgresql | map('extract', hostvars, ['born', 'stat', 'exists']) | select | length > 0

    - name: Continue only if every etcd member is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-etcdctl --command-timeout=2s --endpoints=https://127.0.0.1:2379 endpoint health --cluster
      changed_when: false
      when: healthy is not skipped

    - name: Start etcd
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve etcd.service
      register: serve
      changed_when: serve.stdout != ""

    - name: Wait until the member is healthy
      # Wait for any queued restart, or the old process would respond to the health check.
      ansible.builtin.shell: >-
        [ -z "$(systemctl list-jobs --no-legend etcd.service)" ] &&
        /usr/local/sbin/pg-ha-etcdctl --command-timeout=2s --endpoints=https://127.0.0.1:2379 endpoint health
      register: health
      until: health.rc == 0
      retries: 30
      delay: 1
      changed_when: false
      ignore_errors: true

    - name: Stop if the member is unhealthy
      ansible.builtin.assert:
        that: health.rc == 0
        fail_msg: >-
          etcd on {{ inventory_hostname }} is not healthy. To see why, run journalctl -u etcd there. If this host replaces a
          failed one, first follow "Replace a failed host" in OPERATIONS.md.
        quiet: true

- name: Wait for etcd
  hosts: etcd
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Wait until every member has joined
      ansible.builtin.uri:
        url: https://127.0.0.1:2379/version
        use_proxy: false
        ca_path: /etc/pg-ha/tls/etcd-ca.crt
        client_cert: /etc/pg-ha/tls/etcd.pem
      register: answer
      until: answer.status == 200 and answer.json.etcdcluster is match('3[.][4-9]')
      retries: 90
      delay: 1

- name: Check whether etcd still contains an earlier cluster
  hosts: etcd[0]
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Look up the cluster name in etcd
      ansible.builtin.command:
        argv: [/usr/local/sbin/pg-ha-etcdctl, --command-timeout=5s, "--endpoints=https://127.0.0.1:2379", get, --print-value-only, "/service/{{ topology.cluster }}/initialize"]
      register: remembered
      changed_when: false
      failed_when: false

    - name: If the cluster is registered in etcd, its data must exist on a database host
      ansible.builtin.assert:
        that: remembered.stdout == "" or groups.postgresql | map('extract', hostvars, ['born', 'stat', 'exists']) | select | length > 0
        fail_msg: >-
          etcd still contains the cluster {{ topology.cluster }}, but none of these hosts has its data. Patroni would
          wait for that data forever.
          If the data is gone for good, follow "Start over" in OPERATIONS.md.
        quiet: true

- name: Start Patroni on the first host
  hosts: postgresql[0]
  any_errors_fatal: true
  gather_facts: false
  tasks: &patroni
    - name: Check whether Patroni is running
      ansible.builtin.command: systemctl is-active patroni.service
      register: running
      changed_when: false
      failed_when: false

    - name: Start Patroni
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve patroni.service
      register: started
      changed_when: started.stdout != ""
      when: running.rc != 0

    - name: Wait until PostgreSQL is running or is being cloned from the leader
      ansible.builtin.uri:
        url: "https://{{ here.address }}:8008/patroni"
        use_proxy: false
        ca_path: /etc/pg-ha/tls/ca.crt
        status_code: [200, 503]
      register: answer
      # A member that already has data might replay WAL for a long time. Clients don't have to wait for
      # the replay.
      until: (answer.json | default({})).state | default('') in ['running', 'creating replica'] + (['starting'] if born.stat.exists else [])
      retries: 300
      delay: 2

- name: Start Patroni on the other hosts
  hosts: postgresql[1:]
  any_errors_fatal: true
  gather_facts: false
  tasks: *patroni

- name: Keep clients out of a new cluster until its replicas are streaming
  hosts: postgresql[0]
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Wait until the new cluster is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      changed_when: false
      when: groups.postgresql | map('extract', hostvars, ['born', 'stat', 'exists']) | select | length == 0

- name: Keep the journal on disk and limit its size
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Apply the journal settings
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve systemd-journald.service
      register: serve
      changed_when: serve.stdout != ""

- name: Start Keepalived if it is not running
  hosts: keepalived
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check whether Keepalived is running
      ansible.builtin.command: systemctl is-active keepalived.service
      register: running
      changed_when: false
      failed_when: false

    - name: Start Keepalived
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve keepalived.service
      register: serve
      changed_when: serve.stdout != ""
      when: running.rc != 0

- name: Wait for the leader and its replicas
  hosts: postgresql[0]
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # The wait is short if nothing was started. The timeout is extended while a new replica is being cloned.
    - name: Wait until the cluster is healthy
      ansible.builtin.command: "/usr/local/sbin/pg-ha-cluster settled {{ newly | ternary(300, 30) }}"
      vars:
        newly: "{{ groups.postgresql | map('extract', hostvars, ['started', 'changed']) | select | length > 0 }}"
      async: 1000000
      poll: 2
      check_mode: false
      changed_when: false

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

- name: Apply changed files and settings, one member at a time
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Check whether the Patroni files have changed
      ansible.builtin.stat:
        path: /var/lib/pg-ha/pending/reload:patroni.service
      register: pending

    - *healthy

    - name: Reload Patroni
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve patroni.service
      register: serve
      changed_when: serve.stdout != ""

    - name: Wait for Patroni's next loop
      ansible.builtin.wait_for:
        timeout: 7
      when: serve is changed

    # Patroni doesn't load a new certificate if other settings changed as well (patroni, __main__.py, reload_config).
    - name: Reload Patroni again if it still uses the old certificate
      ansible.builtin.shell: /usr/local/sbin/pg-ha-certificates shown >/dev/null 2>&1 || systemctl reload patroni
      changed_when: false
      when: serve is changed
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
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Check whether PostgreSQL needs a restart
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false

    - name: Switch over and restart the old leader
      when: waits.stdout == "leader"
      block:
        - name: Find a member that can take over
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster candidate
          register: candidate
          until: candidate.rc == 0
          retries: 15
          delay: 2
          changed_when: false

        - name: Switch over
          ansible.builtin.command: >-
            /usr/local/sbin/hactl switchover {{ topology.cluster }} --leader {{ inventory_hostname }}
            --candidate {{ candidate.stdout }} --force
          changed_when: true

        # hactl exits successfully even if Patroni rejects the switchover.
        - name: Wait until the candidate is the leader and the cluster is healthy
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
          register: leader
          until: leader.rc == 0 and leader.stdout == candidate.stdout
          retries: 60
          delay: 2
          changed_when: false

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
    - name: No restart is pending
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false
      failed_when: waits.rc != 0 or waits.stdout != ""

- name: Keep etcd's leader off the PostgreSQL leader's host
  hosts: etcd:&postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Start the timer
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve pg-ha-etcd-yield.timer
      register: serve
      changed_when: serve.stdout != ""

- name: Apply changed files to Keepalived, one host at a time
  hosts: keepalived
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Apply the changes
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve keepalived.service
      register: serve
      changed_when: serve.stdout != ""

- name: Wait for the application endpoint
  hosts: postgresql[0]
  gather_facts: false
  tasks:
    - name: Connect to the endpoint
      ansible.builtin.wait_for:
        host: "{{ item }}"
        port: "{{ topology.endpoints.write.port }}"
        timeout: 60
      loop: "{{ topology.endpoints.write.hosts | default([topology.endpoints.write.host]) }}"
