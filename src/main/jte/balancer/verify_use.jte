@import dev.pghaadvisor.component.addon.Reporting
@import dev.pghaadvisor.plan.Reads
@import dev.pghaadvisor.bundle.TlsFiles
@param dev.pghaadvisor.bundle.Cluster cluster
    @if(cluster.plan().readRouting().throughBalancer())
    - name: Run the load balancer's health check for readers
      ansible.builtin.uri:
        url: "${cluster.urls().patroni("{{ here.address }}")}/replica?lag=${Reads.of(cluster.plan()).limit()}"
        use_proxy: false
        @if(cluster.tls())
        ca_path: ${TlsFiles.AUTHORITY}
        @endif
        status_code: [200, 503]
      register: replica

    - name: Read connections go to replicas and not to the leader
      ansible.builtin.assert:
        that: replica.status != primary.status
        fail_msg: "The load balancer sends no read connections here because this replica is not streaming or is too far behind."
        quiet: true
      @if(cluster.plan().shape().hasReportingReplica())
      when: inventory_hostname != "${Reporting.host(cluster.plan()).name().value()}"
      @endif
    @endif
