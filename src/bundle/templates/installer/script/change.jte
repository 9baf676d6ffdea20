@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean el = cluster.platform().enterpriseLinux();}
# Earlier releases lacked these files on some hosts, so a change can add them.
is_added() {
	case $1 in ${String.join(" | ", dev.pghaadvisor.bundle.ChangeCommands.addable(cluster.addOns().backedUp()))}) return 0 ;; esac
	return 1
}
add() { [ "$4" != "$file" ] || [ -e "$4" ] || { install -D -o "$1" -g "$2" -m "$3" "$folder$4" "$4.new" && mv "$4.new" "$4"; }; }

check_change() {
	for file; do
		@if(el)
		[ "$file" != firewalld ] || continue
		@endif
		[ -f "$file" ] || is_added "$file" || fail "$file isn't installed on this host, so nothing was changed"
		require - - - "$file"
		check_file "$file"
		@if(cluster.keepalived())
		!{int prefix = cluster.plan().inventory().vip().prefix();}
		# With the wrong prefix length, the host would use the VIP as its source address.
		[ "$file" != /etc/keepalived/keepalived.conf ] || echo ", $addresses" | grep -qF ", $address/${prefix} " ||
			complain "this host has $addresses, not $address/${prefix}: change its network first, or enter the correct prefix length for the VIP and regenerate the files"
		@endif
	done
	refuse_if_any
}

# Our drop-ins show which roles this host has. An interrupted installation has only some of them, but runs nothing.
refuse_other_layout() {
	installed='' wanted='' running=''
	for service in etcd patroni haproxy keepalived; do
		case " $services " in *" $service "*) wanted="$wanted $service" ;; esac
		[ -e /etc/systemd/system/$service.service.d/pg-ha.conf ] || continue
		installed="$installed $service"
		if [ -e $state/copied ] || systemctl -q is-active $service 2>/dev/null; then running=yes; fi
	done
	[ -z "$running" ] || [ "$installed" = "$wanted" ] ||
		fail "nothing was changed, because this host runs$installed, but these files are for another layout, in which it runs: $services. Generate the files from the answers.yaml that you installed last"
}

# A change only replaces some files, so it relies on the host having all others.
check_design() {
	replaced=" $* " missing=
	each_file check_installed
	[ -z "$missing" ] ||
		fail "nothing was changed, because this host lacks files of this design:$missing. Generate the change from the answers.yaml that you installed last. If you did, install those files by hand first"
}

check_installed() {
	if [ ! -e "$4" ]; then
		case $replaced in *" $4 "*) ! is_added "$4" || return 0 ;; esac
		missing="$missing $4"
	elif [ -e "$folder$4" ] && ! cmp -s "$folder$4" "$4"; then
		case $replaced in
		*" $4 "*) ;;
		*) note "$4 differs from $folder$4, but this change doesn't replace it. Unless you edited it, an earlier change is incomplete" ;;
		esac
	fi
}

# This comes before any new shared setting.
exempt_superuser() {
	[ "$(role 2>/dev/null)" = leader ] || return 0
	env -C / runuser -u postgres -- ${cluster.platform().binDir()}/psql -p 5432 -Xqw -v ON_ERROR_STOP=1 -o /dev/null <<'SQL'
@template.cluster.patroni.superuser(host = cluster.view())SQL
}

apply() {
	case " $* " in *" /etc/patroni/"*) exempt_superuser ;; esac
	# The copy keeps the file's owner, mode and SELinux label. A script that is half written would report success.
	for file; do
		@if(el)
		[ "$file" != firewalld ] || continue
		@endif
		each_file add
		target=$(readlink -f "$file")
		cp -a "$target" "$target.new"
		cat "$folder$file" >"$target.new"
		mv "$target.new" "$target"
	done
	# A reload must already use its unit's new commands.
	case " $* " in *" /etc/systemd/"*) systemctl daemon-reload ;; esac
	for file; do
		case $file in
		@if(el)
		firewalld) open_ports ;;
		@else
		*.nft) nft -f "$file" ;;
		@endif
		/etc/patroni/*.yml | /etc/haproxy/* | /etc/keepalived/*.conf | /etc/pgbouncer/*) systemctl reload "$(echo "$file" | cut -d/ -f3)" ;;
		*/pgbackrest.conf) systemctl try-restart pgbackrest ;;
		@if(cluster.addOns().backedUp())
		*/pg-ha-backup.timer) systemctl enable -q --now pg-ha-backup.timer ;;
		@endif
		/etc/sysctl.d/*) systemctl restart systemd-sysctl ;;
		esac
	done
}

needs_no_restart() {
	member=$(${cluster.view().curlToPatroni()} -fsS -m 5 "${cluster.urls().patroni("$address")}/patroni") && ! echo "$member" | grep -o '"pending_restart": true'
}

others_stream() {
	streaming=$(query "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'") || return
	for other; do
		[ "$other" = "$host" ] || echo "$streaming" | grep -qxF "$other" || { echo "$other doesn't stream"; return 1; }
	done
}

restart() {
	asked=$*
	[ "$1" = leader ] || set -- replica
	await patroni role
	[ "$said" = "$1" ] || return 0
	! needs_no_restart >/dev/null || return 0
	shift
	await patroni others_stream "$@"
	# patronictl exits with 0 even if the restart fails.
	ctl restart --force --pending ${cluster.name()} "$host"
	await patroni role
	# Patroni doesn't start a replica with lower limits than its leader has.
	[ "$asked" = "replica early" ] || await patroni needs_no_restart
}
