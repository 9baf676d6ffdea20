@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var view = cluster.view();}
!{var where = cluster.addOns().s3() ? "the leader" : view.names(Role.PGBACKREST);}
!{var home = cluster.dataDir().substring(0, cluster.dataDir().lastIndexOf('/'));}
!{var list = "patronictl -c " + cluster.platform().paths().patroni() + " list";}
# Restore ${cluster.name()}

pgBackRest takes a backup every day at ${view.text(InventoryFields.BACKUP_TIME)}, and archives WAL at least every ${Restore.ARCHIVE_TIMEOUT} s. You can restore any time in the last ${view.text(InventoryFields.BACKUP_RETENTION_DAYS)} days, unless the archive has a [gap](#gaps).

**Use `restore.sh`, not a plain `pgbackrest restore`.** A copy that starts with the cluster's settings writes to your real archive, and Patroni ignores its target time. The script needs [space for a second copy](#the-disk-is-too-small-for-a-second-copy) of the database in `${home}`, and doesn't support tablespaces.

Copy the script to the database hosts. Run all later commands there as root, in the folder that you copied to. Use `tmux` for a large database, because a lost SSH connection stops the restore. The same command then reuses the files that were fetched. After Ctrl-C, you can also repeat the same command. If the repository goes away during a restore, the script waits about ${Backups.PATIENCE_MINUTES} minutes for it. After that, it deletes its copy and changes nothing else.

On your machine:

```sh
@for(String name : cluster.names(Role.POSTGRESQL))
${cluster.ssh().copy(name, "restore.sh")}
@endfor
```

## Practise

This starts a restored copy beside the cluster, and changes neither the cluster nor the repository. Do it now, every few months, and after each outage of the repository.

On ${cluster.single() ? "the server" : "a replica"}:

```sh
sh restore.sh practice latest
```

**Check the time of the last restored commit,** which the script prints. If your applications are writing, it should be at most ${2 * Restore.ARCHIVE_TIMEOUT / 60} minutes before you began. To see an earlier state, enter a time with its zone for `latest`, such as `2030-01-31T14:05:00Z`. `Z` means UTC, so 14:05 in Berlin in winter is `14:05:00+01:00`. If the time is too recent to be in the archive, wait a minute and repeat the command.

The copy keeps running on a local socket, so that you can read it. **If you only lost a few tables, dump them from this copy** instead of restoring the cluster. Delete it when you have finished:

```sh
runuser -u postgres -- ${cluster.platform().binDir()}/psql -p 5499 ${cluster.database()}
sh restore.sh discard
```

## Restore the cluster

**This undoes all later changes in every database, including changed passwords.** First find the right time with a practice run. The cluster is down for about as long as that run takes${cluster.plan().synchronous().strict() ? ", and commits then wait until one replica is cloned" : ""}. Patroni's shared settings return to those in its file.

@if(cluster.single())
Stop your applications, and then Patroni.

On the server:
@else
Stop your applications, and note the leader in `${list}`. Then stop Patroni. If you can't reach a host, turn it off until the restore is over. Its next boot discards its later commits, so first copy its disk if you might need them.

On each replica, and then on the leader:
@endif
${"\n"}```sh
systemctl stop patroni
```

Enter a time just before the mistake, or `latest` for the end of the archive. The script first archives any WAL that the leader left behind, also after a crash. It then prints the time of the last restored commit, and starts this host with the restored data. If it fails before it moves the previous data, you can go back with `systemctl start patroni`${cluster.single() ? "" : ", first on the former leader"}.

@if(!cluster.single())
If the former leader is gone, use any other database host. The archive then lacks about the last minute, and a replica might have those commits. For `latest`, the script therefore asks you to run `sh restore.sh compare` on each other database host. That prints a word to add to the command, or refuses if that member has later commits, and says how to keep them. For a host whose data is lost, add `HOST=lost` instead.

@endif
On ${cluster.single() ? "the server" : "the former leader"}:

```sh
sh restore.sh cluster 2030-01-31T14:05:00Z
```

If the backup has [damaged pages](#damaged-pages), the script stops, and names the last clean backup. Add that label to the command to start from there, or the damaged backup's label to accept its damage.

@if(!cluster.single())
On each other database host:

```sh
sh restore.sh rejoin
```

Each host then clones the leader. To see its progress, run `sh install.sh wait` there.

@endif
Check the data. If the time was wrong, repeat these steps with an earlier or a later one. Otherwise, start your applications, and take a new backup.

On ${where}:

```sh
systemctl start pg-ha-backup.service
```

Each restore keeps the previous data in `${home}/before-restore-*`. Delete those folders once you are sure, because they might have the only copy of the undone commits.

## If all database hosts are lost

You lose up to ${Restore.ARCHIVE_TIMEOUT} s of writes, or more if archiving was behind.

1. Stop your applications, or they will write to an empty database.
2. Check that this folder has its original `secrets/`, because only their passphrase opens the backups.
3. Give the new hosts the same addresses. Run `sh prepare.sh`, copy their folders, and run `sh install.sh` on them, as in the README.
4. Copy `restore.sh` to them, and [restore the cluster](#restore-the-cluster) to `latest`.${cluster.single() ? "" : " Use any database host, and add `HOST=lost` to the command for each other one."}
5. ${cluster.single() ? "Run" : "Once the replicas stream, run"} `sh install.sh finish` on the new hosts.

## Gaps

A restore can't get past a missing WAL segment, although `pgbackrest info` still says "ok". A new leader sends the WAL that earlier leaders didn't archive, but three causes of a gap remain:

- Over ${Restore.queue(cluster.plan())} MB of WAL waited for the repository, so some was dropped to protect the disk.
- A member was promoted while the repository was down, and reused a short-lived leader's timeline number.
- The leader changed while archiving was behind, and the new leader no longer had the oldest missing WAL.

`sh install.sh status` reports a gap since the last backup. The next daily backup closes it, and `pg-ha-backup.service` then fails once, with the missing segment in its journal. Nothing in this zip sends alerts, so have your monitoring run that command and watch that unit on every host.

Until there is a new backup, no commit after the gap can be restored, so don't wait for the daily one. First fix the repository. If archiving fails, `journalctl -u patroni` on the leader has pgBackRest's error.

On ${where}:

```sh
env -C / runuser -u postgres -- ${Backups.DAILY} close-gap
```

The time between the gap and that backup can't be restored. To list the backups, run `runuser -u postgres -- pgbackrest --stanza=${view.stanza()} info`.

`restore.sh` refuses to end at a gap. If the cluster's data is gone, enter `reachable` as the time to get everything before the gap. After a reused timeline, that can include commits that the cluster had discarded.

@if(!cluster.single())
## A replica doesn't stream after a failover

If `journalctl -u patroni` on that host says `forked off current database system timeline`, the replica has replayed WAL that the new leader never had. Run `systemctl restart patroni` there, and Patroni rewinds it.

@endif
@template.cluster.patroni.damaged_pages(cluster = cluster, heading = "##")

@template.addons.backups.unsound(cluster = cluster, heading = "##")

## The disk is too small for a second copy

@template.addons.backups.little_space(cluster = cluster)

## The repository has a stray timeline

If `restore.sh` reports this on a host that has been down, use a current member instead. Without one, move `${cluster.dataDir()}` aside while Patroni is stopped, and repeat the command. Without the cluster's data, the script can't notice a stray timeline, so check the last commit's time.

@template.addons.backups.stray_timeline(cluster = cluster)
