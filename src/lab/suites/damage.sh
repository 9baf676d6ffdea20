# Damaged pages and backups from the future, for a zip whose guide is $guide. Each zip's suite adds these functions:
#   daily_backup       takes the scheduled backup now. Only the script zip's fails if that has damaged pages.
#   reported PATTERN   expects the zip's own signs of a problem with the backups
#   is_quiet           expects no such sign
#   named HOST...      expects the zip's own signs of damage on exactly these members
#   restore_from LABEL restores the cluster to latest. An empty label leaves the choice to the zip.
#   on_guide COMMAND   runs one of the guide's commands for the whole cluster where it belongs
data=/var/lib/postgresql/$(topology "t['postgresql']['version']")/patroni
pgbackrest_here() { on "$repository" "runuser -u postgres -- pgbackrest --stanza=main $1"; }
labels() { pgbackrest_here info | sed -nE 's/^ *(full|diff) backup: //p'; }
newest_is_clean() { [ "$(pgbackrest_here '--output=json info' | grep -oE '"error":[a-z]+' | tail -n 1)" = '"error":false' ]; }
below() { sed -n "/^#* $1/,\$p" "$guide" >~/section; }
guided() { printed ~/section "$1"; }
full_backup() { on "$repository" "$(guided '^ *(pg-ha-backup full|runuser.*type=full)')"; }
typed() { ssh "$(address "$(leader)")" 'cd / && runuser -u postgres -- psql -p 5432 -X -v ON_ERROR_STOP=1 app' <<<"$1"; }
rows() { superuser "$1" "SELECT count(*), md5(string_agg(o::text, ',' ORDER BY id)), (SELECT count(*) FROM items) FROM orders o"; }

create_orders() {
	within 240 whole
	below 'Damaged pages'
	superuser "$(leader)" 'CREATE EXTENSION IF NOT EXISTS pg_buffercache'
	sql 'CREATE TABLE orders (id int PRIMARY KEY, note text); INSERT INTO orders SELECT id, md5(id::text) FROM generate_series(1, 20000) AS id;
		CREATE TABLE items (id int REFERENCES orders ON DELETE CASCADE); INSERT INTO items SELECT id FROM orders'
	full_backup
	expected=$(rows "$(leader)")
}

# damage HOST...: overwrites 12 bytes in block 3 of orders, and makes PostgreSQL read that block from the disk again.
damage() {
	local host
	file=$(sql "SELECT pg_relation_filepath('orders')")
	superuser "$(leader)" 'VACUUM FREEZE orders'
	sleep 2
	for host; do
		superuser "$host" "SELECT count(pg_buffercache_evict(bufferid)) FROM pg_buffercache WHERE relfilenode = ${file##*/}"
		on "$host" "printf 'damaged page' | dd of=$data/$file bs=1 seek=30000 conv=notrunc status=none"
	done
}

# The member's scheduled unit. Only the script zip's fails if it finds damage.
scheduled_check() { on "$1" 'systemctl start pg-ha-backup.service' || :; }
a_week_later() { on "$1" "touch -c -d '8 days ago' $data/pg_stat_tmp/pg_ha_damaged"; scheduled_check "$1"; }
rebuild() { on "$1" "cd && $(guided ' rebuild$')"; within 240 superuser "$1" 'SELECT 1'; within 240 whole; }

# found_on HOST...: the guide's first step names the file on exactly these hosts.
found_on() {
	local host
	for host in $members; do
		if [[ " $* " = *" $host "* ]]; then
			refused "^$host has damaged pages in $file" on "$host" "$(guided check-pages)"
		else
			says 'No damaged page' on "$host" "$(guided check-pages)"
		fi
	done
}

# end_clean HOST...: takes the guide's last steps for these hosts. The offline check is independent of ours.
end_clean() {
	local host
	for host; do on "$host" "$(guided ' repaired')"; done
	full_backup
	newest_is_clean
	is_quiet
	named
	for host in $members; do within 30 says "^${expected//|/[|]}\$" rows "$host"; done
	for host in $(others "$(leader)"); do
		says 'Bad checksums: +0' on "$host" "systemctl stop patroni && /usr/lib/postgresql/*/bin/pg_checksums -D $data && systemctl start patroni"
		within 240 whole
	done
}

damage_the_leader() {
	local first clone clean damaged
	first=$(leader)
	read -r clone clean < <(others "$first" | xargs)
	damage "$first"
	refused 'invalid page in block 3' sql 'SELECT count(note) FROM orders'
	named "$first"
	echo '= damage on the leader alone: reported with its name after one failed query'

	rebuild "$clone"
	scheduled_check "$clone"
	damaged=$first
	rows "$clone" || damaged="$first $clone"
	named $damaged
	echo "= a replica rebuilt beside that leader: $([ "$damaged" = "$first" ] && echo clean || echo damaged, and reported)"

	found_on $damaged
	on_guide "$(guided 'switchover' | sed "s/HOST/$clean/")"
	within 120 leads "$clean"
	within 240 whole
	for host in $damaged; do rebuild "$host"; done
	end_clean $damaged
	echo '= the guide for a damaged leader: clean hosts, a clean backup and all 20000 rows'
}

