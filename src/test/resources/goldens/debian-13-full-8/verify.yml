# Checks the running cluster. This playbook writes one row to a temporary table and changes
# nothing else.
#   ansible-playbook verify.yml
- name: Check every host
  hosts: all
  gather_facts: false
  tasks:
    - name: Get the state of every service
      ansible.builtin.command:
        argv: "{{ ['systemctl', 'is-active'] + here.services }}"
      register: services
      changed_when: false
      failed_when: false

    - name: Every service is running
      ansible.builtin.assert:
        that: services.stdout_lines == ['active'] * (here.services | length)
        fail_msg: >-
          {{ here.services | zip(services.stdout_lines) | map('join', ' is ') | reject('search', ' is active$') | join(', ') }}.
          To see why, run systemctl status and journalctl -u on this host. {{ services.stderr }}
        quiet: true

    - name: List pending changes
      ansible.builtin.command: ls -A /var/lib/pg-ha/pending
      register: pending
      changed_when: false
      failed_when: false

    - name: All changes are applied
      ansible.builtin.assert:
        that: pending.rc == 0 and pending.stdout == ""
        fail_msg: "Some changes have not been applied yet. Run the interrupted playbook again, or site.yml. {{ pending.stdout_lines | join(', ') }}{{ pending.stderr }}"
        quiet: true

    - name: List the firewall rules
      ansible.builtin.command: nft list table inet pg_ha
      register: rules
      changed_when: false
      failed_when: false

    - name: The firewall rules are loaded
      ansible.builtin.assert:
        that: rules.rc == 0 and 'tcp dport' in rules.stdout
        fail_msg: "The cluster's firewall rules are not loaded. Run systemctl restart pg-ha-firewall. {{ rules.stderr }}"
        quiet: true

    - name: Check files and folders
      ansible.builtin.command:
        argv: "{{ look_at_places }}"
      register: places
      changed_when: false
      failed_when: false

    - name: The installed files match this folder
      ansible.builtin.assert:
        that: misplaced | length == 0
        fail_msg: "These installed files differ from the copies in this folder: {{ misplaced | join(', ') }}. Run site.yml, or copy the change into this folder."
        quiet: true

- name: Check certificates
  hosts: postgresql:etcd
  gather_facts: false
  tasks:
    - name: Check the certificates and the services that use them
      ansible.builtin.command: /usr/local/sbin/pg-ha-certificates shown
      register: certificates
      changed_when: false
      failed_when: false

    - name: The certificates are valid, and the services use them
      ansible.builtin.assert:
        that: certificates.rc == 0
        fail_msg: "{{ certificates.stderr_lines | join('; ') }}"
        quiet: true

    - name: List certificates that expire soon
      ansible.builtin.debug:
        msg: "{{ certificates.stdout_lines }}"
      when: certificates.stdout != ""

- name: Check etcd
  hosts: etcd
  gather_facts: false
  tasks:
    - name: Check member health
      ansible.builtin.command: /usr/local/sbin/pg-ha-etcdctl --endpoints=https://127.0.0.1:2379 endpoint health
      register: health
      changed_when: false
      failed_when: false

    - name: The member is healthy
      ansible.builtin.assert:
        that: health.rc == 0
        fail_msg: "etcd on this host is not healthy. To see why, run journalctl -u etcd. {{ health.stderr }}"
        quiet: true

    - name: List the members
      ansible.builtin.command: /usr/local/sbin/pg-ha-etcdctl --endpoints=https://127.0.0.1:2379 member list
      register: members
      changed_when: false
      failed_when: false

    - name: Every member has started
      ansible.builtin.assert:
        that: members.stdout_lines | select('search', ' started,') | length == groups.etcd | length
        fail_msg: "Expected {{ groups.etcd | length }} started members, but found: {{ members.stdout }}{{ members.stderr }}"
        quiet: true

