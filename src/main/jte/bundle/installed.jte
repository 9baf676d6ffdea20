@param dev.pghaadvisor.bundle.Cluster cluster
## What else is installed

`topology.json` lists every host's packages, services and files.

| files named | purpose |
|---|---|
@template.bundle.installed_row(cluster = cluster, names = "hactl pg-ha-etcdctl pg-ha-cluster", reason = "Commands for you: `patronictl` and `etcdctl` with this cluster's login, and a health check")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "firewall.nft pg-ha-firewall pg-ha-guarded", reason = "Restricts the cluster's ports, and keeps services from starting without these rules")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-etcd-yield", reason = "A timer keeps etcd's leader off PostgreSQL's leader, which shortens a failover")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-keep-vip", reason = "Keeps systemd-networkd from removing the VIP when it restarts")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-vip-ready", reason = "Checks that this host's Keepalived can take the VIP")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-divergence", reason = "A timer has Patroni rewind a replica that is stuck after a failover")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-certificates", reason = "A daily check fails 30 days before a certificate expires")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "strict_mode", reason = "Makes a new leader wait for a replica from its first commit")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-strict", reason = "Has a crashed leader restart in place while fewer than two replicas stream, lowers the lag limit while commits don't wait, and ends sessions that outlive a killed postmaster")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-gate", reason = "Refuses writers at the standby's entry point, so that they try the other site")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pgbouncer pooler.sql pg-ha-pooler", reason = "Pools connections, and makes the pooler follow the member's role")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pgbackrest pg-ha-backup pg-ha-restore", reason = "Archives WAL, takes and checks the backups, and restores them")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-may-fetch", reason = "Keeps replicas from running ahead in the archive during an election")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "prometheus pg-ha-metrics", reason = "Provides the metrics for your Prometheus")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-site pg-ha-may-promote", reason = "Switches between the sites, and keeps a returning site read-only")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "post_bootstrap.sh superuser.sql roles.yml pg-ha-roles pg-ha-logins", reason = "Creates the roles and databases, and checks their passwords")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-admission pg-ha-extensions", reason = "Checks that a member has the locales and extensions of every database")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-switchover pg-ha-upgrade pg-ha-import", reason = "Carries out the steps of these operations on the host")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-serve pg-ha-patroni-check pg-ha-keepalived-check", reason = "Validates new files, and reloads or restarts only what changed")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "/usr/local/lib/pg-ha host.toml", reason = "The code and settings of the `pg-ha-*` commands")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = ".service.d", reason = "Sets each service's start order, restarts and sandbox")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "apt.conf.d needrestart createcluster.d", reason = "Keeps packages from restarting a service unattended, or creating their own cluster")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "pg-ha-pgdg", reason = "Adds the PostgreSQL project's package repository")<%--
--%>@template.bundle.installed_row(cluster = cluster, names = "sysctl.d journald.conf.d", reason = "Detects dead connections sooner, avoids swapping, and limits the logs")
