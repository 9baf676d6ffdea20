@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
@param String heading
!{var playbooks = cluster.platform().installed();}
!{var where = cluster.addOns().s3() ? "the leader" : cluster.view().names(Role.PGBACKREST);}
!{var pgbackrest = "runuser -u postgres -- pgbackrest --stanza=" + cluster.view().stanza();}
!{var full = playbooks ? "pg-ha-backup full" : pgbackrest + " --type=full backup && systemctl start pg-ha-backup.service";}
${heading} A backup has damaged pages

pgBackRest checks the checksum of each page that it copies. While the newest backup has an invalid one, ${playbooks ? "the backup check fails, and `pg-ha-backup status`" : "`pg-ha-backup.service` fails on " + where + ", and `journalctl -u pg-ha-backup`"} names the files. You can still restore everything else from that backup.

**No backup expires until there is a clean one,** so the last clean backup stays, and the repository grows. Don't delete older backups by hand meanwhile. Take these steps as root:

1. Find the table or index. In `base/16385/16390`, the first number is the database's `oid` in `pg_database`. In that database, run `SELECT pg_filenode_relation(0, 16390)` with the second number.
@if(cluster.single())
2. Check the server's disk with `journalctl -k`, and replace it if it has errors.
3. Rebuild an index with `REINDEX`. For a table, ${playbooks ? "rehearse a restore with `-e keep=yes`" : "practise a restore"} to a time just before the first damaged backup finished, and dump the table from that copy.
@else
2. Find the hosts that have the damage, because a bad disk only affects its own. Run this on one replica at a time, with the second number for NUMBER. Then switch over to a replica without bad checksums, and check the former leader.

       systemctl stop patroni; runuser -u postgres -- ${cluster.platform().binDir()}/pg_checksums -D ${cluster.dataDir()} --filenode=NUMBER; systemctl start patroni

3. **If the leader is clean,** check each damaged host's disk with `journalctl -k`, and then rebuild that replica:

       systemctl stop patroni && rm -r ${cluster.dataDir()} && systemctl start patroni

   **If every host is damaged,** rebuild an index with `REINDEX`. For a table, ${playbooks ? "rehearse a restore with `-e keep=yes`" : "practise a restore"} to a time just before the first damaged backup finished, and dump the table from that copy.
@endif
4. Take a full backup on ${where}, because a differential one can reuse the damaged file:

       ${full}

${heading} A backup is dated in the future

A backup is named after PostgreSQL's clock, and pgBackRest refuses a name that sorts before an earlier one. After a backup with a clock that was ahead, the daily backup takes whichever type is still possible, so full backups can stop until that date.

Correct every host's clock. Then run these commands as root on ${where}. The first lists the backups. Repeat the second with the label of each one that is dated in the future, which also deletes the backups that build on it. The third deletes pgBackRest's record of used names, which no restore needs. If the list says `error(s) detected`, first [repair those pages](#a-backup-has-damaged-pages), because the repair needs the last clean backup.

    ${pgbackrest} info
    ${pgbackrest} expire --set=LABEL
    ${pgbackrest} repo-rm --recurse backup/${cluster.view().stanza()}/backup.history
    ${full}

pgBackRest refuses to delete its only full backup. In that case, the differential backups continue until that date.
