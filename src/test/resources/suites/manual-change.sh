# Changes the small zip's cluster with the commands that the change page prints. ~/current is the installed folder.

# preview NAME PYTHON: edits the current answers, unpacks the change into ~/NAME, and saves its commands as ~/NAME.sh.
preview() {
	cp ~/current/answers.yaml ~/running.yaml
	edit_answers ~/running.yaml "$2" >~/"$1".yaml
	lab change "$1"
	unzip -q ~/"$1".zip -d ~/"$1"
	sed -n "/^Run these commands/,/^Changed lines/{s,OLD_DIR,$(readlink ~/current),;s/^    //p}" ~/"$1"/*/CHANGE.txt >~/"$1".sh
	cat ~/"$1".sh
}
setting() { preview "$1" "inventory.setdefault('postgresqlSettings', {})['$1'] = '$2'"; }

# paste_commands NAME: runs them in a terminal.
paste_commands() { (cd ~/"$1"/*/ && script -qefc "bash ~/$1.sh" /dev/null); }
apply() { paste_commands "$1" </dev/null; ln -sfn ~/"$1"/*/ ~/current; }

everywhere() { for host in $(databases); do on "$host" "$1"; done; }
starts() { everywhere 'pgrep -ox postgres'; }
shown_all() { for host in $(databases); do [ "$(superuser "$host" "SHOW $1")" = "$2" ] || return; done; }

refuse_values() {
	local before files='find /etc -type f -exec cksum {} + | sort | cksum'
	before=$(everywhere "$files")
	setting timezone Europe/Berlim
	refused 'invalid value for parameter "TimeZone"' paste_commands timezone </dev/null
	setting lc_monetary de_DE.UTF-8
	refused 'invalid value for parameter "lc_monetary"' paste_commands lc_monetary </dev/null
	[ "$(everywhere "$files")" = "$before" ]
}

reload() {
	local before prefix="%m '\$HOME' \`id\`; "
	before=$(starts)
	prefix="$prefix%p" preview reload "inventory['postgresqlSettings'] = {'work_mem': '9MB', 'log_line_prefix': os.environ['prefix']}"
	start_writer
	apply reload
	stop_writer "a reload"
	within 30 shown_all work_mem 9MB
	within 30 shown_all log_line_prefix "$prefix%p"
	[ "$(starts)" = "$before" ]
}

restart() {
	setting max_connections 520
	start_writer
	apply max_connections
	stop_writer "a restart"
	shown_all max_connections 520
	healthy
}

add_host() {
	lab add pg4 192.0.2.14
	prepare_host pg4
	for step in ~/steps/??; do [ "$(cat "$step.on")" != 'every host' ] || run_step "$step" pg4; done
	preview four "inventory['hosts'].append({'name': 'pg4', 'address': '192.0.2.14', 'roles': ['postgresql'], 'sshUser': 'ops', 'sshPort': 2222})"
	start_writer
	apply four
	stop_writer "a new host"
	touch ~/added
	healthy
	shown_all work_mem 9MB
}
