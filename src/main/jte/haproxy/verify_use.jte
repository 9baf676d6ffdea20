@import dev.pghaadvisor.bundle.TlsFiles
@param dev.pghaadvisor.bundle.Cluster cluster
    - name: Read as an application
      ansible.builtin.shell: >-
        PGPASSWORD=$(cat /etc/patroni/application_password) psql -XAtq -c 'SELECT pg_is_in_recovery()'
      environment:
        PGHOST: "{{ topology.endpoints.read.hosts | default([topology.endpoints.read.host]) | join(',') }}"
        PGPORT: "{{ topology.endpoints.read.port }}"
        PGDATABASE: ${cluster.database()}
        PGUSER: ${cluster.applicationUser()}
        PGCONNECT_TIMEOUT: "5"
        @if(cluster.tls())
        PGSSLMODE: verify-full
        PGSSLROOTCERT: ${TlsFiles.AUTHORITY}
        @endif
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
