# Installs the small zip with the commands in its README and OPERATIONS.md. The full bundle only supplies the addresses.
# The hosts only accept the user ops, on port 2222.
. "$suites/manual-change.sh"
config=/etc/patroni/config.yml

address() { case $1 in pg?) echo "192.0.2.1${1#pg}" ;; *) sed -n "/^    $1:/{n;s/.* //p}" ~/new/*/inventory.yml ;; esac; }
on() { ssh -n -o ConnectTimeout=5 -p 2222 -l ops "$(address "$1")" sudo bash -c "$(printf %q "cd /; $2")"; }
databases() { echo pg1 pg2 pg3; [ ! -e ~/added ] || echo pg4; }

move_ssh() {
	ssh -n "$(address "$1")" 'printf "Port 2222\nPermitRootLogin no\n" >/etc/ssh/sshd_config.d/lab.conf
		echo "Defaults !fqdn" >/etc/sudoers.d/lab; systemctl restart ssh'
	within 30 on "$1" true
}
prepare_host() { move_ssh "$1"; }

# edit_answers FILE PYTHON: prints the file after that code has changed its answers or inventory.
edit_answers() {
	python3 - "$@" <<'END'
import os, sys, yaml
request = yaml.load(open(sys.argv[1]), yaml.BaseLoader)
exec(sys.argv[2], {"os": os, **request})
print(yaml.dump(request, sort_keys=False))
END
}

# Prints each block of commands to ~/steps/NN, and the hosts of its "On ...:" line to ~/steps/NN.on.
read_steps() {
	mkdir ~/steps
	awk -v folder="$HOME/steps" '
		/^```sh$/ { file = sprintf("%s/%02d", folder, ++count); print on >(file ".on"); on = ""; next }
		/^```$/ { file = ""; next }
		file { print >file; next }
		/^On .*:$/ { on = substr($0, 4, length($0) - 4); gsub(",", "", on) }' "$@"
}

run_step() { on "$2" "cd ~ops && timeout 600 sh -exc $(printf %q "$(cat "$1")")"; }

# at_once COMMAND HOST...
at_once() {
	local host job jobs=()
	for host in "${@:2}"; do $1 "$host" & jobs+=($!); done
	for job in "${jobs[@]}"; do wait "$job"; done
}

# follow_readme [PYTHON]
follow_readme() {
	local step small hosts
	hosts=$(ls hosts)
	at_once prepare_host $hosts
	edit_answers answers.yaml "${1:-}
for host in inventory['hosts']: host.update(sshUser='ops', sshPort=2222)
if 'backupHostName' in inventory: inventory.update(backupHostSshUser='ops', backupHostSshPort=2222)" >~/small.yaml
	lab bundle small configs
	unzip -q ~/small.zip -d ~/small
	small=$(echo ~/small/*)
	ln -s "$small" ~/current
	echo "= files in the zip: $(find "$small" -type f | wc -l)"
	! grep -q s3-key "$small/README.md" || (cd "$small" && s3_keys)
	read_steps "$small/README.md" "$small/OPERATIONS.md"
	for step in ~/steps/??; do
		case $(cat "$step.on") in
		'') echo "the README doesn't say where to run $step" >&2; return 1 ;;
		'your machine') (cd "$small" && sh -ex "$step"); try_mistakes ;;
		*'own terminal') (cd "$small" && says 'CREATE TABLE' sh -c "timeout 15 sh $step || true"); within 240 settled ;;
		'an application server') (cd "$small" && within 90 says '^ f$' env -i PATH="$PATH" sh -e "$step") ;;
		'the leader') run_step "$step" "$(leader)" ;;
		'every host') at_once "run_step $step" $hosts ;;
		*) at_once "run_step $step" $(cat "$step.on") ;;
		esac
	done
	cp -r "$small/secrets" .
	cp secrets/ca.crt ~/ca.crt
	PGPASSWORD=$(cat secrets/application)
	healthy
	repeat_installation
}

# turned_down MESSAGE COMMAND: the command must fail on pg1 with that message, and install nothing.
turned_down() { says "$1" on pg1 "cd ~ops && if $2 2>&1; then exit 1; fi; ! test -e /etc/patroni"; }

try_mistakes() {
	turned_down usage 'sh install.sh finsh'
	turned_down 'first run' 'sh install.sh finish'
	turned_down "none of the cluster's addresses" "sed s/192.0.2.11/192.0.2.99/ install.sh >other.sh; sh other.sh"
	turned_down 'prefix length for the VIP' "sed 's,/24 on ,/25 on ,' install.sh >other.sh; sh other.sh"
	turned_down 'MB to start' "echo 'MemTotal: 102400 kB' >ram; sed s,/proc/meminfo,ram, install.sh >other.sh; sh other.sh"
	turned_down 'is missing' 'mkdir alone; cp install.sh alone; sh alone/install.sh'
	turned_down 'contains data' 'mkdir -p /var/lib/postgresql/9/old; touch /var/lib/postgresql/9/old/PG_VERSION; sh install.sh'
	on pg1 'rm -r /var/lib/postgresql/9'
	# The README's command must complete a run that was interrupted among the packages.
	on pg1 'cd ~ops && { timeout 300 sh install.sh >first.log 2>&1 & timeout 120 sh -c "until grep -q ^Setting.up first.log; do sleep 0.2; done"; kill $!; }'
	within 200 on pg1 '! pgrep -x "dpkg|apt-get" && ! test -e /var/lib/pg-ha/install/copied'
}

repeat_installation() {
	local host before processes='systemctl show -P MainPID etcd patroni haproxy keepalived pgbouncer'
	for host in pg1 pg2 pg3; do
		before=$(on $host "$processes")
		on $host 'cd ~ops && sh install.sh && sh install.sh finish'
		[ "$(on $host "$processes")" = "$before" ]
	done
	says 'differs' on pg1 'cd ~ops && echo >>pg1/etc/patroni_env.conf && ! sh install.sh 2>&1'
	# That file belongs to root, and would stop the next copy.
	on pg1 'rm ~ops/pg1/etc/patroni_env.conf'
}

members() { on pg1 "patronictl -c $config list -f tsv"; }
# Debian 12 has Patroni 3.0.2, which lists a streaming replica as running.
streaming_row() { if grep -qw debian-12 ~/new/*/answers.yaml; then echo '(Replica|Standby)\srunning'; else echo streaming; fi; }
settled() { [ "$(members | grep -cE "$(streaming_row)")" = $(($(databases | wc -w) - 1)) ] && members | grep -qE '(Sync|Quorum) Standby'; }
healthy() { within 240 settled; within 60 sql 'SELECT 1'; }
leader() { healthy; members | awk '/Leader/ { print $2 }'; }

firewall_rules() { on "$1" 'nft list table inet pg_ha'; }
has_firewall() { says 'reject' firewall_rules "$1"; }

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
	has_firewall "$dead"
	says '^running$' on "$dead" 'systemctl is-system-running --wait'
}
