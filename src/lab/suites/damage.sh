# Damaged pages and backups from the future, for a zip whose guide is $guide. Each zip's suite adds these functions:
#   daily_backup       takes the scheduled backup now. Only the script zip's fails if that has damaged pages.
#   reported PATTERN   expects the zip's own signs of a problem with the backups
#   is_quiet           expects no such sign
data=/var/lib/postgresql/$(topology "t['postgresql']['version']")/patroni
pgbackrest_here() { on "$repository" "runuser -u postgres -- pgbackrest --stanza=main $1"; }
labels() { pgbackrest_here info | sed -nE 's/^ *(full|diff) backup: //p'; }
below() { sed -n "/^#* $1/,\$p" "$guide" >~/section; }
guided() { printed ~/section "$1"; }
full_backup() { on "$repository" "$(guided '^ *(pg-ha-backup full|runuser.*type=full)')"; }

# Damages one page of the table "broken" on every host.
damage_a_page() {
	local host
	within 240 whole
	sql 'CREATE TABLE broken AS SELECT id FROM generate_series(1, 1000) AS id; CREATE TABLE spared AS TABLE broken'
	file=$(sql "SELECT pg_relation_filepath('broken')")
	superuser "$(leader)" 'VACUUM FREEZE broken'
	pgbackrest_here '--type=full backup'
	for host in $members; do
		superuser "$host" CHECKPOINT
		on "$host" "printf 'damaged page' | dd of=$data/$file bs=1 seek=12000 conv=notrunc status=none"
	done
}

report_and_restore_damage() {
	local host before
	below 'A backup has damaged pages'
	damage_a_page
	daily_backup || :
	says "damaged pages in $file" on "$repository" "journalctl -u 'pg-ha-backup*'"
	reported 'damaged pages'
	says '^broken$' sql "$(guided pg_filenode_relation | sed "s/16390/${file##*/}/")"
	host=$(others "$(leader)" | sed -n 1p)
	# The check that docs/upgrade.md asks for.
	says 'error\(s\) detected' on "$host" 'runuser -u postgres -- pgbackrest --stanza=main info'
	says 'Bad checksums: +1' on "$host" "$(guided pg_checksums | sed "s/NUMBER/${file##*/}/")"
	within 120 whole
	echo '= a damaged page: named in the journal, and found on a replica as printed'

	# With this retention, the next backup would delete every earlier full one.
	before=$(labels)
	on "$repository" "cp -p /etc/pgbackrest/pgbackrest.conf /root && sed -i 's/retention-full-type=.*/retention-full-type=count/; s/retention-full=.*/retention-full=1/' /etc/pgbackrest/pgbackrest.conf"
	daily_backup || :
	on "$repository" 'cp -p /root/pgbackrest.conf /etc/pgbackrest'
	[ "$(grep -c 'F$' <<<"$before")" -ge 2 ]
	[ "$(labels | sed '$d')" = "$before" ]
	echo '= while the newest backup is damaged: none expires'

	practise "$host" latest >~/practised 2>&1 || not cat ~/practised
	says "damaged pages in $file" cat ~/practised
	says '^500500$' on "$host" "runuser -u postgres -- psql -p 5499 -XAtc 'SELECT sum(id) FROM spared' app"

	restore latest >~/restored 2>&1 || not cat ~/restored
	says "damaged pages in $file" cat ~/restored
	says 'leaves [0-9]+ MB free for WAL' tail -n 4 ~/restored
	within 300 whole
	for host in $members; do says '^500500$' superuser "$host" 'SELECT sum(id) FROM spared'; done
	refused 'invalid page' sql 'SELECT sum(id) FROM broken'
	echo '= restore from the damaged backup: names the file, and every member has the other tables'

	sql 'DROP TABLE broken'
	full_backup
	is_quiet
	echo '= after a clean full backup: nothing is reported'
}

# pgBackRest names a backup after this function's answer. Its session only searches pg_catalog.
shift_clock() {
	on "$(leader)" "runuser -u postgres -- psql -p 5432 -Xq -v ON_ERROR_STOP=1 postgres -c \"$1\""
}

back_up_with_a_wrong_clock() {
	local future count
	below 'A backup is dated in the future'
	shift_clock "ALTER FUNCTION clock_timestamp RENAME TO true_clock; CREATE FUNCTION pg_catalog.clock_timestamp()
		RETURNS timestamptz RETURN true_clock() + interval '20 days'"
	pgbackrest_here '--type=full backup'
	shift_clock 'DROP FUNCTION clock_timestamp; ALTER FUNCTION true_clock RENAME TO clock_timestamp'
	future=$(labels | tail -n 1)
	count=$(labels | wc -l)
	daily_backup || :
	[ "$(labels | wc -l)" = $((count + 1)) ]
	reported 'dated in the future'
	on "$repository" "$(guided ' info$')"
	on "$repository" "$(guided 'expire --set' | sed "s/LABEL/$future/")"
	on "$repository" "$(guided repo-rm)"
	full_backup
	is_quiet
	echo '= a full backup from 20 days ahead: reported while backups continue, and removed as printed'
}
