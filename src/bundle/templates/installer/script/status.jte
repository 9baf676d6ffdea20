@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.network.Urls
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var synchronous = cluster.plan().synchronous();}
!{var members = cluster.view().members(Role.POSTGRESQL);}
!{var psql = cluster.platform().binDir() + "/psql -p 5432";}
!{boolean commitsWait = dev.pghaadvisor.plan.FailoverLimits.commitsWait(cluster.plan());}
members="${String.join(" ", cluster.names(Role.POSTGRESQL))}"
damage_guide="see 'Damaged pages' in ${cluster.addOns().backedUp() ? "RESTORE.md" : "OPERATIONS.md"}"

# Each function whose name ends in _problems prints a line for each problem, and nothing otherwise.
runs_here() { case " $services " in *" $1 "*) return 0 ;; esac; return 1; }
@if(cluster.keepalived())
@template.entry.keepalived.has_socket()
@else
${""}
@endif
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
	! runs_here keepalived || ! systemctl -q is-active keepalived || has_vrrp_socket ||
		echo "Keepalived on $host has lost its network interface, and can't take the VIP: run systemctl restart keepalived"
	@endif
}

address_of() {
	case $1 in
	@for(var member : members)
	'${member.name()}') echo ${member.address()} ;;
	@endfor
	*) return 1 ;;
	esac
}

# ask_member NAME PATH
ask_member() { at=$(address_of "$1") && ${cluster.view().curlToPatroni()} -fs -m 5 "${cluster.urls().patroni("$at")}$2"; }

# query_here DATABASE: runs the SQL on standard input as the superuser, whatever defaults that database has.
query_here() {
	PGDATABASE=$1 PGOPTIONS='-c search_path=pg_catalog -c role=none -c lock_timeout=30s -c default_transaction_isolation=read\ committed' \
		env -C / runuser -u postgres -- ${psql} -XAtqw -v ON_ERROR_STOP=1
}

# query_member NAME: likewise on any member. The role for pg_rewind can log in from the other members.
query_member() {
	[ "$1" != "$host" ] || { query_here postgres; return; }
	PGPASSWORD=$(sed -n 's/^PATRONI_REWIND_PASSWORD=//p' /etc/patroni_env.conf) timeout 60 ${psql} -XAtqw -v ON_ERROR_STOP=1 \
		-d "host=$(address_of "$1") user=rewind_user dbname=postgres connect_timeout=5${cluster.tls() ? " sslmode=verify-full sslrootcert=" + dev.pghaadvisor.bundle.view.TlsFiles.AUTHORITY : ""}"
}

# A member that doesn't answer has no known damage, and member_problems names it.
damage_of() {
	query_member "$1" 2>/dev/null <<'SQL' || true
@template.cluster.patroni.damage()SQL
}
@if(!cluster.single())

# A member on an earlier timeline can't lead, and its WAL can keep the others waiting (patroni/patroni#3803).
election_problems() {
	echo "$listed" | awk -F '\t' '$4 == "Promoted" { print $2 " has the leader lock, and is being promoted: run this command again"; exit 1 }' || return 0
	echo "no member leads: see 'There is no leader' in OPERATIONS.md"
	echo "$listed" | awk -F '\t' '$4 ~ /Leader/ { exit } $6 ~ /^[0-9]+$/ { timeline[$2] = $6; if ($6 > latest) latest = $6 }
		END {
			if ($4 !~ /Leader/) for (name in timeline) if (timeline[name] < latest)
				print name " is on an earlier timeline, and can block the election. On " name ", run: systemctl stop patroni; sleep ${3 * cluster.plan().patroni().loopWait()}; systemctl start patroni"
		}'
}
@endif

# The list from etcd says who can take over, but is a loop old. The members themselves say what is true now.
member_problems() {
	listed=$(ctl list -f tsv 2>/dev/null) || { echo "etcd doesn't answer: start it on most of its hosts"; return; }
	leader=$(echo "$listed" | awk -F '\t' '$4 == "Leader" { print $2 }')
	if [ -z "$leader" ] || ! leading=$(ask_member "$leader" /primary); then
		${cluster.single() ? "echo \"no member leads: read journalctl -u patroni\"" : "election_problems"}
		return
	fi
	case $leading in *'"pause": true'*) echo "maintenance mode is on, so nothing fails over: end it with patronictl resume" ;; esac
	@if(!cluster.single())
	for member in $members; do
		if echo "$listed" | cut -f2,5 | grep -qxF "$member	starting"; then
			# pg_rewind can ask for WAL that an idle leader hasn't written yet (PostgreSQL, libpq_source.c).
			echo "$member is still starting. If it stays so on an idle cluster, run on $leader: runuser -u postgres -- ${psql} -c CHECKPOINT"
		elif [ "$member" != "$leader" ] && ! streams "$member"; then
			echo "$member doesn't stream from $leader: read journalctl -u patroni there"
		fi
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
@if(commitsWait)

# Roles, databases and subscriptions are the same on every member. A replica's own setting applies after a failover.
commit_problems() {
	{
		for member in $members; do
			case $(echo 'SHOW synchronous_commit' | query_member "$member") in off | local) echo "synchronous_commit doesn't wait on $member" ;; esac
		done
		query_here postgres <<'SQL'
SELECT 'the subscription ' || quote_ident(subname) || ' in ' || datname || ' doesn''t wait for a replica'
FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE lower(subsynccommit) IN ('off', 'local', 'false', 'no', '0');
SELECT concat_ws(' ', 'synchronous_commit is off or local', 'for the role ' || rolname, 'in the database ' || datname)
FROM pg_db_role_setting LEFT JOIN pg_roles r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase,
    unnest(setconfig) AS entry
WHERE entry ~* '^synchronous_commit=(off|local|false|no|0)$'
    -- A default only matters if a session can have it. One can be left from before its login was forbidden.
    AND (coalesce(rolcanlogin AND (rolsuper OR rolconnlimit <> 0), true) AND coalesce(datallowconn, true)
        OR EXISTS (SELECT FROM pg_stat_activity WHERE setdatabase IN (0, datid) AND setrole IN (0, usesysid)
            AND backend_type !~ '^logical replication' AND usesysid IS NOT NULL));
SQL
	} 2>/dev/null | sed "s/$/, so a failover can lose commits: see 'Commits that don't wait' in OPERATIONS.md/"
	@if(synchronous.strict())
	! shared=$(ask_member "$host" /config) || echo "$shared" | grep -Eiq '"synchronous_mode_strict": "?(true|on|yes|1)' ||
		echo "strict mode is off, unlike in the files. Once the replicas stream, run: sh install.sh set '{\"synchronous_mode_strict\": true}'"
	@endif
}
@endif

data_problems() {
	runs_here patroni || return 0
	for member in $members; do
		damage=$(damage_of "$member")
		[ -z "$damage" ] || echo "$member has $damage: $damage_guide"
		case $member:$damage in "$host":*'checksum failures in'*) runuser -u postgres -- touch ${cluster.dataDir()}/pg_stat_tmp/pg_ha_failed || true ;; esac
	done
	@if(commitsWait)
	commit_problems
	@endif
}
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
	problems=$(cluster_problems; data_problems${cluster.addOns().backedUp() ? "; backup_problems" : ""})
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