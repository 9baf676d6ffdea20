. "$suites/clones.sh"

# script_on HOST [VERB]: copies the current folder's files to that host, and runs install.sh there.
script_on() { on "$1" "rm -rf /root/$1" && scp -qrp ./*.sh "hosts/$1" "$(address "$1"):" && on "$1" "cd && sh install.sh ${2:-}"; }
script_everywhere() {
	local host job jobs=()
	for host in $members "$repository"; do script_on "$host" "$@" & jobs+=($!); done
	for job in "${jobs[@]}"; do wait "$job"; done
}

# regenerate NAME: runs bundle in that folder, and saves the commands that it prints.
regenerate() {
	lab update "$1"
	says '^exit 0' cat ~/preview
	sed -n '/^Run these commands/,/^Changed lines/s/^    //p' ~/preview | grep . >~/block
}
change() { regenerate "$1"; script -qefc 'bash ~/block' /dev/null </dev/null; }

copy_files() { script_on "$1" files; }
check_folder() { script_everywhere check 2>&1 | tee ~/said; not grep differs ~/said; }
take_step() { sh prepare.sh "--$1-ca"; follow 'Install the certificates'; }
practise() { superuser "$(leader)" 'SELECT pg_switch_wal()'; on "$1" "cd && sh restore.sh practice $2"; }
install_repository() { script_everywhere files; script_everywhere finish; on "$repository" "$(printed SECRETS.md 'start pg-ha-backup')"; }
