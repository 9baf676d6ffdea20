stray_timeline TROUBLESHOOTING.md

on backup1 'pg-ha-backup full'
on backup1 "$(printed TROUBLESHOOTING.md 'pg-ha-backup prune')"
says '^1$' on backup1 "pg-ha-backup list | grep -cE '(full|diff) backup:'"
restores_everything 'only the newest full backup is kept' "$a" "$b"

before=$(now)
archive_all "$a"
on backup1 "$(printed OPERATIONS.md 'systemctl stop pgbackrest')"
on backup1 'tar -cC /var/lib/pgbackrest archive backup' >~/moved.tar
lab replace backup1
eval "$(printed TROUBLESHOOTING.md 'operation.json state=absent')"
play site.yml
on backup1 "$(printed OPERATIONS.md 'systemctl stop pgbackrest')"
on backup1 'cd /var/lib/pgbackrest && mkdir aside && mv archive backup aside'
ssh "$(address backup1)" 'tar -xC /var/lib/pgbackrest' <~/moved.tar
on backup1 'chown -R postgres: /var/lib/pgbackrest && systemctl start pgbackrest pg-ha-backup.timer'
says 'app.public.commits: [1-9]' play rehearse.yml -e to="$before"
echo "= moved backups: restored a time from before the move, and site.yml ran without the hosts' record"
on backup1 'pg-ha-backup full && pg-ha-backup status'
