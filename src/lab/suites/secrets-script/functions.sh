. "$suites/clones.sh"

# script_on HOST [VERB]: copies the current folder's files to that host, and runs install.sh there.
script_on() { on "$1" "rm -rf /root/$1" && scp -qrp ./*.sh "hosts/$1" "$(address "$1"):" && on "$1" "cd && sh install.sh ${2:-}"; }
script_everywhere() {
	local host job jobs=()
	for host in $members "$repository"; do script_on "$host" "$@" & jobs+=($!); done
	for job in "${jobs[@]}"; do wait "$job"; done
}

# install_release ZIP: installs an earlier release from ~/earlier.
install_release() {
	unzip -q ~/resources/releases/"$1" -d ~/earlier
	cd ~/earlier/*/
	prepare
	cp -r secrets ~/new/*/
	script_everywhere
	script_everywhere finish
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
widen_subnet() { on "$1" "set -- \$(ip -o address show to $(address "$1")); ip address add $(address "$1")/23 dev \$2; ip address del \$4 dev \$2"; }
recover_without() { follow 'Recover lost secrets' "$(address "$1")"; }
replace_dead() {
	scp -q install.sh "$(address "$any"):"
	on "$any" "cd && $(dead_host_command 'member remove' "$1")"
	follow 'Install the certificates' "$(address "$1")"
	within 30 on "$any" "cd && $(dead_host_command 'member add' "$1")"
	! grep -q '^  vip:.*/23' answers.yaml || widen_subnet "$1"
	scp -qrp ./*.sh "hosts/$1" "$(address "$1"):"
	on "$1" "cd && $(dead_host_command STATE=existing "$1")"
}
