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
		'your machine') (cd "$small" && sh -ex "$step"); try_mistakes ;;
		*'own terminal') (cd "$small" && says 'CREATE TABLE' sh -c "timeout 15 sh $step || true"); within 240 settled ;;
		'an application server') (cd "$small" && within 90 says '^ f$' env -i PATH="$PATH" sh -e "$step") ;;
		*)
			for host in $(cat "$step.on"); do
				ssh "$(address "$host")" 'cat >step' <"$step"
				on "$host" "cd ~ && timeout 600 sh -ex ~/step"
			done
			;;
		esac
	done
	cp -r "$small/secrets" .
	cp secrets/ca.crt ~/ca.crt
	PGPASSWORD=$(cat secrets/application)
	healthy
	repeat_installation
}

# turned_down MESSAGE COMMAND: the command must fail on pg1 with that message, and install nothing.
turned_down() { says "$1" on pg1 "cd ~ && if $2 2>&1; then exit 1; fi; ! test -e /etc/patroni"; }

try_mistakes() {
	turned_down usage 'sh install.sh finsh'
	turned_down 'first run' 'sh install.sh finish'
	turned_down "none of the cluster's addresses" "sed s/192.0.2.11/192.0.2.99/ install.sh >other.sh; sh other.sh"
	turned_down 'correct interface' "sed 's/ on eth0/ on ens18/' install.sh >other.sh; sh other.sh"
	turned_down 'MB to start' "echo 'MemTotal: 102400 kB' >ram; sed s,/proc/meminfo,ram, install.sh >other.sh; sh other.sh"
	turned_down 'is missing' 'mkdir alone; cp install.sh alone; sh alone/install.sh'
	turned_down 'contains data' 'mkdir -p /var/lib/postgresql/9/old; touch /var/lib/postgresql/9/old/PG_VERSION; sh install.sh'
	on pg1 'rm -r /var/lib/postgresql/9'
	# The README's command must complete a run that was interrupted among the packages.
	on pg1 'cd ~ && { timeout 300 sh install.sh >first.log 2>&1 & timeout 120 sh -c "until grep -q ^Setting.up first.log; do sleep 0.2; done"; kill $!; }'
	within 200 on pg1 '! pgrep -x "dpkg|apt-get" && ! test -e /var/lib/pg-ha/install/copied'
}

repeat_installation() {
	local host before processes='systemctl show -P MainPID etcd patroni haproxy keepalived pgbouncer'
	for host in pg1 pg2 pg3; do
		before=$(on $host "$processes")
		on $host 'cd ~ && sh install.sh && sh install.sh finish'
		[ "$(on $host "$processes")" = "$before" ]
	done
	says 'differs' on pg1 'cd ~ && echo >>pg1/etc/patroni_env.conf && ! sh install.sh 2>&1'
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
