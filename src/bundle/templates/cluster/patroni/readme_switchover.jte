@import dev.pghaadvisor.component.cluster.patroni.StrictMode
@param dev.pghaadvisor.bundle.Cluster cluster
### Switch over

Make the best replica the leader, or choose the member with `-e to=HOST`:

    ansible-playbook switchover.yml

The playbook refuses unless the cluster is healthy and that member has caught up. A member with known [damaged pages](TROUBLESHOOTING.md#damaged-pages) only takes over if the leader is damaged too, and no clean member can. Afterwards, it prints the time until commits flowed steadily.${cluster.plan().synchronous().quorum() ? " Any `Quorum Standby` in `hactl list` can take over." : cluster.plan().synchronous().on() ? " Only a synchronous replica can take over, and Patroni chooses those, so `to` must name a `Sync Standby` from `hactl list`." : ""} `site.yml` and `update.yml` switch over in the same way.

**A switchover empties every unlogged table,** because replicas don't have their rows. Each playbook that moves the leader therefore stops first, and names the unlogged tables that have rows. To keep those rows, run `ALTER TABLE NAME SET LOGGED`, which locks and rewrites the table. To go on without them, add `-e empty_unlogged=yes`.

@if(cluster.plan().shape().holdsClients())
**Clients of the pooled port ${cluster.writePort()} only wait,** because PgBouncer holds them. Other connections to the leader drop once, as do read sessions on the replica that takes over. Writes stop for a few seconds.

- The pause lasts until open transactions have finished, plus a few seconds. Your applications' timeouts must be longer. The [connection strings](INSTALL.md#connect-your-applications) allow 15 s for a new connection, which is also HAProxy's limit.
- Open transactions get 5 s to finish, while new ones wait. If one takes longer, the switchover is cancelled and the leader stays. `-e drain=10` allows 10 s. You can allow up to 60 s, but new connections then fail after 15 s. `-e drain=0` switches over at once and drops all connections. `site.yml` and `update.yml` take the same option.
- After Ctrl-C, a switchover that has begun finishes by itself. If its process dies, `pg-ha-pooler.service` restarts PgBouncer, which ends the pause and drops its sessions.
- Afterwards, the old leader's PgBouncer relays its open sessions to the new leader until they reconnect. `pg-ha-switchover relayed` on that host counts them. Those sessions drop once if you reboot the host or restart its PgBouncer or Patroni. They can also drop after a password change. To avoid that, wait until your connection pools have replaced them. HikariCP does so within 30 minutes. [Rebooting ${cluster.keepalived() ? "the host with the VIP" : "an HAProxy host"}](#reboot-a-host) drops sessions in any case.

@else
All connections drop once, and writes stop for a few seconds.

@endif
@if(cluster.plan().synchronous().strict())
The new leader's commits wait for a replica from the start. `${StrictMode.SETTING}` ensures that, and `verify.yml` checks it.

@elseif(cluster.plan().synchronous().quorum())
**The new leader's commits usually wait for a replica from the start.** If that member was busy with a checkpoint when it was promoted, they only wait once the checkpoint has finished. If the new leader fails before then, the latest commits can be lost. Files with strict mode close this gap.

@elseif(cluster.plan().synchronous().on())
**After any change of leader, commits only start to wait for the replica once the new leader has finished its first checkpoint,** even if `hactl list` already shows a `Sync Standby`. If the new leader fails before then, the latest commits can be lost. `CHECKPOINT` on the leader returns once that time is over. Files with strict mode close this gap.

@endif
**Without Ansible,** run this on a database host. It drops all connections, and empties unlogged tables without asking.

    next=$(pg-ha-cluster candidate) && hactl switchover ${cluster.name()} --leader "$(pg-ha-cluster leader)" --candidate "$next"

The command prompts for a time (press Enter to switch now) and for confirmation (`y`). If it fails with `412` and `can not find sync_standby`, the previous switchover isn't complete. Wait until `pg-ha-cluster candidate` prints a name.

**Logical replication clients can delay a switchover.** PostgreSQL stops only after every logical subscriber and change data capture tool has confirmed all changes. Until then, no other member can take over. ${cluster.plan().synchronous().on() ? "Patroni waits " + cluster.plan().patroni().ttl() + " s, then kills PostgreSQL on the old leader (`primary_stop_timeout`). No committed transaction is lost" + (cluster.plan().synchronous().quorum() ? ", unless the chosen replica has stopped streaming too." : ".") : "Stop any stalled clients before you switch over. If a switchover is already stuck, stopping those clients unblocks it."} To find stalled clients, run this twice on the leader and look for a growing `unconfirmed` value: `SELECT slot_name, active_pid, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), confirmed_flush_lsn)) AS unconfirmed FROM pg_replication_slots WHERE slot_type = 'logical'`.
