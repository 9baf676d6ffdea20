@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
@param String heading
!{var playbooks = cluster.platform().installed();}
!{var where = cluster.addOns().s3() ? "the leader" : cluster.view().names(Role.PGBACKREST);}
!{var pgbackrest = "runuser -u postgres -- pgbackrest --stanza=" + cluster.view().stanza();}
!{var full = playbooks ? "pg-ha-backup full" : pgbackrest + " --type=full backup && systemctl start pg-ha-backup.service";}
${heading} A file ends with half a page

If the disk fills up while a table or an index grows, its file can end with half a page. PostgreSQL ignores that half, and no data is lost. pgBackRest logs `page misalignment`, and gives no result for the rest of that file, so no backup expires meanwhile. Restores work as usual.

The relation's next growth removes the half page. To remove it now, [find the relation](#repair-the-leader), and run `VACUUM FULL` for a table or `REINDEX` for an index. Both lock it. Then take a full backup, as root on ${where}:

    ${full}

${heading} A backup is dated in the future

A backup is named after PostgreSQL's clock, and pgBackRest refuses a name that sorts before an earlier one. After a backup with a clock that was ahead, the daily backup takes whichever type is still possible, so full backups can stop until that date.

Correct every host's clock. Then run these commands as root on ${where}. The first lists the backups. Repeat the second with the label of each one that is dated in the future, which also deletes the backups that build on it. The third deletes pgBackRest's record of used names, which no restore needs. If the list says `error(s) detected`, first [repair those pages](#damaged-pages), because the repair needs the last clean backup.

    ${pgbackrest} info
    ${pgbackrest} expire --set=LABEL
    ${pgbackrest} repo-rm --recurse backup/${cluster.view().stanza()}/backup.history
    ${full}

pgBackRest refuses to delete its only full backup. In that case, the differential backups continue until that date.
