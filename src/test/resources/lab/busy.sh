# Shared functions for the scripts in busy/. They follow those in add-ons.sh.

# fill: adds 1 GB of random bytes, which don't compress.
fill() {
	sql 'CREATE TABLE bulk (id int PRIMARY KEY, payload bytea); ALTER TABLE bulk ALTER payload SET STORAGE PLAIN'
	superuser "$(leader)" "INSERT INTO bulk SELECT id, pg_read_binary_file('/dev/urandom', 0, 1980) FROM generate_series(1, 550000) AS id"
}
intact() { says '^550000$' sql 'SELECT count(*) FROM bulk'; }
tidy() { for host in pg1 pg2 pg3; do on $host 'rm -rf /var/lib/postgresql/*/{before,cancelled}-restore-*'; done; }

# interrupt TEXT PLAYBOOK...: presses Ctrl-C as soon as the playbook prints TEXT.
interrupt() {
	: >~/interrupted
	# Background commands ignore SIGINT unless it is reset.
	PYTHONUNBUFFERED=1 setsid env --default-signal=INT ansible-playbook "${@:2}" >~/interrupted 2>&1 &
	local playbook=$!
	until grep -qF -- "$1" ~/interrupted; do
		kill -0 $playbook 2>/dev/null || { cat ~/interrupted; echo "the playbook ended before: $1" >&2; return 1; }
		sleep 0.1
	done
	sleep 0.3
	kill -INT -- -$playbook
	not wait $playbook
	echo "interrupted at: $1"
}
