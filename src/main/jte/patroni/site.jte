@import dev.pghaadvisor.plan.network.Urls
@import dev.pghaadvisor.bundle.TlsFiles
@param dev.pghaadvisor.bundle.Cluster cluster
@if(!cluster.existingEtcd())
- name: Check whether etcd still contains an earlier cluster
  hosts: etcd[0]
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Look up the cluster name in etcd
      ansible.builtin.command:
        @if(cluster.etcdV2())
        argv: [curl, --noproxy, "*", -fsS, -m, "5"@if(cluster.tls()), --cacert, ${TlsFiles.ETCD_CA}, --cert, ${TlsFiles.ETCD}@endif, "${cluster.urls().etcd(Urls.LOOPBACK)}/v2/keys/service/{{ topology.cluster }}/initialize"]
        @else
        argv: [${cluster.etcdctl()}, --command-timeout=5s, "--endpoints=${cluster.urls().etcd(Urls.LOOPBACK)}", get, --print-value-only, "/service/{{ topology.cluster }}/initialize"]
        @endif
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

@endif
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
        url: "${cluster.urls().patroni("{{ here.address }}")}/patroni"
        use_proxy: false
        @if(cluster.tls())
        ca_path: ${TlsFiles.AUTHORITY}
        @endif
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