- name: Check PostgreSQL
  hosts: postgresql
  gather_facts: false
  tasks:
    - name: Get the member list from Patroni
      ansible.builtin.uri:
        url: "https://{{ here.address }}:8008/cluster"
        use_proxy: false
        ca_path: /etc/pg-ha/tls/ca.crt
        return_content: true
      register: cluster
      # Patroni chooses the synchronous standby once per loop.
      until: cluster.json.members | selectattr('role', 'in', ['sync_standby', 'quorum_standby']) | length >= 1
      retries: 5
      delay: 2
      failed_when: cluster.status != 200
    - name: Check cluster health
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster healthy
      register: healthy
      changed_when: false
      failed_when: false

    - name: There is one leader and all replicas are streaming
      ansible.builtin.assert:
        that: healthy.rc == 0
        fail_msg: "{{ healthy.stderr }}"
        quiet: true

    # Patroni only uses some of these logins after a failover.
    - name: Log in to the other members
      ansible.builtin.command: /usr/local/sbin/pg-ha-logins check
      register: member_logins
      changed_when: false
      failed_when: false

    - name: Every login that a failover needs works
      ansible.builtin.assert:
        that: member_logins.rc == 0
        fail_msg: "{{ member_logins.stderr_lines | default([member_logins.msg | default('')]) | join(' ') }}"
        quiet: true

    - name: Compare the settings in etcd with the files
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster differences
      register: differences
      changed_when: false
      failed_when: false

    - name: The settings in etcd match the files
      ansible.builtin.assert:
        that: differences.rc == 0 and differences.stdout == ""
        fail_msg: "The settings in etcd differ from the files. Run site.yml or change the files. {{ differences.stdout_lines | join(', ') }}{{ differences.stderr }}"
        quiet: true

    - name: Check whether PostgreSQL needs a restart
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster waits
      register: waits
      changed_when: false
      failed_when: false

    - name: PostgreSQL does not need a restart
      ansible.builtin.assert:
        that: waits.rc == 0 and waits.stdout == ""
        fail_msg: "PostgreSQL on this host needs a restart. Run site.yml. {{ waits.stderr }}"
        quiet: true
    # Without a synchronous standby, the leader commits without waiting for a replica, and no other
    # member can take over.
    - name: Synchronous standbys confirm every write
      ansible.builtin.assert:
        that: cluster.json.members | selectattr('role', 'in', ['sync_standby', 'quorum_standby']) | length >= 1
        fail_msg: Too few synchronous standbys are confirming writes. See hactl list.
        quiet: true
    - name: Check whether this host is the leader
      ansible.builtin.uri:
        url: "https://{{ here.address }}:8008/primary"
        use_proxy: false
        ca_path: /etc/pg-ha/tls/ca.crt
        status_code: [200, 503]
      register: primary

    - name: Patroni reports the right leader
      ansible.builtin.assert:
        that: (primary.status == 200) == (leader == inventory_hostname)
        fail_msg: "{{ leader }} is the leader, but Patroni on this host returns {{ primary.status }} for /primary."
        quiet: true
      vars:
        leader: "{{ (cluster.json.members | selectattr('role', 'equalto', 'leader') | first).name }}"

- name: Check the databases and their extensions
  hosts: postgresql
  gather_facts: false
  tasks:
    - name: Query every database
      ansible.builtin.command: /usr/local/sbin/pg-ha-extensions check
      register: queried
      changed_when: false
      failed_when: false

    - name: This host has every library that the databases use
      ansible.builtin.assert:
        that: queried.rc == 0
        fail_msg: "{{ queried.stderr_lines | default([queried.msg | default('')]) | join(' ') }}"
        quiet: true

    - name: List the extension packages
      ansible.builtin.command: /usr/local/sbin/pg-ha-extensions packages
      register: extension_packages
      changed_when: false

    - name: Every member has the same extension packages
      ansible.builtin.assert:
        that: elsewhere | length == 0
        fail_msg: "Other members have {{ elsewhere | join(', ') }}, but this host doesn't. See 'Extensions' in UPGRADE.md."
        quiet: true
      vars:
        elsewhere: "{{ ansible_play_hosts | map('extract', hostvars, ['extension_packages', 'stdout_lines']) | flatten | difference(extension_packages.stdout_lines) }}"

