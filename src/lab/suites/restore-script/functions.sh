. "$suites/readme.sh"
. "$suites/archive.sh"
guide=~/current/RESTORE.md
gap=/var/lib/pg-ha/backup/gap
check_archive='runuser -u postgres -- pg-ha-daily-backup check-archive'

# The suites configs-* try these.
try_mistakes() { :; }
repeat_installation() { :; }

copy_script() { (cd ~/current && grep ^scp RESTORE.md | sh -ex); }
# follow HOST PATTERN [TIME]: runs the guide's command, with this time for its example.
follow() { on "$1" "cd ~ops && $(printed "$guide" "$2" | sed -E "s/(latest|2030.*Z)$/${3:-&}/")"; }

ctl() { on "$1" "set -a; . /etc/patroni_env.conf; patronictl -c $config $2"; }
practise() { says 'last restored commit is from 20' follow "$1" 'restore.sh practice' "${2:-}"; }
discard() { follow "$1" 'restore.sh discard'; }
notices_stray() { follow "$b" 'restore.sh practice'; }
reports() { on "$a" "test -e $gap"; refused 'has a gap' on "$b" "$check_archive"; refused "$1" follow "$b" 'restore.sh practice'; }
back_up() { follow "$(if s3; then find_leader; else echo backup1; fi)" 'start pg-ha-backup'; }
repair_archive() {
	follow "$(if s3; then find_leader; else echo backup1; fi)" close-gap
	on "$a" "$check_archive && rm $gap"
}
is_quiet() { for host in pg1 pg2 pg3; do on $host "! test -e $gap"; done; }

stop_members() { cast; for host in "$b" "$c" "$a"; do follow "$host" 'stop patroni'; done; }
restore_cluster() {
	says 'last restored commit is from' follow "$a" 'restore.sh cluster' "$1"
	for host in "$b" "$c"; do follow "$host" 'restore.sh rejoin'; done
	within 300 whole
}
everywhere() { for host in pg1 pg2 pg3; do within 30 says "^$1\$" superuser $host "$2"; done; }
restore_latest() { restore_cluster latest; }
