@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.bundle.Snippet
@import dev.pghaadvisor.bundle.view.TlsFiles
@param dev.pghaadvisor.bundle.Cluster cluster
# Operate ${cluster.name()}

`hactl` is `patronictl` for this cluster. Run it as root (`su -`, not `su`) on a database host. Patroni and PostgreSQL log to the journal: `journalctl -u patroni`.

@if(cluster.single())
The cluster has one member, ${cluster.firstDatabase()}, which Patroni calls the leader. Every restart interrupts your applications.

@endif
If something is broken, see [Troubleshooting](TROUBLESHOOTING.md).

@if(cluster.paired())
**This cluster has a counterpart in another site or on another server.** To connect applications to both, switch between them or recover from losing one, see [STANDBY.md](${cluster.second() ? "../" : ""}STANDBY.md). Passwords${cluster.tls() ? " and certificates" : ""} are [changed for both sites](${cluster.second() ? "../" : ""}STANDBY.md#operate-both-sites) from the first site's folder.

@endif
[contents]

## Common tasks

### Check the cluster

On your machine, show the cluster on one screen. The first line says whether clients can write. Problems are marked with `!`, and make the playbook fail. The last line says whether the cluster would survive losing its leader now. The playbook only reads, and works while hosts are down.

    ansible-playbook status.yml

After a change, also test the logins and the installed files on every host.

    ansible-playbook verify.yml

Without Ansible, run these commands on a database host. They show any health problems and the ${cluster.single() ? "member's state" : "current leader"}.

    pg-ha-cluster healthy
    hactl list

@if(!cluster.single())
@template.cluster.patroni.readme_switchover(cluster = cluster)

@endif
@template.cluster.patroni.readme_restart(cluster = cluster)

### Change settings

@for(String lines : cluster.chapters(Snippet.README_CHANGE))
${lines}
@endfor
- **${cluster.single() ? "The cluster's name and address" : "The cluster's name and VIP"}** can't be changed. Build a new cluster and move the data.

You can also [change settings without Ansible](#change-settings-without-ansible). Before you use logical replication, [add a slot](#add-a-logical-replication-slot).

@for(String lines : cluster.chapters(Snippet.README_OPERATE))
${lines}

@endfor
@if(cluster.addOns().backedUp())
@template.addons.backups.readme_backups(cluster = cluster)
@else
@template.addons.backups.own(cluster = cluster)
@endif

## Upgrades

### Update PostgreSQL

Playbooks install [minor updates](UPGRADE.md#minor-updates) and [new major versions](UPGRADE.md#major-upgrades) of PostgreSQL. UPGRADE.md has the steps.

### Upgrade packages by hand

${cluster.single() ? "" : "Upgrade the replicas first, one at a time. Then switch over and upgrade the old leader. "}`apt upgrade` and unattended upgrades skip the packages in `apt-mark showhold`. Installing one ends its hold, so use this command:

    apt-get update && apt-get install --only-upgrade --allow-change-held-packages PACKAGE && apt-mark hold PACKAGE

- PostgreSQL: upgrade `postgresql-${cluster.platform().postgresql()}`, then run `hactl restart ${cluster.name()} HOST`. Until that restart, the server keeps running the old version. `hactl version ${cluster.name()}` shows each member's version.
- Extensions: use [`update.yml`](UPGRADE.md#extensions). apt can remove a library that your databases still use. After you install a new extension, run `apt-mark hold` for its package.
- Patroni: upgrading the package restarts both Patroni and PostgreSQL.
- etcd: ${cluster.single() ? "PostgreSQL keeps running while etcd restarts." : "upgrade one member at a time."}
${cluster.plan().haproxy() == null ? (cluster.keepalived() ? "- Keepalived: only on a host without the VIP.\n" : "") : cluster.keepalived() ? "- HAProxy and Keepalived: only on a host without the VIP.\n" : "- HAProxy: one host at a time.\n"}
### Update the operating system

Library upgrades require service restarts, and kernel upgrades require a reboot.${cluster.single() ? "" : " Unattended upgrades run on every host within the same hour. Restart or reboot one host at a time, and switch over before you restart the leader."} `needrestart` doesn't preselect the cluster's services (`/etc/needrestart/conf.d/60-pg-ha.conf`). `unattended-upgrades` only reboots if `Unattended-Upgrade::Automatic-Reboot` is on, so leave that setting off.

### Move to a new operating system release

A new release isn't covered by these files. Build a second cluster next to this one and move the data with a dump or logical replication. For logical replication, [add a slot](#add-a-logical-replication-slot).

## Hosts

@if(cluster.single())
@template.cluster.single.replacing(cluster = cluster)

@template.cluster.single.growing(cluster = cluster)
@else
@template.operations.reshape.reshaping(cluster = cluster)

@template.operations.reshape.replacing(cluster = cluster)
@endif

@for(String lines : cluster.chapters(Snippet.README_REPLACE))
${lines}

@endfor
### Take a VM snapshot

Snapshots pause the host. If the snapshot includes memory, the pause lasts several seconds.${cluster.single() ? " A server restored from a snapshot has lost every later commit." : " A pause longer than `ttl` causes a failover. A host restored from a snapshot has stale etcd and PostgreSQL data, so never start it alongside the other hosts. Replace that host as you would a failed host."}${cluster.plan().watchdog() == dev.pghaadvisor.plan.settings.Watchdog.NONE ? "" : " A shorter pause can make the watchdog reset the leader. Disarm it with `hactl pause` before the snapshot, and run `hactl resume` afterwards."}

@template.entry.keepalived.paused_host(cluster = cluster)

## Passwords

### Change the passwords

@if(cluster.second())
Run these steps in the folder above. They cover both sites.

@endif
    sh prepare.sh --rotate
    ansible-playbook rotate.yml
${cluster.captured("rotate")}
`prepare.sh --rotate` creates new passwords as `secrets/NAME.next` but doesn't apply them yet. To replace only some passwords, add their names: `${cluster.secretNames()}`. `rotate.yml` then applies the passwords to the running cluster while applications keep writing. PostgreSQL keeps running, and sessions stay open@if(!cluster.direct()). However, while Patroni restarts on the leader, HAProxy might mark the leader down for up to 6 s and close its sessions${cluster.plan().shape().holdsClients() ? ". Sessions that a former leader still relays can close too" : ", as in a switchover"}@endif.

If `rotate.yml` stops early, run it again to resume, or return to the old passwords with `ansible-playbook rotate.yml -e cancel=yes`. Until then, `site.yml` refuses to run. The last lines of the output list any members that were down. Run `rotate.yml` again when those members are back. Afterwards, only this folder has the current passwords. Delete older copies, and use this folder for `--from`.

**Applications:** PostgreSQL stores one password per role. When the password changes, existing sessions stay open. New connections with the old password fail with `password authentication failed` until the application has the new one from `secrets/application`. There are two ways to avoid these errors:

- Give applications `secrets/application.next` before you run `rotate.yml`. Have them try the other password if one is rejected. Remove the old password afterwards.
- Alternatively, move the applications one by one to a second role with the same privileges. This approach wasn't tested in the lab.
  1. In every `hosts/*/etc/patroni/config.yml`, duplicate each `pg_hba` line for `${cluster.applicationUser()}` and change the copy's role to `second`.${cluster.addOns().pooled() ? " Do the same in every `hosts/*/etc/pgbouncer/pg_hba.conf`." : ""} Then run `site.yml`.
  2. On the leader, open `runuser -u postgres -- psql -p 5432 ${cluster.database()}` and run `CREATE ROLE second LOGIN IN ROLE "${cluster.applicationUser()}"; ALTER ROLE second SET role = "${cluster.applicationUser()}";`, then `\password second`.
  3. Once no application uses the old password, change it by running `sh prepare.sh --rotate application` and `rotate.yml`.

@for(String lines : cluster.chapters(Snippet.README_PASSWORDS))
${lines}

@endfor
@for(String lines : cluster.chapters(Snippet.README_CHAPTER))
${lines}

@endfor
@if(!cluster.addOns().monitoring())
## Monitoring

### Collect metrics

The advisor can add exporters and alerts for Prometheus. If you use another tool, run its agent on the hosts, because the firewall blocks ${cluster.plan().balancer() != null && cluster.direct() ? "outside access to etcd and opens Patroni only to the subnets that send load balancer probes" : "outside access to Patroni" + (cluster.plan().haproxy() == null ? " and etcd" : ", etcd and HAProxy's metrics")}.

- Patroni: `${cluster.tls() ? "https" : "http"}://ADDRESS:${Ports.PATRONI}/metrics`, with the host's own address.
${cluster.plan().haproxy() == null ? "" : "- HAProxy: `http://127.0.0.1:" + Ports.HAPROXY_HEALTH + "/metrics`.\n"}- etcd: `${cluster.tls() ? "https" : "http"}://127.0.0.1:${Ports.ETCD_CLIENT}/metrics`${cluster.tls() ? ", with the client certificate `" + TlsFiles.ETCD + "`" : ""}.
- PostgreSQL: run `CREATE ROLE prometheus LOGIN IN ROLE pg_monitor` on the leader. `prometheus-postgres-exporter` then connects with `user=prometheus host=/run/postgresql dbname=postgres`.

### Set up alerts

These conditions are worth an alert:

- `pg-ha-cluster healthy` or `${cluster.etcdctlByName()} endpoint health --cluster` fails.
${cluster.plan().synchronous().on() ? "- No member is a `" + cluster.plan().synchronous().standbyRole() + "` in `hactl list`. Commits then " + (cluster.plan().synchronous().strict() ? "hang" : "don't wait for a replica") + ", and no replica can take over.\n" : ""}- A service isn't active, a unit has failed, or a disk is filling up.
- A slot in `pg_replication_slots` has a `wal_status` of `unreserved` or `lost`.
@if(!cluster.single())
- A replica's `replay_lag` in `pg_stat_replication` reaches several minutes.
@endif
- `max(age(datfrozenxid))` in `pg_database` is above 500 million. Writes stop before the age reaches 2.1 billion, and a failover doesn't help.
- Updates are pending for the packages in `/etc/apt/apt.conf.d/60pg-ha`.

@endif
## Rare tasks

@for(String lines : cluster.chapters(Snippet.README_RARE))
${lines}

@endfor
@template.cluster.patroni.readme_start_over(cluster = cluster)

## Reference

### The firewall

The rules only affect this cluster's ports@if(cluster.keepalived()) and, on Keepalived hosts, VRRP@endif. The rules are in a separate table, `inet pg_ha`, so your own rules stay unchanged.

@for(String lines : cluster.chapters(Snippet.README_MORE))
${lines}

@endfor
