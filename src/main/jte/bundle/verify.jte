@import dev.pghaadvisor.bundle.Snippet
@import dev.pghaadvisor.bundle.TlsFiles
@param dev.pghaadvisor.bundle.Cluster cluster
# Checks the running cluster. This playbook writes one row to a temporary table and changes
# nothing else.
#   ansible-playbook verify.yml
@for(String plays : cluster.each(Snippet.VERIFY))
${plays}

@endfor
- name: Connect as an application
  hosts: postgresql
  gather_facts: false
  tasks:
    @if(cluster.paired())
    ${""}@template.standby.skip()
    @endif
    - name: Check whether this host is the leader
      ansible.builtin.uri:
        url: "${cluster.urls().patroni("{{ here.address }}")}/primary"
        use_proxy: false
        @if(cluster.tls())
        ca_path: ${TlsFiles.AUTHORITY}
        @endif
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
        PGDATABASE: ${cluster.database()}
        PGUSER: ${cluster.applicationUser()}
        PGCONNECT_TIMEOUT: "5"
        @if(cluster.tls())
        PGSSLMODE: verify-full
        PGSSLROOTCERT: ${TlsFiles.AUTHORITY}
        @endif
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
    @for(String tasks : cluster.each(Snippet.VERIFY_USE))

${tasks}
    @endfor
