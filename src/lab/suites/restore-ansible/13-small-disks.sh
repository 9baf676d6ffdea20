# No host has room for a second copy, so the guide uses the members' space.
cast
[ "$a" != pg1 ] || within 90 promote "$b" switchover
cast
superuser "$a" "CREATE TABLE wide WITH (fillfactor = 10) AS SELECT repeat('x', 800) FROM generate_series(1, 90000)"
on backup1 'pg-ha-backup full'
tidy
for host in pg1 pg2 pg3; do
	on $host 'cd /var/lib/postgresql && fallocate -l $(($(df -m --output=avail . | tail -n 1) - 600))M ballast'
done
refused 'too small for a second copy' play rehearse.yml
refused 'too small for a second copy' restore_latest
on pg1 "$(printed TROUBLESHOOTING.md '^du -sh')"
on pg1 "$(printed TROUBLESHOOTING.md 'stop patroni && rm -r [^ ]*$')"
refused 'For copy_on, enter pg1' play rehearse.yml -e copy_on=pg9
refused 'Did you mean copy_on' play rehearse.yml -e copyon=pg1
says 'wide: 90000 rows' play rehearse.yml -e copy_on=pg1
ctl "$a" 'edit-config --force -s max_timelines_history=500'
refused 'delete before-restore-. on this host' restore_latest
says '^90000$' superuser pg1 'SELECT count(*) FROM wide'
tidy
restore_latest
cast
says 'max_timelines_history: 500' ctl "$a" show-config
for host in pg1 pg2 pg3; do on $host 'rm /var/lib/postgresql/ballast'; done
superuser "$a" 'DROP TABLE wide'
back_up
echo '= disks without room for a second copy: rehearsed and restored as printed'
