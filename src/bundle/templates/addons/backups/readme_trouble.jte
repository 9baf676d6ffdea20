@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var where = cluster.addOns().s3() ? "the leader" : cluster.view().names(Role.PGBACKREST);}
### WAL archiving fails

`journalctl -u patroni` on the leader has pgBackRest's error. Usually, the repository is [down](#the-repository-is-down) or [full](#the-repository-is-full).

After failovers, a file can also fail with `already exists in the repo1 archive with a different checksum`. If the next line says `left over from an earlier timeline`, archiving goes on, and nothing is lost.

### Two leaders used one timeline

A member that is promoted while the repository is down can choose the timeline number of a short-lived earlier leader. The repository then has the other leader's WAL under some names, and earlier backups can't be restored past those files. Archiving goes on, and the next backup repairs the archive. To take it now, run `pg-ha-backup diff` on ${where}.

### The repository has a stray timeline

@template.addons.backups.stray_timeline(cluster = cluster)

### The repository is down

${cluster.single() ? "Writes continue." : "Writes and failovers continue."} Up to ${Restore.queue(cluster.plan())} MB of WAL is queued on the leader. Beyond that limit, WAL is dropped to protect the disk. To run `site.yml` during the outage, add `--skip-tags repository${cluster.addOns().s3() ? "" : " --limit '!pgbackrest'"}`.

### WAL is missing from the backups

After a failover, WAL can seem to be missing for a few minutes. The new leader sends the files that it still has. The next `pg-ha-backup check` withdraws the alert if that WAL has arrived, or if the new leader's timeline doesn't need it.

Otherwise, the WAL was dropped, a crash kept it out of the queue, or the new leader no longer had it. You can't restore to a point between the gap and the next backup. Once the repository is available, that backup starts within 15 minutes. The alert lasts a day, or until you run `pg-ha-backup acknowledge` on the affected hosts.

@template.addons.backups.unsound(cluster = cluster, heading = "###")

### A restore was interrupted

Run the same command again. `restore.yml`, `rehearse.yml` and `recover.yml` continue where they stopped, and `restore.yml` keeps all commits made on the restored data. The long steps keep running on the host, where `pg-ha-restore progress` shows their state. If the repository goes away, they wait about ${dev.pghaadvisor.component.addons.Backups.PATIENCE_MINUTES} minutes for it. To cancel instead, run:

    ansible-playbook cancel-restore.yml

If the restore had stopped the cluster, this playbook starts the old leader with its previous data${cluster.single() ? "" : ", then the replicas"}. Cancelling also ends maintenance mode in that case. You can't cancel once the restored leader has been started. Until then, `site.yml` refuses to run.

${cluster.single() ? "If the server has failed for good, [replace it](OPERATIONS.md#replace-a-failed-host)." : "If a database host has failed for good, or the old leader doesn't come back, add `--limit '!HOST'` to cancel without that host. If that host was the leader, its last commits might be lost. Keep the host switched off, and [replace it](OPERATIONS.md#replace-a-failed-host)."}

### The repository is full

Add space to the repository, or shorten the retention period in the advisor. To delete every restore point before the newest full backup, run this on ${where}: `pg-ha-backup prune`. Even this command needs some free space. It refuses while the newest backup is damaged, because you could lose the last clean one.

@if(cluster.addOns().backupHost())
### The pgBackRest versions differ

The backup host only accepts database hosts with exactly its own pgBackRest version. A new host gets the newest version, so `site.yml` compares the versions before it starts any service. To install the newest version everywhere, run these commands, then `site.yml`. PostgreSQL keeps running.

    ansible pgbackrest:postgresql -m ansible.builtin.apt -a 'name=pgbackrest state=latest only_upgrade=true allow_change_held_packages=true update_cache=true'
    ansible pgbackrest:postgresql -m ansible.builtin.command -a 'systemctl try-restart pgbackrest.service'

@endif
### Backups of an earlier cluster are in the repository

An earlier cluster's backups are never overwritten. To start without them, move `archive/${cluster.name()}` and `backup/${cluster.name()}` out of `${cluster.addOns().s3() ? "pgbackrest/` in the bucket" : "/var/lib/pgbackrest` on " + where}, and run `site.yml`.
