@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.plan.shape.Role
@param Cluster cluster
!{var view = cluster.view();}
!{var where = cluster.addOns().s3() ? "the leader" : view.names(Role.PGBACKREST);}
!{var restore = Restore.of(cluster.plan());}
## Backups

pgBackRest takes a backup every day at ${view.text(InventoryFields.BACKUP_TIME)}: full on Sundays and differential on other days. `site.yml` takes the first backup. WAL is archived at least every ${Restore.ARCHIVE_TIMEOUT} s, so you can restore to any point in the last ${view.text(InventoryFields.BACKUP_RETENTION_DAYS)} days. On ${where}, `pg-ha-backup status` shows the oldest backup and checks the WAL since the last one, and `pg-ha-backup full` takes a backup now.

**Keep a copy of this bundle outside the cluster.** The backups are encrypted, and only `secrets/backup-passphrase` can decrypt them.

### Rehearse a restore

    ansible-playbook rehearse.yml

This playbook restores a temporary copy ${cluster.single() ? "on the server, which needs disk space for it" : "on a replica's host"}, reports the duration and each table's row count, then deletes the copy. The cluster keeps running. Rehearse a restore now, then every few months.

### Recover a dropped table

Name the table and a time just before the mistake. Enter the time with a time zone and no spaces, as `date -Iseconds` prints it. `Z` means UTC, so 14:05 in Berlin in winter is `14:05:00+01:00`.

    ansible-playbook recover.yml -e table=orders -e to=2030-01-31T14:05:00Z

The playbook restores a temporary copy on the leader's host and loads the table in one transaction. The table gets its rows, partitions, indexes and sequences back, with the owner and exactly the privileges that it had. The cluster keeps running, and an existing table is never overwritten. The leader needs disk space for the copy and has extra load meanwhile.

For another schema or database, use `-e table=sales.orders -e database=shop`. If you don't know the time, look for the first `does not exist` error about the table in `journalctl -u patroni` on the leader. The table was dropped before that error, so use the last time at which you know that it worked. The playbook doesn't restore views or other tables' foreign keys removed by `DROP ... CASCADE`. A TimescaleDB hypertable comes back as a hypertable, but without its policies.

To read earlier rows of a table that still exists, keep a rehearsal's copy running:

    ansible-playbook rehearse.yml -e to=2030-01-31T14:05:00Z -e keep=yes

On the host shown in the output, connect with `runuser -u postgres -- psql -p 5499 ${cluster.database()}`. When you have finished, run `pg-ha-restore discard` there.

### Restore the whole cluster

First check the request. The playbook changes nothing, and shows the target in UTC. Use your own offset, or `Z` for UTC:

    ansible-playbook restore.yml -e to=2030-01-31T14:05:00+01:00

Then restore:

    ansible-playbook restore.yml -e to=2030-01-31T14:05:00+01:00 -e really=yes

**This restore undoes all later changes in every database.** Use `to=latest` for the latest state in the repository.

