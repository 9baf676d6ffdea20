@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
@param String heading
!{var playbooks = cluster.platform().installed();}
!{var backups = cluster.addOns().backedUp();}
!{var program = playbooks ? "pg-ha-cluster" : "runuser -u postgres -- " + dev.pghaadvisor.component.addons.Backups.DAILY;}
!{var pgbackrest = "runuser -u postgres -- pgbackrest --stanza=" + cluster.view().stanza();}
!{var psql = cluster.platform().binDir() + "/psql";}
${heading} Damaged pages

A faulty disk can damage a page, and queries that need it then fail with `invalid page in block`. Replication doesn't copy the damage, but a clone or a restore does. ${playbooks ? "`status.yml`" : "`sh install.sh status`"} names each member on which PostgreSQL has found an invalid checksum.
@if(backups)
${"\n"}Each member's pages are also read once a week and after a clone, and each backup checks the pages that it copies. **No backup expires until there is a clean one again,** so the repository grows. Don't delete older backups by hand meanwhile. With pgBackRest 2.60 or later, expiry also waits while a damaged full backup would be the oldest one left, and each backup logs that.
@endif
${""}
Take these steps as root${playbooks ? "" : ", in the folder that you copied to"}:

@if(!playbooks && !backups)
1. Query the table that the error named${cluster.single() ? "" : " on every member"}, and run `sh install.sh status` again. PostgreSQL only notices a damaged page when it reads that page.
@else
1. Run this on ${cluster.single() ? "the server" : "every database host"}. It reads all pages while PostgreSQL keeps running, and names the damaged files. It can miss a page whose header is destroyed, so also query any table that ${backups ? "a backup or " : ""}an error has named${cluster.single() ? "" : ", on each member"} first.

       ${program} check-pages

@endif
2. Check ${cluster.single() ? "the" : "each damaged host's"} disk with `journalctl -k`, and replace it if it has errors.
@if(cluster.single())
3. [Repair the damaged relations](#repair-the-leader).
@else
3. **If the leader is damaged,** switch over to a clean replica${playbooks ? "" : " by running this on the leader"}, with the replica's name for HOST. If no clean replica can take over, [repair the leader](#repair-the-leader) instead.

       @if(playbooks)ansible-playbook switchover.yml -e to=HOST@else${""}sh install.sh switchover HOST@endif

   **Once the leader is clean,** rebuild each replica that still has damage, one at a time, by running this there. It deletes the replica's data, and refuses unless another member leads. Wait until the replica streams again before you rebuild the next.

       ${playbooks ? "pg-ha-cluster rebuild" : "sh install.sh rebuild"}

@endif
@if(!playbooks && !backups)
4. If you repaired a relation, run this on ${cluster.single() ? "the server" : "each host that had damage"}. The status then ignores the earlier checksum failures.

       runuser -u postgres -- touch ${cluster.dataDir()}/pg_stat_tmp/pg_ha_repaired

@else
4. Run this on ${cluster.single() ? "the server" : "each host that had damage"}. It ends the report if no damaged page is left.

       ${program} repaired${playbooks ? "" : " && systemctl reset-failed pg-ha-backup.service"}

@endif
@if(backups)
5. Take a full backup on ${cluster.addOns().s3() ? "the leader" : cluster.view().names(Role.PGBACKREST)}, because a differential one can reuse the damaged file:

       ${playbooks ? "pg-ha-backup full" : pgbackrest + " --type=full backup && systemctl start pg-ha-backup.service"}

@endif
@if(cluster.paired())
Only repair relations in the leading site. If the standby has no clean member, [copy the leading site again](${cluster.second() ? "../" : ""}STANDBY.md#if-the-standby-stops-following) with `rejoin=copy`.

@endif
${heading}# Repair the leader

In a file name such as `base/16385/16390`, the first number is the database's `oid` in `pg_database`. Open that database on the leader with `runuser -u postgres -- ${psql} -p 5432 DATABASE`, and run `SELECT pg_filenode_relation(0, 16390)` with the second number. That names the relation. Rebuild an index with `REINDEX INDEX NAME`.

@if(backups)
A table's lost rows come from the last clean backup and the WAL since then. Its other rows and its foreign keys stay as they are. If the relation is a system catalog or in `pg_toast`, [restore the cluster](${playbooks ? "OPERATIONS.md#restore-the-whole-cluster" : "#restore-the-cluster"}) to `latest` from that backup instead.

1. Run `${pgbackrest} info` on the leader, and note the label of the newest backup without `error(s) detected`.
2. Restore a copy on the leader's host from that backup. Check that the time of its last restored commit is recent. Don't rewrite the table before you have this copy, because its rows must be in the same blocks.

       ${playbooks ? "ansible-playbook rehearse.yml -e keep=yes -e copy_on=LEADER -e from_backup=LABEL" : "sh restore.sh practice latest LABEL"}

3. In the leader's database, rewrite the table without its damaged pages. This locks the table, and needs space for a second copy of it. Note the block number in each warning.

       SET zero_damaged_pages = on; VACUUM FULL TABLE_NAME; RESET zero_damaged_pages;

4. Insert the rows of those blocks from the copy, once, with their numbers for BLOCKS, such as `3, 7`. The first statement keeps triggers from treating them as new rows. If the table has generated columns, list its other columns in place of `*`.

       SET session_replication_role = replica; COPY TABLE_NAME FROM PROGRAM $$${psql} -X -p 5499 -d DATABASE -c 'COPY (SELECT * FROM ONLY TABLE_NAME WHERE (ctid::text::point)[0] IN (BLOCKS)) TO STDOUT'$$; RESET session_replication_role;

5. Check the table, and delete the copy with `${playbooks ? "pg-ha-restore discard" : "sh restore.sh discard"}` on the leader.
@else
A table's damaged pages can only be discarded. **Their rows are lost unless your own backups have them.** The following rewrites and locks the table, and warns about each block that it discards:

    SET zero_damaged_pages = on; VACUUM FULL TABLE_NAME; RESET zero_damaged_pages;
@endif
${""}
${cluster.single() ? "" : "The replicas receive the repaired relation through WAL. "}Then continue with the [steps above](#damaged-pages).
