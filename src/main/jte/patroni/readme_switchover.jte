@import dev.pghaadvisor.component.addon.Pools
@param dev.pghaadvisor.bundle.Cluster cluster
### Switch over

Make the best replica the leader, or choose the member with `-e to=HOST`:

    ansible-playbook switchover.yml

The playbook refuses unless the cluster is healthy and that member has caught up. `site.yml` and `update.yml` switch over in the same way.

@if(new Pools(cluster.plan()).holdClients())
**Clients of the pooled port ${cluster.writePort()} only wait,** because PgBouncer holds them. Other connections drop once, and writes stop for a few seconds.

- Open transactions get 5 s to finish (`-e drain=SECONDS`). If one takes longer, the switchover is cancelled and nothing changes.
- Afterwards, the old leader's PgBouncer relays its open sessions to the new leader until they reconnect. If that PgBouncer restarts or its host reboots, those sessions drop once.

@else
All connections drop once, and writes stop for a few seconds.

@endif
**Without Ansible,** run this on a database host. It drops all connections.

    next=$(pg-ha-cluster candidate) && hactl switchover ${cluster.name()} --leader "$(pg-ha-cluster leader)" --candidate "$next"

The command prompts for a time (press Enter to switch now) and for confirmation (`y`). If it fails with `412` and `can not find sync_standby`, the previous switchover isn't complete. Wait until `pg-ha-cluster candidate` prints a name.

**Logical replication clients can delay a switchover.** PostgreSQL stops only after every logical subscriber and change data capture tool has confirmed all changes. Until then, no other member can take over. ${cluster.plan().synchronous().on() ? "Patroni waits " + cluster.plan().patroni().ttl() + " s, then kills PostgreSQL on the old leader (`primary_stop_timeout`). No committed transaction is lost." : "Stop any stalled clients before you switch over. If a switchover is already stuck, stopping those clients unblocks it."} To find stalled clients, run this twice on the leader and look for a growing `unconfirmed` value: `SELECT slot_name, active_pid, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), confirmed_flush_lsn)) AS unconfirmed FROM pg_replication_slots WHERE slot_type = 'logical'`.
