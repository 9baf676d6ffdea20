@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.component.addon.Backups
@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.plan.shape.Role
@param Cluster cluster
!{var view = cluster.view();}
!{var where = cluster.addOns().s3() ? "the leader" : view.names(Role.PGBACKREST);}
!{var restore = Restore.of(cluster.plan());}
## Backups

pgBackRest takes a backup every day at ${view.text(InventoryFields.BACKUP_TIME)}: full on Sundays and differential on other days. `site.yml` takes the first backup. WAL is archived at least every ${Restore.ARCHIVE_TIMEOUT} s, so you can restore to any point in the last ${view.text(InventoryFields.BACKUP_RETENTION_DAYS)} days. On ${where}, `pg-ha-backup status` shows that range, and `pg-ha-backup full` takes a backup now.

**Keep a copy of this bundle outside the cluster.** The backups are encrypted, and only `secrets/backup-passphrase` can decrypt them.

### Rehearse a restore

    ansible-playbook rehearse.yml

This playbook restores a temporary copy on a replica's host, reports the duration and each table's row count, then deletes the copy. The cluster keeps running. Rehearse a restore now, then every few months.

### Recover a dropped table

Restore a copy from just before the mistake. Enter the time with a time zone and no spaces, as `date -Iseconds` prints it:

    ansible-playbook rehearse.yml -e to=2030-01-31T14:05:00Z -e keep=yes

If you don't know the time, look for the first `does not exist` error in `journalctl -u patroni` on the leader. If the table isn't listed, try an earlier time. Then copy the table into the cluster, as root on the host shown in the playbook's output:

    su - postgres -c "umask 077; pg_dump -p 5499 ${cluster.platform().postgresql() >= 16 ? "--table-and-children" : "-t"} TABLE -f table.sql ${cluster.database()}" && PGPASSWORD=$(cat /etc/patroni/application_password) psql -1 -v ON_ERROR_STOP=1 -f ~postgres/table.sql "host=${String.join(",", cluster.plan().unpooled().hosts().stream().map(Object::toString).toList())} port=${cluster.plan().unpooled().port()} dbname=${cluster.database()} user=${cluster.applicationUser()} target_session_attrs=read-write"

${cluster.platform().postgresql() >= 16 ? "" : "For a partitioned table, add `-t` for each partition. "}For another database, use its name, its owner and the owner's password. When you have checked the table, run `pg-ha-restore discard` and delete `~postgres/table.sql`. All other tables keep their current data. These steps don't restore views or foreign keys removed by `DROP ... CASCADE`.

### Restore the whole cluster

    ansible-playbook restore.yml -e to=2030-01-31T14:05:00Z -e really=yes

**This restore undoes all later changes in every database.** Use `to=latest` for the latest state in the repository. The playbook stops the cluster, restores the leader, rebuilds the replicas and takes a new backup. Applications can connect as soon as the leader is back, so stop them if you want to check the data first. If you chose the wrong time, rerun the playbook with an earlier or later one.

Each host keeps its previous data in `/var/lib/postgresql/${cluster.platform().postgresql()}/before-restore-*`. Every restore adds another folder, so delete those you no longer need. `restore.yml` needs all database hosts, so [replace failed hosts](#replace-a-failed-host) first. The playbooks don't support tablespaces.

**If all database hosts are destroyed,** stop the applications, or they will write to an empty database. Give the new hosts the same names and addresses.${cluster.etcdOnDatabaseHosts() && !cluster.plan().shape().footprint().hasWitness() ? "" : " Clear etcd as in [Start over](#start-over)."} Run `site.yml` from this folder. The playbook creates an empty cluster and stops when it finds the existing backups. Then run `restore.yml` with `to=latest`. You lose up to ${Restore.ARCHIVE_TIMEOUT} s of writes, or more if archiving was behind.

The table estimates the time until the leader accepts writes, assuming that the data doesn't compress. Replaying up to a day of WAL takes extra time. `rehearse.yml` measures the actual duration.

| database | ${restore.link()} Mbit/s (yours) | ${restore.link() * 10} Mbit/s |
|---|---|---|
@for(int gigabytes : new int[] { 50, 500, 1000 })
| ${gigabytes} GB | ${new Restore(gigabytes, restore.link()).time()} | ${new Restore(gigabytes, restore.link() * 10).time()} |
@endfor


### Maintain the backups

`pg-ha-backup-check.service` runs every 5 minutes and fails if the backups have a problem.${cluster.addOns().monitoring() ? "" : " Have your monitoring report failed units."} `pg-ha-backup check` shows the reason, and [Troubleshooting](TROUBLESHOOTING.md#the-repository-is-down) has the fixes.

@if(cluster.addOns().backupHost())
Upgrade pgBackRest on all hosts together, because the versions must match. The pgBackRest certificates last ten years. To renew them, delete `secrets/backup-*.pem`, then run `prepare.sh` and `site.yml`.
@else
To change the access key, replace the two files in `secrets/`, then run `prepare.sh` and `site.yml`.
@endif
