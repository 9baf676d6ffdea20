@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var where = cluster.addOns().s3() ? "the leader" : cluster.view().names(Role.PGBACKREST);}
### WAL archiving fails

`journalctl -u patroni` on the leader has pgBackRest's error. Usually, the repository is [down](#the-repository-is-down) or [full](#the-repository-is-full).

After failovers, a file can also fail with `already exists in the repo1 archive with a different checksum`. If the next line says `left over from an earlier timeline`, archiving goes on, and nothing is lost.

If the same file keeps failing, another server has archived different WAL under its name, such as a restored copy, or a short-lived leader with the same timeline number. Make sure that it no longer archives, and never overwrite the repository's file. On the leader, copy the file from `pg_wal` to a safe place, and rename its `.ready` file in `pg_wal/archive_status` to `.done`. Earlier backups can't be restored past that file, so then run `pg-ha-backup full` on ${where}.

### The repository is down

${cluster.single() ? "Writes continue." : "Writes and failovers continue."} Up to ${Restore.queue(cluster.plan())} MB of WAL is queued on the leader. Beyond that limit, WAL is dropped to protect the disk. To run `site.yml` during the outage, add `--skip-tags repository${cluster.addOns().s3() ? "" : " --limit '!pgbackrest'"}`.

### WAL is missing from the backups

After a failover, WAL can seem to be missing for a few minutes. The leader's next `pg-ha-backup check` sends the files that it still has. It withdraws the alert if that WAL has arrived, or if the new leader's timeline doesn't need it.

Otherwise, the WAL was dropped, or a leader failed before archiving it. You can't restore to a point between the gap and the next backup. Once the repository is available, that backup starts within 15 minutes. The alert lasts a day, or until you run `pg-ha-backup acknowledge` on the affected hosts.

### A restore was interrupted

Run the same command again. `restore.yml`, `rehearse.yml` and `recover.yml` continue where they stopped, and `restore.yml` keeps all commits made on the restored data. The long steps keep running on the host, where `pg-ha-restore progress` shows their state. To cancel instead, run:

    ansible-playbook cancel-restore.yml

If the restore had stopped the cluster, this playbook starts the old leader with its previous data${cluster.single() ? "" : ", then the replicas"}. Cancelling also ends maintenance mode in that case. You can't cancel once the restored leader has been started. Until then, `site.yml` refuses to run.

${cluster.single() ? "If the server has failed for good, [replace it](OPERATIONS.md#replace-a-failed-host)." : "If a database host has failed for good, or the old leader doesn't come back, add `--limit '!HOST'` to cancel without that host. If that host was the leader, its last commits might be lost. Keep the host switched off, and [replace it](OPERATIONS.md#replace-a-failed-host)."}

### The repository is full

Add space to the repository, or shorten the retention period in the advisor. To keep only the newest full backup, run this on ${where}: `su - postgres -c "pgbackrest --stanza=${cluster.view().stanza()} --repo1-retention-full-type=count --repo1-retention-full=1 expire"`. Even this command needs some free space.

@if(cluster.addOns().backupHost())
### The pgBackRest versions differ

The backup host only accepts database hosts with exactly its own pgBackRest version. A new host gets the newest version, so `site.yml` compares the versions before it starts any service. To install the newest version everywhere, run these commands, then `site.yml`. PostgreSQL keeps running.

    ansible pgbackrest:postgresql -m ansible.builtin.apt -a 'name=pgbackrest state=latest only_upgrade=true update_cache=true'
    ansible pgbackrest:postgresql -m ansible.builtin.command -a 'systemctl try-restart pgbackrest.service'

@endif
### Backups of an earlier cluster are in the repository

An earlier cluster's backups are never overwritten. To start without them, move `archive/${cluster.name()}` and `backup/${cluster.name()}` out of `${cluster.addOns().s3() ? "pgbackrest/` in the bucket" : "/var/lib/pgbackrest` on " + where}, and run `site.yml`.
