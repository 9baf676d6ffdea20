# A cluster from release 2027.1.3 takes today's files. Each zip's suite adds these functions:
#   install_files    installs the regenerated folder
#   restore TIME     restores the cluster by its guide
#   practise HOST TIME   restores a copy on that host, and leaves it running
. "$suites/damage.sh"
mark() { within 60 sql "CREATE TABLE IF NOT EXISTS marks (mark int); INSERT INTO marks VALUES ($1)"; }
back_up() { on "$repository" "runuser -u postgres -- pgbackrest --stanza=main --type=$1 backup"; }
schedule() { on "$repository" "grep -hs -e ^OnCalendar -e '^time =' /etc/systemd/system/pg-ha-backup.timer /etc/pg-ha/host.toml | grep -o '[0-9][0-9]:[0-9][0-9]'"; }

take_new_files() {
	local before
	within 240 whole
	mark 1
	now >~/before
	before=$(starts && schedule)
	start_writer
	install_files
	cat ~/preview
	stop_writer "today's files"
	[ "$(starts && schedule)" = "$before" ]
	says 'Consider adding temp_file_limit' cat ~/preview
	says '^-1$' sql 'SHOW temp_file_limit'
	says '^user$' superuser "$(leader)" "SELECT source FROM pg_settings WHERE name = 'temp_file_limit'"
	echo '= temp_file_limit: suggested and not set, and the superuser is exempt'
	on "$(leader)" "$(grep -o 'runuser.*temp_file_limit.*' CONNECT.md)"
	says '^100GB$' sql 'SHOW temp_file_limit'
	echo "= the application's limit: raised as CONNECT.md prints it"
	echo "= PostgreSQL wasn't restarted, and the backups kept their time"
}

restore_both_kinds() {
	local kind rows=1
	for kind in diff full diff; do
		mark $((rows += 1))
		back_up $kind
		practise "$any" latest
		says "^$rows\$" on "$any" "runuser -u postgres -- psql -p 5499 -XAtc 'SELECT count(*) FROM marks' app"
	done
	says size-map on "$repository" 'runuser -u postgres -- pgbackrest --stanza=main --output=json info'
	echo '= block backups: restored on top of the earlier full backup, and on top of a new one'
	restore "$(cat ~/before)"
	within 300 whole
	says '^1$' sql 'SELECT count(*) FROM marks'
	says '^-1$' superuser "$(leader)" 'SHOW temp_file_limit'
	echo "= the earlier release's backup: restored to a time before the update"
}
