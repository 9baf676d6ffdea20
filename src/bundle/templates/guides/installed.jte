@param dev.pghaadvisor.bundle.Cluster cluster
## What else is installed

`topology.json` lists every host's packages, services and files.

| files named | purpose |
|---|---|
@template.guides.installed_row(cluster = cluster, names = "hactl pg-ha-etcdctl pg-ha-cluster", reason = "Commands for you: `patronictl` and `etcdctl` with this cluster's login, and a health check")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "firewall.nft pg-ha-firewall pg-ha-guarded", reason = "Restricts the cluster's ports, and keeps services from starting without these rules")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-strict strict_mode pg-ha-divergence pg-ha-etcd-yield pg-ha-certificates pg-ha-gate pg-ha-may-fetch", reason = "See [What acts by itself](#what-acts-by-itself)")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-interface", reason = "Tells Keepalived which interface has the host's address")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-keep-vip", reason = "Keeps systemd-networkd from removing the VIP when it restarts")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-vip-ready", reason = "Checks that this host's Keepalived can take the VIP")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pgbouncer pooler.sql pg-ha-pooler", reason = "Pools connections, and makes the pooler follow the member's role")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pgbackrest pg-ha-backup pg-ha-restore", reason = "Archives WAL, takes and checks the backups, and restores them")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "prometheus pg-ha-metrics", reason = "Provides the metrics for your Prometheus")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-site pg-ha-may-promote", reason = "Switches between the sites, and keeps a returning site read-only")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "post_bootstrap.sh superuser.sql roles.yml pg-ha-roles pg-ha-logins", reason = "Creates the roles and databases, and checks their passwords")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "damage.sql", reason = "Reports this member's damaged pages")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-admission pg-ha-extensions", reason = "Checks that a member has the locales and extensions of every database")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-switchover pg-ha-upgrade pg-ha-import", reason = "Carries out the steps of these operations on the host")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-serve pg-ha-patroni-check pg-ha-keepalived-check", reason = "Validates new files, and reloads or restarts only what changed")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "/usr/local/lib/pg-ha host.toml", reason = "The code and settings of the `pg-ha-*` commands")<%--
--%>@template.guides.installed_row(cluster = cluster, names = ".service.d", reason = "Sets each service's start order, restarts and sandbox")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "apt.conf.d needrestart createcluster.d", reason = "Keeps packages from restarting a service unattended, or creating their own cluster")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "pg-ha-pgdg", reason = "Adds the PostgreSQL project's package repository")<%--
--%>@template.guides.installed_row(cluster = cluster, names = "sysctl.d journald.conf.d", reason = "Detects dead connections sooner, avoids swapping, and limits the logs")
