@param dev.pghaadvisor.bundle.Cluster cluster
# Import your database into ${cluster.name()}

`import.yml` moves all databases of one server into this cluster. Install the cluster first, and leave it empty. The playbook only connects to the source with SQL and replication connections, and never deletes its data. After an interruption, run the same command again.

**Before you install,** check whether the source also has a role named `${cluster.applicationUser()}`. See [what to do then](#if-a-role-exists-on-both-sides).

@if(dev.pghaadvisor.plan.KeptServer.of(cluster.plan()).isPresent())
@template.operations.importing.keep(cluster = cluster)

## Methods

@endif
| method | used when | writes stop for |
|---|---|---|
| physical | the major version, the processor and the collation library match | seconds |
| logical | the versions or libraries differ, and every table has a key | seconds |
| dump | the databases are under 200 MB and can't be copied physically, or the other methods would lose data | the whole copy |

## 1. Check

Save a superuser's login for the source in this folder. The source must accept it from the cluster's leader, for all databases. On a managed service, use the administrator's login. For another port than 5432, add one such as `port=5433`.

    echo 'host=192.0.2.60 user=postgres password=SECRET' >secrets/source
    ansible-playbook import.yml

The check only reads. It chooses the method and lists what to change on the source and on the hosts. It ends with one block to paste into `answers.yaml`, below `inventory:`. The block includes your entries, so it replaces the fields with the same names. Remove any role or address that you don't want to let in. Then [apply the change](OPERATIONS.md#change-settings), and check again.

- **Applications keep their roles and passwords.** List each role with its databases under `importedRoles`, or `pg_hba.conf` rejects it. The playbooks never change these roles.
- **The check and the cutover refuse to lock users out.** They watch the source's sessions for 2 s, so they miss jobs that aren't running. They also refuse a superuser's session in the imported databases. To go ahead anyway, add `-e ignore_logins=yes`.
- **The source's configuration files aren't copied.** The check lists the settings that applications would notice, such as the time zone, and then the others that differ. Settings of roles and databases are copied.
- **The source's WAL archiving ends at the cutover.** If the cluster has no archiving of its own, the check and the cutover refuse. Choose backups, or add your `archive_command` to `postgresqlSettings`, before you copy. To go on without point-in-time recovery, add `-e ignore_archiving=yes` to each stage.
- **Read the lines that start with `Not`.** Each gives a reason against one method. After a fix, you might get a method with a shorter outage.

## 2. Copy

    ansible-playbook import.yml -e stage=copy

Applications keep using the source. The cluster then follows it until you cut over, and `-e stage=status` shows the lag and any replication errors. The source keeps WAL for the copy, up to its `max_slot_wal_keep_size`. Beyond that, the copy fails instead of filling the disk. In a logical copy, that limit must hold all the WAL that the source writes while its largest table is copied. The check suggests a quarter of the data's size, which assumes 5 MB/s of WAL and a copy at 20 MB/s.

The playbook shows its progress, and waits for as long as the copy advances. It stops with the cause if a slot is lost, if errors repeat, or after ten minutes without progress. If the connection to the source breaks, a logical copy repeats the unfinished tables by itself. `pg_basebackup` and `pg_dump` can't resume, so they start from the beginning when you run the stage again.

- **Physical:** the playbook adds the role `replicator` to the source, and replaces the empty cluster with a standby cluster. Until the cutover, replication connections don't verify certificates, backups fail, and `site.yml` refuses to run.
- **Logical:** don't add tables, and don't switch the cluster over or restart its leader. You would have to copy again. Make any other schema change on both sides. Don't drop a key, because updates of that table would fail on the source. A source can be silent for minutes while it decodes a large transaction, so the leader's `wal_receiver_timeout` is off until the cutover or `stage=back`. Replicas and backups don't inherit that.
- **Dump:** this stage rehearses the dump with all rows, and tells you how long that took. The cutover dumps them again.

## 3. Cut over

**If repmgr or another tool can fail the source over, stop that tool on every old server first,** or it can promote an old replica that still accepts writes.

First stop any job that connects as a superuser, because nothing keeps it from writing to the source. The same applies to the role in `secrets/source`, so give the import a login that no application or pooler uses.

    ansible-playbook import.yml -e stage=cutover -e really=yes

If the cluster is behind, the playbook waits until it is within 20 s of the source, and refuses if the source writes faster than the cluster follows. After a logical copy, it then compares every table while applications keep using the source. That reads all data on both sides, so allow time for it. Writes to a large or busy table pause briefly before it is read, for up to 5 s per attempt.

The playbook makes the source's databases read-only, refuses new connections to them and ends their sessions. Without a superuser, it refuses them by revoking `CONNECT`, which it grants again if it reopens the source. It then proves that no other role is connected or can connect, and that everything has arrived, and opens the cluster.${cluster.addOns().backedUp() ? " It ends with a full backup." : " This bundle has no backups, so take one yourself."} The result says what wasn't compared. If the proof fails, or replication stands still for 60 s, the playbook reopens the source, or tells you that it couldn't.

After a logical copy, materialized views are refreshed before the source closes. Those with a unique index are refreshed again once the cluster is open. The result lists the others.

[Point your applications at the cluster](INSTALL.md#connect-your-applications) as soon as the source refuses their logins or writes. They can write there once the proof has passed, which is before the playbook ends. If the proof fails, point them back. A list of hosts in libpq doesn't switch for you, because libpq gives up when a server refuses a login. Then run `ansible-playbook verify.yml`. Once you no longer need the way back, delete `secrets/source` and change that login's password.

After a physical copy, each host keeps the empty cluster's files in a `before-import-*` folder beside its data directory. You can delete those folders, and the role `replicator` on the source.

## If a role exists on both sides

The playbooks set the passwords of `${cluster.applicationUser()}` and of the roles under `databaseRoles`. That would lock out an application whose role has the same name, so the check refuses. Choose one fix:

- **Use the cluster's password.** Set it on the source with `\password NAME`, and in the application. It is in `secrets/application` or `secrets/roles/NAME`. The check can only confirm this with a superuser's login.
- **Keep the application's password.** In `answers.yaml`, list its role under `importedRoles`, and remove it from `databaseRoles`. If it is the `applicationUser`, give that field and `database` a new name, such as `pgha`. Then run `java -jar pg-ha-advisor.jar bundle --not-installed` and `sh prepare.sh`. If the empty cluster is already installed, [start over](OPERATIONS.md#start-over), which deletes all its data. That case wasn't tested in the lab.

## Go back

    ansible-playbook import.yml -e stage=back -e really=yes

- **Before the cutover,** this deletes the copy with its roles, and removes the slots from the source. It first checks that the same server answers and still has its databases. Otherwise, it [keeps the copy](#if-the-source-is-lost).
- **After the cutover,** this closes the imported databases and reopens the source. **The source has no writes from after the cutover.** They stay in the cluster, where you can read them as `postgres`. To import again, drop those databases first.

Going back after the cutover needs the host that ran the import to be the leader. If the cluster is lost, make sure that it stays down. Then reopen each database on the source yourself:

    SET default_transaction_read_only = off;
    ALTER DATABASE shop RESET default_transaction_read_only;
    ALTER DATABASE shop CONNECTION LIMIT -1;

## If the source is lost

The copy might now be the only one. Make sure that the source stays down, because the playbook can't tell a failed server from a broken link. Then open the copy:

    ansible-playbook import.yml -e stage=cutover -e source_lost=yes -e really=yes

- **The copy must be finished.** A dump only counts once a cutover has loaded it. To keep the rehearsal's older rows, use the next command.
- **The source's last commits can be missing,** and sequences can repeat values that the source has handed out.
- **After a logical copy, check the sequences before you start the applications.** They aren't replicated. If a numeric column owns a sequence or has it as its default, the sequence continues after that column's last value. Set all others with `setval`.

To end the import without opening the copy, run this instead. It also works for an unfinished copy, or a source that you have restored:

    ansible-playbook import.yml -e stage=back -e source_lost=yes -e really=yes

The copy is kept as databases named `import_kept_*`, or as `import-kept-*` folders beside the data directory. Delete them once your data is safe. After either command, `site.yml` works again. If you opened the copy, run `verify.yml`, and make sure that you have a backup of it.

Neither command changes the source. If you use it again after a cutover has closed it, [reopen its databases](#go-back). Also run this in each of them, or the source keeps WAL for the copy:

    SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE starts_with(slot_name, 'pg_ha_import');
    DROP PUBLICATION IF EXISTS pg_ha_import;

An unfinished logical copy can also leave up to two slots named `pg_*_sync_*`. Drop them too, unless they belong to another subscriber.

## Roles

- **`importedRoles`** lets the source's roles in, also through PgBouncer. Their `pg_hba` lines use `md5`, which means SCRAM unless the role still has an MD5 password. PgBouncer accepts no role with `SUPERUSER` or `REPLICATION`.
- **Logins are checked** against `pg_hba.conf`, the application subnets and the stored passwords, for the sessions seen at the start of the copy and at the cutover. Without any session, at least one of the source's ordinary roles must be admitted. Each role under `importedRoles` needs a password. No login is attempted. `-e ignore_logins=yes` overrides a refusal.
- **A provider's roles lose their attributes and memberships** in a dump or logical copy. So do all superusers, unless the import logs in as one.
- **The cluster's own roles keep their names.** If the source has a role with the application user's name and another password, the check refuses. Choose another `applicationUser` before you install, or give the source's role the cluster's password.

## What the check refuses

| methods | refused |
|---|---|
| all | a source with fewer than seven free connections, users who couldn't log in, the end of WAL archiving, prepared transactions that stay open, a lower `max_prepared_transactions`, and roles that would gain rights |
| physical | extension versions or libraries that a host lacks, unlogged sequences, another block or WAL segment size, and a first superuser that isn't `postgres` |
| logical | generated columns in a replica identity, `REPLICA IDENTITY FULL` with a type such as `json`, `ALWAYS` and `REPLICA` triggers, `NOT VALID` constraints that old rows might violate, and a login that can't replicate or publish |
| logical and dump | functions that need a `search_path` in indexes, constraints, generated columns or materialized views. Also rows that the login can't read, parts of extensions that pg_dump leaves out, newer extensions than the hosts have, TimescaleDB, and event triggers that the import can't keep from firing |

Both streaming methods also refuse unlogged tables with rows, and a source without `max_slot_wal_keep_size`, whose disk an abandoned copy could fill. A dump or logical copy refuses data in the database `postgres`, your own templates, and databases that allow no connections.
