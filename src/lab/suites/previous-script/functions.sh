. "$suites/secrets-script/functions.sh"
. "$suites/previous.sh"

install_files() {
	cd ~/earlier/*/
	change earlier
	grep ^scp RESTORE.md | sh -ex
}

restore() {
	local first
	# After a refusal, the cluster is still stopped.
	first=$(leader || cat ~/led)
	echo "$first" >~/led
	for host in $(others "$first") "$first"; do on "$host" 'systemctl stop patroni'; done
	on "$first" "cd && sh restore.sh cluster $1" || return
	for host in $(others "$first"); do on "$host" 'cd && sh restore.sh rejoin'; done
}
restore_from() { restore "latest $1"; }
on_guide() { on "$(leader)" "cd && $1"; }

guide=$(echo ~/earlier/*/RESTORE.md)
daily_backup() { on "$repository" 'systemctl start pg-ha-backup.service'; }
reported() {
	on "$repository" 'systemctl is-failed pg-ha-backup.service'
	says "$1" on "$repository" 'journalctl -u pg-ha-backup -n 8'
}
is_quiet() { not on "$repository" 'systemctl is-failed pg-ha-backup.service'; }
named() {
	local host
	for host in $members; do
		on "$host" 'systemctl is-active pg-ha-backup.timer && systemctl reset-failed pg-ha-backup.service'
		if [[ " $* " = *" $host "* ]]; then
			not on "$host" 'systemctl start pg-ha-backup.service'
			says "$host has (damaged pages|checksum failures)" on "$host" 'journalctl -u pg-ha-backup -n 5'
		else
			on "$host" 'systemctl start pg-ha-backup.service'
		fi
	done
}
