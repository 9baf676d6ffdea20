# Installs the small zip with the commands in its README. The full bundle only supplies the addresses.

# Prints each block of commands to ~/steps/NN, and the hosts of its "On ...:" line to ~/steps/NN.on.
read_steps() {
	mkdir ~/steps
	awk -v folder="$HOME/steps" '
		/^```sh$/ { file = sprintf("%s/%02d", folder, ++count); print on >(file ".on"); on = ""; next }
		/^```$/ { file = ""; next }
		file { print >file; next }
		/^On .*:$/ { on = substr($0, 4, length($0) - 4); gsub(",", "", on) }' "$1"
}

follow_readme() {
	local step host small
	cp ~/answers.yaml ~/small.yaml
	lab bundle small configs
	unzip -q ~/small.zip -d ~/small
	small=$(echo ~/small/*)
	echo "= files in the zip: $(find "$small" -type f | wc -l)"
	read_steps "$small/README.md"
	for step in ~/steps/??; do
		case $(cat "$step.on") in
		'') echo "the README doesn't say where to run $step" >&2; return 1 ;;
		'your machine') (cd "$small" && sh -ex "$step") ;;
		'an application server') (cd "$small" && within 90 says '^ f$' env -i PATH="$PATH" sh -e "$step") ;;
		*)
			for host in $(cat "$step.on"); do
				ssh "$(address "$host")" 'cat >step' <"$step"
				on "$host" "cd ~/$host && timeout 600 sh -ex ~/step"
			done
			;;
		esac
	done
	cp -r "$small/secrets" .
	cp secrets/ca.crt ~/ca.crt
	PGPASSWORD=$(cat secrets/application)
	healthy
}

members() { on pg1 'patronictl -c /etc/patroni/config.yml list -f tsv'; }
settled() { [ "$(members | grep -c streaming)" = 2 ] && members | grep -qE '(Sync|Quorum) Standby'; }
healthy() { within 240 settled; within 60 sql 'SELECT 1'; }
leader() { healthy; members | awk '/Leader/ { print $2 }'; }

# Cuts the leader's power while a client writes. That host must come back by itself, with its firewall.
lose_leader() {
	local dead
	dead=$(leader)
	start_writer
	lab power-off "$dead"
	within 120 sql 'SELECT 1'
	stop_writer "power loss"
	lab power-on "$dead"
	[ "$(leader)" != "$dead" ]
	says 'reject' on "$dead" 'nft list table inet pg_ha'
	says '^running$' on "$dead" 'systemctl is-system-running --wait'
}
