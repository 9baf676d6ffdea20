@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
@template.bundle.serve(title = "Start PgBouncer", hosts = "pgbouncer", units = "pgbouncer|pg-ha-pooler")
@if(cluster.tls())


    # Installing a new certificate schedules a reload for Patroni, but not for PgBouncer.
    - name: Reload PgBouncer if its certificate might have changed
      ansible.builtin.command:
        cmd: systemctl reload pgbouncer.service
        removes: /var/lib/pg-ha/pending/reload:patroni.service
@endif
