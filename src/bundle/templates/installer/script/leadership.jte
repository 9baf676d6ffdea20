@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
!{var synchronous = cluster.plan().synchronous().on();}
other_members() { for member in $members; do [ "$member" = "$host" ] || echo "$member"; done; }

# A planned switchover must not lose any data, so a replica that lags doesn't count.
can_take_over() {
	@if(synchronous)
	echo "$listed" | cut -f2,4 | grep -qxE "$1	(Sync|Quorum) Standby" || return
	@endif
	replica=$(ask_member "$1" '/replica?lag=16MB') && ! echo "$replica" | grep -q '"nofailover": true'
}

# choose_successor [MEMBER]: a damaged member only takes over from a damaged leader, and only if no clean one can.
choose_successor() {
	listed=$(ctl list -f tsv) able='' clean=''
	for member in $(other_members); do
		can_take_over "$member" || continue
		able="$able $member"
		[ -n "$(damage_of "$member")" ] || clean="$clean $member"
	done
	[ -n "$able" ] || fail "nothing was changed, because no ${synchronous ? "synchronous " : ""}replica has caught up and can lead"
	[ -n "$clean" ] || [ -z "$(damage_of "$host")" ] || clean=$able
	[ -n "$clean" ] || fail "nothing was changed, because every replica that could take over has damaged pages: $damage_guide"
	successor=@raw${1:-$(echo "$clean" | cut -d' ' -f2)}@endraw
	case "$clean " in *" $successor "*) return ;; esac
	case "$able " in *" $successor "*) fail "nothing was changed, because $successor has damaged pages. Choose from:$clean" ;; esac
	fail "nothing was changed, because $successor isn't a ${synchronous ? "synchronous " : ""}replica that has caught up and can lead. Choose from:$clean"
}

# A replica has no rows of unlogged tables, so the next leader starts with empty ones ("CREATE TABLE" in PostgreSQL's manual).
filled_unlogged_tables() {
	databases=$(query 'SELECT oid FROM pg_database WHERE datallowconn AND datconnlimit <> -2') || return
	for oid in $databases; do
		database=$(query "SELECT datname FROM pg_database WHERE oid = $oid") || return
		query_here "$database" <<'SQL' || return
SELECT format('SELECT %L FROM ONLY %s LIMIT 1', oid::regclass || ' in ' || current_database(), oid::regclass)
FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u' ORDER BY relname \gexec
SQL
	done
}

refuse_to_empty_tables() {
	way_on="To keep a table's rows, run ALTER TABLE NAME SET LOGGED. To go on without them, add empty-unlogged to this command"
	tables=$(filled_unlogged_tables) || fail "nothing was changed, because the search for unlogged tables failed. $way_on"
	[ -z "$tables" ] ||
		fail "nothing was changed, because a switchover would empty these unlogged tables: $(printf %s "$tables" | paste -sd, -). $way_on"
}

# switch_over [MEMBER] [empty-unlogged]
switch_over() {
	wanted='' keeps_rows=yes
	for word; do
		case $word:$wanted in
		empty-unlogged:*) keeps_rows='' ;;
		*:) wanted=$word ;;
		*) fail "usage: sh install.sh switchover [MEMBER] [empty-unlogged]" ;;
		esac
	done
	[ "$(role 2>/dev/null)" = leader ] || fail "nothing was changed. Run this on the leader, which sh install.sh status names"
	[ "$wanted" != "$host" ] || { echo "$host is the leader already."; return; }
	problems=$(member_problems)
	[ -z "$problems" ] || fail "nothing was changed, because the cluster isn't healthy: $problems"
	choose_successor "$wanted"
	[ -z "$keeps_rows" ] || refuse_to_empty_tables
	# Writes stop during the shutdown's checkpoint, so this one does most of its work beforehand.
	query CHECKPOINT >/dev/null || true
	# patronictl exits with 0 even if Patroni refuses. After "unknown", the switchover is still under way.
	said=$(ctl switchover --force --candidate "$successor" 2>&1) || fail "$said"
	case $said in *unknown*) ;; *'Switchover failed'*) fail "$said" ;; esac
	await patroni ask_member "$successor" /primary
	echo "$successor is the leader."
}

# The list in etcd is a loop old, so this asks the members themselves. In maintenance mode, Patroni clones nothing.
another_member_leads() {
	for member in $(other_members); do
		leading=$(ask_member "$member" /primary) || continue
		case $leading in *'"pause": true'*) ;; *'"state": "running"'*) return 0 ;; esac
	done
	return 1
}

rebuild() {
	runs_here patroni || fail "$host has no database"
	[ "$(role 2>/dev/null)" != leader ] || fail "nothing was deleted, because $host is the leader: first run sh install.sh switchover"
	no_leader="nothing was deleted, because no other member leads, or maintenance mode is on"
	another_member_leads || fail "$no_leader"
	systemctl stop patroni
	# This member can have taken over in the meantime.
	another_member_leads || { systemctl start patroni; fail "$no_leader"; }
	rm -rf ${cluster.dataDir()}
	systemctl start patroni
	echo "$host is being rebuilt. To follow it, run: sh install.sh wait"
}

${""}