- name: Compare the connection limits of HAProxy and PostgreSQL
  hosts: haproxy
  gather_facts: false
  tasks:
    - name: HAProxy allows as many connections as PostgreSQL
      ansible.builtin.assert:
        that: connections | int == 500
        fail_msg: >-
          max_connections is {{ connections }} in hosts/{{ groups.postgresql[0] }}/etc/patroni/config.yml, but
          haproxy.cfg was generated for 500. To change the limit,
          update your answers and generate a new bundle.
        quiet: true
      vars:
        config: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/hosts/' ~ groups.postgresql[0] ~ '/etc/patroni/config.yml') | from_yaml }}"
        connections: "{{ config.bootstrap.dcs.postgresql.parameters.max_connections }}"

- name: Check the VIP
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: List addresses
      ansible.builtin.command: ip -4 -o addr show
      register: addresses
      changed_when: false

    - name: Check whether this host has the VIP
      ansible.builtin.set_fact:
        holds: "{{ addresses.stdout is search(' ' ~ (topology.vip.address | regex_escape) ~ '/') }}"

    # A host that failed an earlier check is skipped here but might still have the VIP.
    - name: Exactly one host has the VIP
      ansible.builtin.assert:
        that: holders | length == 1 or (holders | length == 0 and ansible_play_hosts | length < groups.keepalived | length)
        fail_msg: "The VIP {{ topology.vip.address }} is on {{ holders | join(' and ') or 'no host' }}."
        quiet: true
      vars:
        holders: "{{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'holds')) | selectattr('1') | map('first') | list }}"
      run_once: true

- name: Connect as an application
  hosts: postgresql
  gather_facts: false
  tasks:
    - name: Check whether this host is the leader
      ansible.builtin.uri:
        url: "https://{{ here.address }}:8008/primary"
        use_proxy: false
        ca_path: /etc/pg-ha/tls/ca.crt
        status_code: [200, 503]
      register: primary

    # The shell reads the password from an existing file on the host. If passed through "environment", the password
    # would appear in command lines and in sudo's log.
    - name: Test an application write from each replica host
      ansible.builtin.shell: >-
        PGPASSWORD=$(cat /etc/patroni/application_password) psql -XAtq -v ON_ERROR_STOP=1
        -c 'CREATE TEMPORARY TABLE probe ON COMMIT DROP AS SELECT 1 AS one;
        SELECT host(inet_server_addr()), pg_is_in_recovery() FROM probe'
      environment:
        PGHOST: "{{ topology.endpoints.write.hosts | default([topology.endpoints.write.host]) | join(',') }}"
        PGPORT: "{{ topology.endpoints.write.port }}"
        PGTARGETSESSIONATTRS: read-write
        PGDATABASE: app
        PGUSER: app
        PGCONNECT_TIMEOUT: "5"
        PGSSLMODE: verify-full
        PGSSLROOTCERT: /etc/pg-ha/tls/ca.crt
      register: written
      changed_when: false
      failed_when: false
      when: primary.status == 503

    - name: The leader accepted the write
      ansible.builtin.assert:
        that: written.stdout is search('[|]f$')
        fail_msg: "{{ written.stdout }}{{ written.stderr }}"
        quiet: true
      when: primary.status == 503
    - name: Read as an application
      ansible.builtin.shell: >-
        PGPASSWORD=$(cat /etc/patroni/application_password) psql -XAtq -c 'SELECT pg_is_in_recovery()'
      environment:
        PGHOST: "{{ topology.endpoints.read.hosts | default([topology.endpoints.read.host]) | join(',') }}"
        PGPORT: "{{ topology.endpoints.read.port }}"
        PGDATABASE: app
        PGUSER: app
        PGCONNECT_TIMEOUT: "5"
        PGSSLMODE: verify-full
        PGSSLROOTCERT: /etc/pg-ha/tls/ca.crt
      register: read
      changed_when: false
      failed_when: false
      when: primary.status == 503

    - name: A replica served the query
      ansible.builtin.assert:
        that: read.stdout == "t"
        fail_msg: "{{ read.stdout }}{{ read.stderr }}"
        quiet: true
      when: primary.status == 503
