. "$suites/clones.sh"
. "$suites/previous.sh"

install_files() { lab update; says '^exit 0' cat ~/preview; deploy; play verify.yml; }
practise() { play rehearse.yml -e copy_on="$1" -e to="$2" -e keep=yes; }
restore() { play restore.yml -e to="$1" -e really=yes; }
restore_from() { play restore.yml -e to=latest ${1:+-e from_backup="$1"} -e really=yes; }
on_guide() { eval "$1" 2>&1; }

guide=TROUBLESHOOTING.md
status() { play status.yml; }
# The timer's command only takes one backup a day.
daily_backup() { on "$repository" 'systemd-run --wait --collect --unit=pg-ha-backup-now pg-ha-backup diff'; }
check_backups() { on "$repository" 'systemctl start pg-ha-backup-check'; }
reported() {
	refused "$1" on "$repository" 'pg-ha-backup check'
	refused '! Last backup .*Run pg-ha-backup status' status
	not check_backups
	within 90 has "ALERTS{alertname='ServiceFailed', alertstate='firing', name='pg-ha-backup-check.service'}"
}
is_quiet() { check_backups; says 'Last backup +[0-9]+ [a-z]+ ago$' eval 'status || :'; }
named() {
	local host alert
	status >~/status || :
	[ "$(sed -n 's/.*! Pages  *\([^ ]*\) has .*/\1/p' ~/status | sort | xargs)" = "$(printf '%s\n' "$@" | sort | xargs)" ] || not cat ~/status
	[ $# != 0 ] || says 'main is healthy' cat ~/status
	for host in $members; do on "$host" 'systemctl start pg-ha-backup-check' || :; done
	for host in $members; do
		alert="ALERTS{alertname='ServiceFailed', alertstate='firing', name='pg-ha-backup-check.service', host='$host'}"
		if [[ " $* " = *" $host "* ]]; then within 90 has "$alert"; else within 90 has "absent($alert)"; fi
	done
}
