@param dev.pghaadvisor.bundle.Cluster cluster
- **Change a setting or an answer.**
  1. Load `answers.yaml` on the advisor's home page, or edit it and run the advisor's `bundle` command. Under `inventory`, PostgreSQL settings go into `postgresqlSettings` (`work_mem: 32MB`), and extra lines for `pg_hba.conf` into `pgHba`. If you remove an entry, the cluster returns to the generated value. Unpack the new bundle into another folder and run `sh prepare.sh --from OLD_DIR` there. The script lists the files that you edited by hand in the old folder, because `site.yml` will undo those edits.
  2. Run `ansible-playbook --check --diff --tags files site.yml` to see what would change.
  3. Run `ansible-playbook site.yml`. The playbook shows the differences, writes the shared settings (`bootstrap.dcs`) to etcd${cluster.single() ? ", and reloads the services" : ", and updates one host at a time"}.
@if(!cluster.direct())
- **`max_connections`** also determines every `maxconn` in `haproxy.cfg`. To change the limit, set it in `postgresqlSettings` and regenerate the bundle. Never edit just one file.
@endif
- **Restarts.** If a setting requires a PostgreSQL restart, `site.yml` ${cluster.single() ? "restarts it. All sessions close, and new connections fail for a few seconds." : "restarts the replicas first. The playbook then switches over and restarts the old leader. Applications are disconnected once, as in the drill. Timers such as `ttl` don't need a restart. If `max_connections` is lowered, the leader restarts first, without a switchover."}
- **Unhealthy cluster.** `site.yml` exits without stopping or restarting any service. `pg-ha-cluster healthy` shows the reason.
- **Settings changed with `hactl edit-config`** are kept unless the file also sets them. A setting in a host's `postgresql.parameters`, such as `work_mem`, wins over `edit-config`. `site.yml` also restarts any member that has a restart pending for one of these settings.
- **Logical replication slots** ${cluster.single() ? "are kept if you" : "survive a failover if you"} list them in `logicalSlots`, as in `debezium ${cluster.database()}`. Patroni drops any other slot as soon as it is inactive.
  - The first slot raises `wal_level`, which restarts PostgreSQL.${cluster.single() ? "" : " Patroni restarts the replicas for each new slot, and turns on `hot_standby_feedback` there."}
  - Give each consumer its own role, and run `ALTER ROLE NAME REPLICATION`.${cluster.addOns().pooled() ? " PgBouncer refuses such a role, so it must use the direct port." : ""}${cluster.single() ? "" : " After a failover, the consumer can receive some changes twice."}
  - Create a subscription `WITH (create_slot = false, slot_name = NAME)`. While it copies tables, add `ignore_slots: [{type: logical, plugin: pgoutput}]` with `hactl edit-config`.
  @if(!cluster.single())
  - A new replica has no WAL from before its clone. Its copy of a slot only works once the consumer has got past that point.
  @endif
  - Stop the consumer before you remove its slot. `wal_level` is lowered by the `site.yml` run after the one that removes the last slot.
- **Without Ansible:**
  1. Run `sh install.sh` ${cluster.single() ? "on each host" : "on one host at a time"}.
  2. On `${cluster.firstDatabase()}`, run `pg-ha-cluster differences`, and note whether any setting is being lowered. Then run `pg-ha-cluster apply`.
  3. If a setting is lowered, ${cluster.single() ? "run `hactl restart " + cluster.name() + "`" : "restart the leader first, without a switchover: `hactl restart " + cluster.name() + " LEADER`"}. Then run `rm /var/lib/pg-ha/pending/leader-first` on `${cluster.firstDatabase()}`.
  4. ${cluster.single() ? "If `pg-ha-cluster waits` prints anything, run `hactl restart " + cluster.name() + "`." : "On each host where `pg-ha-cluster waits` prints \"replica\", run `hactl restart " + cluster.name() + " HOST`. If the command prints \"leader\", switch over first."}
