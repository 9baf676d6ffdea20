. "$suites/secrets-script/functions.sh"
. "$suites/guards.sh"
cd ~/earlier/*/ 2>/dev/null || :

install_files() { change earlier; grep ^scp RESTORE.md | sh -ex; }
status() { on "$1" 'cd && sh install.sh status'; }
restore_on() { on "$1" "cd && sh restore.sh ${*:2}"; }
archived_files() { on "$repository" 'find /var/lib/pgbackrest/archive -name "????????????????????????-*" | sort'; }
archive_a_mark() {
	local segment
	mark "$1"
	segment=$(superuser "$(leader)" 'SELECT pg_walfile_name(pg_switch_wal())')
	within 60 says "$segment" archived_files
}
make_a_gap() {
	for row in 1 2 3; do archive_a_mark $row; done
	on "$repository" "rm $(archived_files | tail -n 2 | sed -n 1p)"
}

copied_secrets() {
	for host in $members "$repository"; do
		on "$host" "grep -rlF -e 'PRIVATE KEY' -e $(cat secrets/replication) -e $(cat secrets/backup-passphrase) /root/$host || :"
	done | wc -l
}

unreported_gaps() {
	make_a_gap
	if on "$repository" 'systemctl start pg-ha-backup.service' >&2; then echo 1 of 1; else echo 0 of 1; fi
}

ready_too_early() {
	local first stopped
	first=$(leader)
	stopped=$(others "$first" | sed -n 1p)
	on "$stopped" 'systemctl stop patroni'
	on "$first" 'cd && timeout 15 sh install.sh finish 2>&1' >~/finished || :
	on "$stopped" 'systemctl start patroni'
	within 120 whole
	echo "$(grep -c 'is ready' ~/finished || :) of 1"
}
