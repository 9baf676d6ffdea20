@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean ansible = cluster.platform().installed();}
!{boolean strict = cluster.plan().synchronous().strict();}
!{boolean units = ansible || cluster.addOns().backedUp() || cluster.addOns().pooled();}
!{boolean watchdog = cluster.plan().watchdog() != Watchdog.NONE;}
!{boolean detects = cluster.installs("pg-ha-interface");}
@if(units || strict || watchdog || detects)
## What acts by itself

@endif
@if(units)
These units run beside Patroni. Each logs to the journal of the `.service` with its name, which `journalctl -u` shows. To turn one off, run `systemctl disable --now UNIT`. ${ansible ? "The next `site.yml`" : "`systemctl enable --now`"} turns it on again.

| unit | what it does | if you turn it off |
|---|---|---|
@if(cluster.installs("pg-ha-strict.service"))
| `pg-ha-strict.service` | **Edits Patroni's settings.** It raises `primary_start_timeout` while fewer than two replicas stream. While commits don't wait for a replica, it also lowers `maximum_lag_on_failover`. It ends sessions that outlive a killed postmaster. | A crash can stop writes for longer. While commits don't wait, it can promote a stale replica. |
@endif
@if(cluster.installs("pg-ha-divergence.timer"))
| `pg-ha-divergence.timer` | Restarts Patroni on a replica that has left the leader's timeline, which rewinds it. | Such a replica never streams again. |
@endif
@if(cluster.installs("pg-ha-etcd-yield.timer"))
| `pg-ha-etcd-yield.timer` | Moves etcd's leadership off the PostgreSQL leader's host. | A failover can take seconds longer. |
@endif
@if(cluster.installs("pg-ha-certificates.timer"))
| `pg-ha-certificates.timer` | Fails daily from 30 days before a certificate expires. | Only the status and your monitoring warn you. |
@endif
@if(cluster.installs("pg-ha-firewall.service"))
| `pg-ha-firewall.service` | Loads the rules for the cluster's ports, and restores them after nftables reloads. | The cluster's services start it again. Leave it on. |
@endif
@if(cluster.installs("pg-ha-backup.timer"))
| `pg-ha-backup.timer` | Takes a backup ${ansible ? "if one is due or WAL is missing" : "every day"}. | You get no new backups, and the archive keeps growing. |
@endif
@if(cluster.installs("pg-ha-backup-check.timer"))
| `pg-ha-backup-check.timer` | Looks for gaps in the archive, and for another server's WAL. | A gap only shows when you restore. |
@endif
@if(cluster.installs("pg-ha-pooler.path"))
| `pg-ha-pooler.path` | Restarts PgBouncer when the member's role changes. | PgBouncer can keep telling drivers the old role. |
@elseif(cluster.installs("pg-ha-pooler.service"))
| `pg-ha-pooler.service` | Restarts a frozen PgBouncer, and makes it follow the member's role.${cluster.single() ? "" : " **It switches over if PgBouncer stays down on the leader.**"} | If PgBouncer fails, pooled writes stop until you act. |
@endif
@if(cluster.installs("pg-ha-metrics.timer"))
| `pg-ha-metrics.timer` | Writes the cluster's metrics for the exporter. | The alerts that use them get no new data. |
@endif
@if(cluster.installs("pg-ha-site-guard.service"))
| `pg-ha-site-guard.service` | Makes this site read-only once it sees that the other has taken over. | **Both sites can keep accepting writes.** |
@endif
@if(cluster.installs("pg-ha-site-gate.service"))
| `pg-ha-site-gate.service` | Refuses writers at the standby's entry point. | Clients can fail there instead of trying the other site. |
@endif
${""}
@endif
@if(watchdog)
**The watchdog** resets the leader's host if Patroni stalls. Patroni's journal says when it is armed. To turn it off, set its `mode` to `"off"` in Patroni's file, and reload Patroni. A leader whose Patroni hangs can then keep accepting writes after a failover.

@endif
@if(detects)
**Before Keepalived starts,** `pg-ha-interface` writes the name of the interface with the host's address to `/etc/keepalived/interface.conf`. It logs to Keepalived's journal, and the VIP needs it.

@endif
@if(strict)
**In strict mode,** Patroni's callback `strict_mode.sh` includes `strict_mode.conf` in `postgresql.base.conf`, so that a new leader waits for a replica from its first commit. Its errors go to Patroni's journal. To turn it off, delete `strict_mode.conf`, and reload Patroni. Two failures in a row can then lose commits.

@if(cluster.plan().maximumLagOnFailover() == 1L << 40)
`maximum_lag_on_failover` is 1 TiB on purpose. The next leader has every commit that waited for a replica, however far it lags.

@endif
@endif
@if(cluster.installs("pg-ha-pgbackrest"))
**Archiving** goes through `pg-ha-pgbackrest`, which writes to PostgreSQL's log. After a promotion, it sends the WAL that earlier leaders didn't archive. It also skips a repository that is down, and a dead leader's leftover WAL.${cluster.installs("pg-ha-may-fetch") ? " `pg-ha-may-fetch` keeps a replica from replaying past the next leader." : ""} You can put pgBackRest's own commands into `archive_command` and `restore_command` instead. A promotion can then take minutes, stop archiving, or leave a gap.

@endif
@if(cluster.installs("pg-ha-may-promote"))
**After a takeover,** Patroni's `pre_promote` runs `pg-ha-may-promote`, which keeps the returning site read-only. In Patroni's unit, `pg-ha-site may-start` keeps a host without its data from creating an empty first site. Both log to Patroni's journal. You can delete either line, but both protect your data.

@endif
