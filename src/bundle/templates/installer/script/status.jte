@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.network.Urls
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var synchronous = cluster.plan().synchronous();}
!{var members = cluster.view().members(Role.POSTGRESQL);}
# Each function whose name ends in _problems prints a line for each problem, and nothing otherwise.
runs_here() { case " $services " in *" $1 "*) return 0 ;; esac; return 1; }

host_problems() {
	for unit in $services; do
		systemctl -q is-active "$unit" || echo "$unit isn't running on $host: read journalctl -u $unit"
	done
	@if(cluster.addOns().pooled())
	! runs_here patroni || systemctl -q is-active pgbouncer || echo "pgbouncer isn't running on $host: read journalctl -u pgbouncer"
	@endif
	@if(!cluster.platform().enterpriseLinux())
	nft list table inet pg_ha >/dev/null 2>&1 || echo "the cluster's ports on $host are open: run nft -f /etc/pg-ha/firewall.nft"
	@endif
	@if(!cluster.existingEtcd())
	! runs_here etcd || ask_etcd endpoint health --cluster >/dev/null 2>&1 ||
		echo "an etcd member doesn't answer: run sh install.sh etcdctl endpoint health --cluster"
	@endif
	@if(!cluster.direct())
	! runs_here haproxy || curl --noproxy '*' -fs -m 3 '${cluster.urls().haproxy(Urls.LOOPBACK)}/;csv' | grep -q '^postgresql_write,BACKEND,.*,UP,' ||
		echo "HAProxy on $host reaches no leader: read journalctl -u haproxy"
	@endif
	@if(cluster.keepalived())
	! runs_here keepalived || vip_is_up || true
	@endif
}

# ask_member NAME PATH
ask_member() {
	case $1 in
	@for(var member : members)
	'${member.name()}') url=${cluster.urls().patroni(member.address())} ;;
	@endfor
	*) return 1 ;;
	esac
	${cluster.view().curlToPatroni()} -fs -m 5 "$url$2"
}

# The list from etcd says who can take over, but is a loop old. The members themselves say what is true now.
member_problems() {
	listed=$(ctl list -f tsv 2>/dev/null) || { echo "etcd doesn't answer: start it on most of its hosts"; return; }
	leader=$(echo "$listed" | awk -F '\t' '$4 == "Leader" { print $2 }')
	if [ -z "$leader" ] || ! leading=$(ask_member "$leader" /primary); then
		echo "no member leads: ${cluster.single() ? "read journalctl -u patroni" : "see 'There is no leader' in OPERATIONS.md"}"
		return
	fi
	case $leading in *'"pause": true'*) echo "maintenance mode is on, so nothing fails over: end it with patronictl resume" ;; esac
	@if(!cluster.single())
	for member in ${String.join(" ", cluster.names(Role.POSTGRESQL))}; do
		[ "$member" = "$leader" ] || streams "$member" || echo "$member doesn't stream from $leader: read journalctl -u patroni there"
	done
	@endif
	@if(synchronous.on())
	[ "$(echo "$listed" | cut -f4 | grep -cE '^(Sync|Quorum) Standby')" -ge ${synchronous.nodeCount()} ] ||
		echo "too few replicas confirm commits${synchronous.strict() ? ": see 'Commits hang' in OPERATIONS.md" : ", so a failover could lose some"}"
	@endif
}
@if(!cluster.single())

streams() {
	echo "$listed" | cut -f2,5 | grep -qxE "$1	(streaming|running)" && ask_member "$1" /health >/dev/null &&
		echo "$leading" | grep -q "\"application_name\": \"$1\"[^}]*\"state\": \"streaming\""
}
@endif

cluster_problems() {
	host_problems
	! runs_here patroni || member_problems
}

is_ready() { ! cluster_problems | grep .; }
@if(cluster.addOns().backedUp())

backup_problems() {
	[ -x ${Backups.DAILY} ] || return 0
	systemctl -q is-active pg-ha-backup.timer || echo "pg-ha-backup.timer is off on $host: run sh install.sh finish"
	! systemctl -q is-failed pg-ha-backup.service || echo "pg-ha-backup.service has failed on $host: read journalctl -u pg-ha-backup"
	[ "$(query "SELECT NOT pg_is_in_recovery() AND last_failed_time > coalesce(last_archived_time, '-infinity') FROM pg_stat_archiver" 2>/dev/null)" != t ] ||
		echo "$host can't archive WAL: read journalctl -u patroni"
	env -C / runuser -u postgres -- ${Backups.DAILY} check-archive 2>&1 || true
}
@endif

status() {
	! runs_here patroni || ctl list 2>/dev/null || true
	problems=$(cluster_problems${cluster.addOns().backedUp() ? "; backup_problems" : ""})
	if [ -n "$problems" ]; then
		echo "$problems" | sed 's/^/! /'
		fail "${cluster.name()} isn't healthy"
	elif runs_here patroni; then
		echo "${cluster.name()} is healthy."
	else
		echo "$host is healthy. To check the members, run this command on a database host."
	fi
}

${""}