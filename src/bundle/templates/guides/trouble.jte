@import dev.pghaadvisor.bundle.Snippet
@param dev.pghaadvisor.bundle.Cluster cluster
!{var postgresql = cluster.platform().postgresql();}
!{int skipped = cluster.single() ? 1 : 0;}
# Troubleshoot ${cluster.name()}

Start with `ansible-playbook status.yml` on your machine. Continue on a database host, as root (`su -`). These commands show any health problems, the current leader and the latest log lines:

    pg-ha-cluster healthy
    hactl list
    journalctl -u patroni -n 50

Then find your symptom below, or [replace a failed host](OPERATIONS.md#replace-a-failed-host).${cluster.addOns().backedUp() ? " If you lost data, see [Backups](OPERATIONS.md#backups)." : ""}${cluster.tls() ? " You can also [recover from expired certificates](OPERATIONS.md#recover-from-expired-certificates)." : ""}

@if(cluster.paired())
**This cluster has a counterpart in another site or on another server.** To connect applications to both, switch between them or recover from losing one, see [STANDBY.md](${cluster.second() ? "../" : ""}STANDBY.md).

@endif
[contents]

## ${cluster.single() ? "Common causes" : "Ten common causes"}

Unless stated otherwise, run the SQL on the leader. To open a session, run this command as root: `runuser -u postgres -- psql -p 5432 ${cluster.database()}`.

@if(!cluster.single())
### 1. After a switchover, writes fail with `cannot execute INSERT in a read-only transaction`

The application connects to a fixed host instead of the current leader.

- **Check, from the application:** `SELECT inet_server_addr(), pg_is_in_recovery()`. `t` means you're connected to a replica.
- **Fix:** use the [connection string](INSTALL.md#connect-your-applications), with `target_session_attrs=read-write`.

@endif
@if(cluster.addOns().pooled())
### ${2 - skipped}. A statement only fails through PgBouncer

The statement needs state from an earlier transaction.

- **Check:** connect to port ${cluster.plan().unpooled().port()}.
- **Fix:** see [Connection pooler](OPERATIONS.md#connection-pooler).

@else
### ${2 - skipped}. Read-only errors or `prepared statement "S_1" does not exist` through a pooler such as PgBouncer

The pooler ${cluster.single() ? "uses" : "is still connected to a former leader, or uses"} a different server connection for each transaction.

- **Check:** connect without the pooler. If that works, the pooler is the cause.
- **Fix:** set the pooler's `host` to `${cluster.entryPoint().address()}` and run `RECONNECT` in its admin console. For prepared statements, set `max_prepared_statements = 200` (PgBouncer 1.21 or later) or `pool_mode = session`.

@endif
### ${3 - skipped}. `too many clients already` or `remaining connection slots are reserved`${cluster.direct() ? "" : ", or HAProxy closes new connections"}

Together, your connection pools open more than ${cluster.plan().sessionsPerServer()} connections.

- **Check:** `SELECT usename, client_addr, application_name, state, count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' GROUP BY 1, 2, 3, 4 ORDER BY count DESC`.
- **Fix:** make the pools smaller. Each application instance has its own pool, so add up all pool sizes.

### ${4 - skipped}. New application servers get `Connection refused` or `no pg_hba.conf entry for host`

The new servers' subnet isn't allowed.

- **Check:** compare the servers' addresses with `applicationCidrs` in `answers.yaml`.
- **Fix:** add the subnet as described in [Add a role, database or subnet](OPERATIONS.md#add-a-role-database-or-subnet).

### ${5 - skipped}. An extension fails${cluster.single() ? " with `could not access file`" : " with `could not access file` after a switchover, or a replica no longer starts"}

The extension's package is missing on that host.

- **Check, on every database host:** `SELECT extname FROM pg_extension WHERE extname NOT IN (SELECT name FROM pg_available_extensions)` lists what is missing.
- **Fix:** install the package, such as `postgresql-${postgresql}-postgis-3`, on every database host before you run `CREATE EXTENSION` or change `shared_preload_libraries`.

### ${6 - skipped}. A setting ${cluster.single() ? "reverts after a restart, or ignores the files" : "reverts after a switchover or a restart"}

Someone used `ALTER SYSTEM`, which affects only one host, or edited `postgresql.conf`, which Patroni overwrites.

- **Check, on every database host:** `SELECT name, setting FROM pg_file_settings WHERE sourcefile LIKE '%/postgresql.auto.conf'`.
- **Fix:** run `ALTER SYSTEM RESET ALL` and `SELECT pg_reload_conf()` on the affected hosts. These commands remove every `ALTER SYSTEM` override. Then follow [Change settings](OPERATIONS.md#change-settings).

### ${7 - skipped}. Queries hang, or tables grow although rows are deleted

A transaction has been open for a long time.

- **Check:** `SELECT pid, now() - xact_start AS open_for, state, pg_blocking_pids(pid) AS waits_for, left(query, 50) AS query FROM pg_stat_activity WHERE xact_start IS NOT NULL ORDER BY xact_start`.
- **Fix:** run `SELECT pg_terminate_backend(PID)` for the oldest transaction that isn't blocked by another. Run `SET lock_timeout = '5s'` before `ALTER TABLE`, so that other queries don't queue indefinitely while it waits for a lock.

### ${8 - skipped}. A disk is full

PostgreSQL stops, and Patroni ${cluster.plan().patroni().primaryStartTimeout() == 0 ? "fails over after a failed start, as long as a replica has free space" : cluster.single() ? "keeps restarting it" : "tries to restart it, which can delay or prevent a failover"}. Once there is space, PostgreSQL starts again by itself.${cluster.single() ? "" : " Disks of one size fill up together, so free space on every host before you force a failover or turn off synchronous replication. If a former leader has no room for its rewind, Patroni deletes its data and rebuilds it."}

- **Check, even while PostgreSQL is down:** `du -Dxah --threshold=50M ${cluster.platform().paths().home()} | sort -h | tail -n 20`.
- **Fix:** enlarge the disk, or delete files outside `${cluster.dataDir()}`. The largest are often [copies from a restore or an upgrade](#the-disk-is-too-small-for-a-second-copy), and that section also releases ext4's reserved space. Never delete anything in `pg_wal`.
- **If `pg_wal` is the largest folder,** check the replication slots once PostgreSQL is running again: `SELECT slot_name, active, wal_status, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) AS keeps FROM pg_replication_slots`. Drop an unused slot with `SELECT pg_drop_replication_slot('NAME')`. If no slot is retaining much WAL, check `SELECT failed_count, last_failed_wal FROM pg_stat_archiver`. PostgreSQL keeps all WAL that it can't archive.
- **If `pgsql_tmp` is,** a query is writing temporary files, and ending it deletes them. `temp_file_limit` ends most such queries with an error, but parallel joins can use several times that limit, and temporary tables don't count. For the planned disk, a new cluster gets ${dev.pghaadvisor.plan.TemporaryFiles.limit(cluster.plan())} per process, except for `postgres`. To set a limit or to change it, add it to `postgresqlSettings`, as in [Change settings](OPERATIONS.md#change-settings).

@if(!cluster.single())
### 9. The leader has failed and no replica takes over

Often, someone ran `hactl pause`, which turns off automatic failover.

- **Check:** `ansible-playbook status.yml` names the cause.
- **Fix:** follow its steps in their order. They say which commands can lose commits.

### 10. There is no leader after several hosts were rebooted or updated

A majority of etcd members are down.

- **Check, on an etcd host:** `${cluster.etcdctlByName()} endpoint health --cluster` fails. Run `systemctl is-active etcd` on each host to see where etcd is down.
- **Fix:** start the etcd hosts that are down. The cluster then recovers by itself. Next time, reboot one host at a time.

@endif
## Other problems

@for(String lines : cluster.chapters(Snippet.README_TROUBLE))
${lines}

@endfor

@template.cluster.patroni.damaged_pages(cluster = cluster, heading = "###")

### The disk is too small for a second copy

@template.addons.backups.little_space(cluster = cluster)

### A playbook refuses to start

The hosts record who began an operation, and which hosts and roles the cluster has. Ask that person first, because their playbook might still be running. Then finish or cancel the operation as the message says. If your folder doesn't match the cluster, use the folder that was installed last.

The record can be wrong after you have started over, finished an operation by hand, or used a folder without `plays/guard.yml`. In that case, delete it. The next `site.yml` records the hosts again.

    ansible all -m ansible.builtin.file -a 'path=/var/lib/pg-ha/operation.json state=absent'