If the backup has [damaged pages](TROUBLESHOOTING.md#damaged-pages), the playbook stops, and names the last clean backup. Add `-e from_backup=LABEL` to start from that one, or to accept the damaged one.

The first database host recovers a copy while the cluster keeps serving. The cluster then stops briefly, and that host becomes the leader with the restored data. With `to=latest`, the cluster also stays down while the leader's last WAL is archived and all WAL is replayed. Finally, the playbook ${cluster.single() ? "takes a new backup." : "rebuilds the replicas and takes a new backup."}${restore.copies() > 1 ? " Strict mode needs a replica for its first commit, so the second database host prepares a copy at the same time. Commits resume once it has replayed the WAL since its last checkpoint." : ""}

Applications can connect as soon as the leader is back, so stop them if you want to check the data first. If you chose the wrong time, rerun the playbook with an earlier or later one. Restoring to the same time twice needs `-e again=yes`. After Ctrl-C or a lost connection, [the same command continues, and `cancel-restore.yml` cancels](TROUBLESHOOTING.md#a-restore-was-interrupted).

Each host keeps its previous data in `/var/lib/postgresql/${cluster.platform().postgresql()}/before-restore-*`. Every restore adds another folder, so delete those you no longer need. ${cluster.single() ? "" : "`restore.yml` needs all database hosts, so [replace failed hosts](#replace-a-failed-host) first. "}The playbooks don't support tablespaces.

The table estimates the time to fetch the backup${restore.copies() > 1 ? " twice over the same link" : ""}, assuming that the data doesn't compress. Replaying up to a day of WAL takes extra time. `rehearse.yml` measures the actual duration.

| database | ${restore.link()} Mbit/s (yours) | ${restore.link() * 10} Mbit/s |
|---|---|---|
@for(int gigabytes : new int[] { 50, 500, 1000 })
| ${gigabytes} GB | ${new Restore(gigabytes, restore.link(), restore.copies()).time()} | ${new Restore(gigabytes, restore.link() * 10, restore.copies()).time()} |
@endfor


### If all database hosts are destroyed

@if(cluster.paired())
**If the other site still has the data, take over there instead,** as described in STANDBY.md. It usually has later commits than the backups.

Use these steps only if both sites are lost, in the folder of the site that led last. The other site's backups are older. Add `-e start_empty=yes` in step 3. The other site's old hosts must never start with their data, because they could take the lead. Once that site has new hosts, run `site.yml` in its folder.

@endif
You lose up to ${Restore.ARCHIVE_TIMEOUT} s of writes, or more if archiving was behind.

1. Stop the applications, or they will write to an empty database.
2. Give the new hosts the same names and addresses. Run `ssh-keygen -R ADDRESS` for each, then log in once.${cluster.etcdOnDatabaseHosts() && !cluster.plan().shape().nodes().hasWitness() ? "" : " Clear etcd as in [Start over](#start-over)."}
3. Run `ansible-playbook site.yml` from this folder. The playbook creates an empty cluster and stops when it finds the existing backups.
4. Run `ansible-playbook restore.yml -e to=latest -e really=yes`.
5. Run `ansible-playbook verify.yml` before you start the applications. If it reports a missing extension library, run `ansible-playbook update.yml -e extensions=yes`.

### Maintain the backups

`pg-ha-backup-check.service` runs every 5 minutes and fails if the backups have a problem.${cluster.addOns().monitoring() ? "" : " Have your monitoring report failed units."} `pg-ha-backup check` shows the reason, and [Troubleshooting](TROUBLESHOOTING.md#the-repository-is-down) has the fixes.

@if(cluster.addOns().backupHost())
@if(cluster.plan().shape().backupsOnWitness())
If ${where} is lost, you have no backups, and etcd has one member fewer. [Replace the host](#replace-a-failed-host) at once. `replace.yml` also takes a new backup.
@else
If the backup host is lost, install a machine with the same name and address, run `ssh-keygen -R ADDRESS` and log in once. `site.yml` then takes a new backup.
@endif


Upgrade pgBackRest on all hosts together, because the versions must match. The pgBackRest certificates last ten years. To renew them, delete `secrets/backup-*.pem`, then run `prepare.sh` and `site.yml`.

### Move the backups

A new host starts with an empty repository, which ends all earlier restore points. To keep them, run `systemctl stop pgbackrest pg-ha-backup.timer` on the old host. Then move its disk or copy `/var/lib/pgbackrest` to the new host, before you run the playbook. The files must belong to `postgres`. The leader queues its WAL meanwhile. The lab hasn't tested this order.

If you have already moved, the old files still work with `secrets/backup-passphrase`. To restore from them, stop the same two units on the new host, put its folder aside, copy the old one into its place, give it to `postgres`, and start them again. The old files lack the WAL since the move, so then run `pg-ha-backup full` there.
@else
To change the access key, replace the two files in `secrets/`, then run `prepare.sh` and `site.yml`.
@endif
