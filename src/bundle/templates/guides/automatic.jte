@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean ansible = cluster.platform().installed();}
!{boolean strict = cluster.plan().synchronous().strict();}
!{boolean units = ansible || cluster.addOns().backedUp() || cluster.addOns().pooled();}
!{boolean watchdog = cluster.plan().watchdog() != Watchdog.NONE;}
!{boolean failsOverAtOnce = cluster.plan().patroni().primaryStartTimeout() == 0;}
!{boolean detects = cluster.installs("pg-ha-interface");}
@if(units || strict || watchdog || detects)
## What acts by itself

@endif
@if(units)
These systemd units run in addition to Patroni, and act without asking you. To see what one has done, run `journalctl -u NAME.service`, even if the unit is a timer. You can turn a unit off with `systemctl disable --now UNIT`, ${ansible ? "but the next run of `site.yml` turns it on again" : "and on again with `systemctl enable --now UNIT`"}.

| unit | what it does | if you turn it off |
|---|---|---|
@if(cluster.installs("pg-ha-strict.service"))
| `pg-ha-strict.service` | **Edits Patroni's failover settings,** as described below. | A crash can stop writes for longer, or promote a stale replica. |
@endif
@if(cluster.installs("pg-ha-divergence.timer"))
| `pg-ha-divergence.timer` | **Restarts Patroni** on a replica that has diverged from the leader's timeline, so that Patroni rewinds the replica. If there is no leader, it stops that Patroni for three loops, so that the others can elect one. | That replica can't stream until you restart its Patroni, and can block an election. |
@endif
@if(cluster.installs("pg-ha-etcd-yield.timer"))
| `pg-ha-etcd-yield.timer` | Moves the etcd leader away from the PostgreSQL leader's host. | If that host fails, the failover takes several seconds longer. |
@endif
@if(cluster.installs("pg-ha-certificates.timer"))
| `pg-ha-certificates.timer` | Checks the certificates daily. Its service fails if one expires within 30 days. | Only `status.yml` and your monitoring warn you. |
@endif
@if(cluster.installs("pg-ha-firewall.service"))
| `pg-ha-firewall.service` | Loads the rules for the cluster's ports, and restores them after nftables reloads. | Those ports are open until one of the cluster's services starts it again. Leave it on. |
@endif
@if(cluster.installs("pg-ha-backup.timer"))
| `pg-ha-backup.timer` | Takes a backup ${ansible ? "if one is due, or if WAL is missing from the archive" : "every day"}. On a database host, it reads all pages once a week and after a clone, to find damage. | You get no new backups, the archive keeps growing, and damage can go unnoticed. |
@endif
@if(cluster.installs("pg-ha-backup-check.timer"))
| `pg-ha-backup-check.timer` | Searches the archive for missing WAL segments, and for WAL from another server. It also fails while its member has damaged pages. | You only discover missing WAL during a restore. |
@endif
@if(cluster.installs("pg-ha-pooler.path"))
| `pg-ha-pooler.path` | Restarts PgBouncer when the member's role changes. | PgBouncer can keep telling drivers the old role. |
@elseif(cluster.installs("pg-ha-pooler.service"))
| `pg-ha-pooler.service` | Restarts PgBouncer if it stops responding, or if a role change requires its clients to reconnect.${cluster.single() ? "" : " **It switches over if PgBouncer stays down on the leader.**"} | If PgBouncer fails, pooled writes stop until you act. |
@endif
@if(cluster.installs("pg-ha-metrics.timer"))
| `pg-ha-metrics.timer` | Writes the cluster's metrics for the exporter. | The alerts that use them get no new data. |
@endif
@if(cluster.installs("pg-ha-site-guard.service"))
| `pg-ha-site-guard.service` | Makes this site read-only once it sees that the other has taken over. | **Both sites can keep accepting writes.** |
@endif
@if(cluster.installs("pg-ha-site-gate.service"))
| `pg-ha-site-gate.service` | Refuses connections at the standby's entry point, so that clients try their next host. | Clients can fail there instead of trying the other site. |
@endif
${""}
@endif
@if(cluster.installs("pg-ha-strict.service"))
**`pg-ha-strict` adapts the failover settings to the cluster's state.** The generated values assume that commits wait for a replica${failsOverAtOnce ? ", and that a second replica can confirm a new leader's commits" : ""}. The service checks this every 5 s, and undoes its changes once the cluster has recovered. Each change reloads PostgreSQL's configuration.

- While strict mode or `synchronous_commit` is off, even for one database or role, it lowers `maximum_lag_on_failover` to 10 MiB, so that Patroni won't promote a stale replica. During a bulk write, that limit can prevent any failover. The limit stays low until the affected sessions have reconnected and every replica has caught up.
@if(failsOverAtOnce)
- In that case, and while fewer than two replicas are streaming, it raises `primary_start_timeout` from 0 to 60 s. Patroni then tries to restart a crashed leader before it fails over.
@endif
- If the postmaster is killed, the service terminates the remaining backends, because they would prevent PostgreSQL from restarting.

@endif
@if(watchdog)
**The watchdog resets the leader's host if Patroni stalls,** because PostgreSQL could otherwise keep accepting writes there after another member has taken over. Patroni logs when it arms the watchdog. If you accept that risk, set `watchdog.mode` to `"off"` in `${cluster.platform().paths().patroni()}`, and reload Patroni.

@endif
@if(detects)
**`pg-ha-interface` tells Keepalived where to put the VIP.** Each time Keepalived starts, the script finds the network interface with the host's address, and writes its name to `/etc/keepalived/interface.conf`. It logs to Keepalived's journal.

@endif
@if(strict)
**`strict_mode.sh` makes a new leader wait for a replica from its first commit.** Patroni sets `synchronous_standby_names` only just before a promotion, and a busy server can apply it too late. This callback therefore sets it on the replicas in advance, by including `strict_mode.conf` in `postgresql.base.conf`. Its errors appear in Patroni's journal. To turn it off, delete `strict_mode.conf` and reload Patroni. You can then lose committed transactions if a new leader fails soon after its promotion.

@if(cluster.plan().maximumLagOnFailover() == 1L << 40)
`maximum_lag_on_failover` is 1 TiB on purpose. Patroni promotes a replica that has every synchronously committed transaction, so a lower limit would only prevent failovers during bulk writes.

@endif
@endif
@if(cluster.installs("pg-ha-pgbackrest"))
**`pg-ha-pgbackrest` keeps the WAL archive usable after a failover.** `archive_command` and `restore_command` call this wrapper around pgBackRest, which writes to the PostgreSQL log. After a promotion, it uploads the WAL that the old leader hadn't archived, and skips leftover segments that pgBackRest would reject. When it fetches WAL, it skips an unreachable repository.${cluster.installs("pg-ha-may-fetch") ? " Its helper `pg-ha-may-fetch` keeps a replica from replaying archived WAL that the next leader doesn't have." : ""} If you put pgBackRest's own commands into those settings, a failover can take minutes, stop WAL archiving, or leave WAL missing from the archive.

@endif
@if(cluster.installs("pg-ha-may-promote"))
**Two checks protect a site that comes back after a failure.** If the other site has taken over, Patroni's `pre_promote` script `pg-ha-may-promote` keeps the returning site read-only. If a host in the first site starts without its data, `pg-ha-site may-start` in Patroni's systemd unit prevents it from initialising an empty cluster. Both log to Patroni's journal. You can delete the lines that call them, but doing so puts your data at risk.

@endif
