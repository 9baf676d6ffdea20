@param dev.pghaadvisor.bundle.Cluster cluster
# Import your database into ${cluster.name()}

`import.yml` moves all databases of one server into this cluster. Install the cluster first, and leave it empty. The playbook only connects to the source with SQL and replication connections, and never deletes its data. After an interruption, run the same command again.

| method | used when | writes stop for |
|---|---|---|
| physical | the major version, the processor and the collation library match | seconds |
| logical | the versions or libraries differ, and every table has a key | seconds |
| dump | the databases are under 200 MB, or the other methods would lose data | the whole copy |

## 1. Check

Save a superuser's login for the source in this folder. The source must accept it from every database host, for all databases. On a managed service, use the administrator's login.

    echo 'host=192.0.2.60 user=postgres password=SECRET' >secrets/source
    ansible-playbook import.yml

The check only reads. It chooses the method and lists what to change on the source, on the hosts and in `answers.yaml`. After you change `answers.yaml`, [install the new bundle](OPERATIONS.md#change-settings) and check again in its folder.

- **Applications keep their roles and passwords.** List each role with its databases under `importedRoles`, or `pg_hba.conf` rejects it. The playbooks never change these roles.
- **The source's settings aren't copied.** The check lists those that applications would notice, such as the time zone.

## 2. Copy

    ansible-playbook import.yml -e stage=copy

Applications keep using the source. The cluster then follows it until you cut over, and `-e stage=status` shows the lag. The source keeps WAL for the copy, up to its `max_slot_wal_keep_size`. Beyond that, the copy fails instead of filling the disk.

- **Physical:** the playbook adds the role `replicator` to the source, and replaces the empty cluster with a standby cluster. Until the cutover, replication connections don't verify certificates, and `site.yml` refuses to run.
- **Logical:** don't change the source's schema, and don't switch the cluster over. The cutover would refuse, and you would have to copy again. Later changes to roles aren't copied.
- **Dump:** this stage only copies the roles. The data moves during the cutover.

## 3. Cut over

    ansible-playbook import.yml -e stage=cutover -e really=yes

The playbook makes the source's databases read-only and ends their sessions. It then proves that everything has arrived, opens the cluster${cluster.addOns().backedUp() ? " and takes a full backup" : ""}. If the proof fails, the source accepts writes again. After a logical copy, materialized views are refreshed once the cluster is open.

Point your applications at the cluster. To avoid a restart, give them both addresses beforehand, with the source first and `target_session_attrs=read-write`. Stop any job that connects as a superuser, because it could override the read-only setting. Then run `ansible-playbook verify.yml`.

## Go back

    ansible-playbook import.yml -e stage=back -e really=yes

- **Before the cutover,** this deletes the copy and removes the slots from the source. No write is lost.
- **After the cutover,** this closes the imported databases and reopens the source. **The source has no writes from after the cutover.** They stay in the cluster, where you can read them as `postgres`. To import again, drop those databases first.
