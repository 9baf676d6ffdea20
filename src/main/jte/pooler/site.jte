@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
@template.bundle.serve(title = "Start PgBouncer", hosts = "pgbouncer", units = "pgbouncer|pg-ha-pooler")
@if(cluster.tls())


    # A new certificate marks only Patroni for a reload.
    - name: Reload PgBouncer if its certificate may have changed
      ansible.builtin.command:
        cmd: systemctl reload pgbouncer.service
        removes: /var/lib/pg-ha/pending/reload:patroni.service
@endif