# Backups read the leader or the first replica.
damage_an_unread_replica() {
	local host
	host=$(others "$(leader)" | tail -n 1)
	damage "$host"
	full_backup
	newest_is_clean
	a_week_later "$host"
	named "$host"
	echo '= damage on a replica that no backup or query reads: reported with its name by the weekly check'
	found_on "$host"
	rebuild "$host"
	named
	end_clean "$host"
	echo '= the guide for a damaged replica: clean hosts, a clean backup and all 20000 rows'
}

# From now on, pgBackRest's commands on the backup host find every backup older than the retention.
shift_repository_clock() {
	lab packages "$(on "$any" 'sed -n s/^VERSION_CODENAME=//p /etc/os-release')" faketime
	offer "$repository"
	on "$repository" "apt-get -qq install faketime && printf '#!/bin/sh\nNO_FAKE_STAT=1 exec faketime -f +40d /usr/bin/pgbackrest \"\$@\"\n' >/usr/local/bin/pgbackrest && chmod 755 /usr/local/bin/pgbackrest"
}

# Sets $clean and $flagged to the labels of the backups before and after the damage. Later changes are only in the WAL.
damage_every_host() {
	clean=$(labels | tail -n 1)
	sql "UPDATE orders SET note = md5(note) WHERE id % 100 = 0; DELETE FROM orders WHERE id = (SELECT max(id) FROM orders)"
	expected=$(rows "$(leader)")
	damage $members
	full_backup || :
	flagged=$(labels | tail -n 1)
	reported "damaged pages in $file"
}

restore_from_the_clean_backup() {
	damage_every_host
	refused "last clean backup, add .*$clean" restore_from ''
	restore_from "$clean"
	within 300 whole
	end_clean
	echo '= restore while the newest backup is damaged: stops, and the clean backup that it names gives every row'
}

repair_every_host() {
	local first blocks
	damage_every_host
	shift_repository_clock
	daily_backup || :
	full_backup || :
	[ "$guide" != TROUBLESHOOTING.md ] || refused 'Nothing was deleted' on "$repository" "$(printed "$guide" 'backup prune')"
	pgbackrest_here '--type=full backup'
	pgbackrest_here "expire --set=$(labels | tail -n 1)"

	restore_from "$flagged" >~/restored 2>&1 || not cat ~/restored
	says "damaged pages in $file" cat ~/restored
	within 300 whole
	sql 'CREATE TABLE written_after_the_restore ()'
	for host in $members; do scheduled_check "$host"; done
	named $members
	echo '= restore from the damaged backup by its label: both replicas stream, writes work, and every host is reported'

	found_on $members
	first=$(leader)
	says '^orders$' sql "$(guided pg_filenode_relation | sed "s/16390/${file##*/}/")"
	says "$clean" on "$first" "$(guided ' info$')"
	on_guide "$(guided 'rehearse.yml|sh practice' | sed "s/LEADER/$first/; s/LABEL/$clean/")"
	blocks=$(typed "$(guided zero_damaged | sed s/TABLE_NAME/orders/)" 2>&1 | sed -n 's/.*invalid page in block \([0-9]*\).*/\1/p' | paste -sd,)
	echo "= rows in the damaged page: $((${expected%%|*} - $(sql 'SELECT count(*) FROM orders')))"
	typed "$(guided 'FROM PROGRAM' | sed "s/TABLE_NAME/orders/g; s/DATABASE/app/; s/BLOCKS/$blocks/")"
	on "$first" "cd && $(guided ' discard')"
	says "$clean" labels
	echo '= with the clock 40 days ahead: the last clean backup outlasts every backup, restore and step of the guide'
	end_clean $members
	not says "$clean" labels 2>/dev/null
	on "$repository" 'rm /usr/local/bin/pgbackrest'
	echo "= the guide for damage on every host: clean hosts, all ${expected%%|*} rows with their foreign key, and a clean backup that expires the old ones"
}

leave_half_a_page() {
	local host
	file=$(sql "SELECT pg_relation_filepath('items')")
	for host in $members; do on "$host" "truncate -s +4096 $data/$file"; done
	full_backup || :
	reported "couldn't check $file.*half a page"
	found_on
	below 'A file ends with half a page'
	sql "$(guided '^VACUUM FULL$') items"
	full_backup
	is_quiet
	echo '= half a page: not called damage, and removed as printed'
}

report_and_repair_damage() {
	create_orders
	damage_the_leader
	damage_an_unread_replica
	restore_from_the_clean_backup
	repair_every_host
	leave_half_a_page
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
