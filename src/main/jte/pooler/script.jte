@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.bundle.Member
@import dev.pghaadvisor.component.addon.Pooler
@import dev.pghaadvisor.component.addon.Pools
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Role
@param HostView host
@param Pools pools
!{boolean holds = host.plan().shape().holdsClients();}
#!/bin/sh
# Manages PgBouncer on this host. Run as root:
#   pg-ha-pooler console [OPTION...]    opens the admin console with psql, for example with -c 'SHOW POOLS'
#   pg-ha-pooler answers ADDRESS        succeeds if the PgBouncer at that address responds
#   pg-ha-pooler setup                  on the leader: creates or repairs the role and the function for auth_query
#   pg-ha-pooler check                  succeeds if PgBouncer's role can run auth_query on this host
#   pg-ha-pooler watch                  runs as pg-ha-pooler.service
set -eu
export PATH=/usr/local/sbin:/usr/sbin:/usr/bin
cd /
@if(holds)
switchover=/run/pg-ha-switchover
@endif

sql() {
	if [ "$(id -un)" = postgres ]; then psql -X "$@"; else setpriv --reuid=postgres --regid=postgres --init-groups --reset-env psql -X "$@"; fi
}

# Sends a GSSENCRequest, which PgBouncer declines with one byte and doesn't log. A simple port check wouldn't detect a
# frozen process.
answers() {
	# shellcheck disable=SC2016 # bash expands it
	timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/${Ports.PGBOUNCER}" && printf "\0\0\0\10\4\322\26\60" >&3 && read -rn1 <&3' "$1" 2>/dev/null
}

# The SQL function excludes superusers, replication roles and roles with expired passwords (CVE-2025-2291).
setup() {
	for database; do
		sql -Atq -v ON_ERROR_STOP=1 -d postgres -v database="$database" <<'SQL'
SELECT pg_is_in_recovery() OR NOT EXISTS (SELECT FROM pg_database WHERE datname = :'database') AS skip \gset
\if :skip \q \endif
\connect :"database"
SET search_path = pg_catalog;
-- Restoring a dump can change the owner or the privileges.
SELECT EXISTS (
  SELECT FROM pg_proc JOIN pg_namespace n ON n.oid = pronamespace, pg_roles r
  WHERE nspname = 'pooler_auth' AND proname = 'verifier' AND proowner = 'postgres'::regrole AND nspowner = proowner
  AND rolname = '${Pooler.AUTH_USER}' AND rolcanlogin AND has_database_privilege(r.oid, current_database(), 'CONNECT')
  AND has_schema_privilege(r.oid, n.oid, 'USAGE') AND has_function_privilege(r.oid, pg_proc.oid, 'EXECUTE')
  AND NOT has_function_privilege('public', pg_proc.oid, 'EXECUTE')
) AS done \gset
\if :done \q \endif
BEGIN;
SELECT 'CREATE ROLE "${Pooler.AUTH_USER}" LOGIN' WHERE to_regrole('"${Pooler.AUTH_USER}"') IS NULL \gexec
ALTER ROLE "${Pooler.AUTH_USER}" LOGIN;
SET LOCAL client_min_messages = warning;
CREATE SCHEMA IF NOT EXISTS pooler_auth;
ALTER SCHEMA pooler_auth OWNER TO postgres;
DROP FUNCTION IF EXISTS pooler_auth.verifier(text);
CREATE FUNCTION pooler_auth.verifier(text) RETURNS TABLE (rolname name, rolpassword text)
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
  SELECT rolname, rolpassword FROM pg_authid
  WHERE rolname = $1 AND rolcanlogin AND NOT rolsuper AND NOT rolreplication AND coalesce(rolvaliduntil > now(), true)
$$;
REVOKE ALL ON FUNCTION pooler_auth.verifier FROM PUBLIC;
GRANT CONNECT ON DATABASE :"database" TO "${Pooler.AUTH_USER}";
GRANT USAGE ON SCHEMA pooler_auth TO "${Pooler.AUTH_USER}";
GRANT EXECUTE ON FUNCTION pooler_auth.verifier TO "${Pooler.AUTH_USER}";
COMMIT;
\echo created pooler_auth.verifier in :database
SQL
	done
}

check() {
	for database; do
		sql -Atq -U ${Pooler.AUTH_USER} -d "$database" -c "SELECT count(*) FROM pooler_auth.verifier('')" >/dev/null
	done
}

# systemd restarts PgBouncer immediately.
restart() {
	echo "restarting PgBouncer: $1"
	@if(holds)
	rm -f $switchover/relay
	@endif
	systemctl kill --signal=KILL pgbouncer.service || true
}

@if(!host.single())
# Patroni doesn't know about the pooler, so it would keep a leader that applications can't reach.
# switch_over NAME ADDRESS: fails if that member can't take over, or if the cluster is in maintenance mode.
switch_over() {
	state=$(${host.curlToPatroni()} -fs -m 2 "${host.urls().patroni("$2")}/${host.plan().synchronous().quorum() ? "quorum" : host.plan().synchronous().on() ? "sync" : "replica"}?lag=16MB") || return 1
	case $state in *'"pause": true'*) return 1 ;; esac
	answers "$2" || return 1
	echo "PgBouncer is still down: switching over to $1"
	hactl switchover ${host.cluster()} --leader ${host.name()} --candidate "$1" --force
}

@endif
@if(pools.askedByDrivers())
# Keeps the port closed while PostgreSQL is down or stopping. Otherwise drivers would wait on PgBouncer instead of
# trying the next host.
closed=
follow_postgresql() {
	pidfile=${host.postgresDataDir()}/postmaster.pid
	if grep -qs '^ready' $pidfile && [ -d "/proc/$(head -n 1 $pidfile)" ]; then
		[ -z "$closed" ] || systemctl start pgbouncer.service || true
		closed=
		return 0
	fi
	if systemctl is-active --quiet pgbouncer.service; then
		echo "stopping PgBouncer until PostgreSQL accepts connections"
		systemctl stop --no-block pgbouncer.service
		systemctl kill --signal=KILL pgbouncer.service || true
	fi
	closed=yes
	return 1
}

@endif
@if(holds)
# Succeeds while pg-ha-switchover is in control of PgBouncer. Cleans up if that command has died or hangs.
switching() {
	read -r pid deadline 2>/dev/null <$switchover/paused || return 1
	[ -d "/proc/$pid" ] && [ "$(date +%s)" -le "$deadline" ] && return 0
	rm $switchover/paused 2>/dev/null || return 1
	nft delete table inet pg_ha_switchover 2>/dev/null || true
	restart "a switchover didn't finish"
	return 1
}

# Waits a second. A relay ends as soon as this host is being promoted, or it would send its clients in a circle.
nap() {
	[ -e $switchover/relay ] || { sleep 1 && return; }
	for _ in 1 2 3 4 5; do
		sleep 0.2
		[ -e ${host.postgresDataDir()}/standby.signal ] || [ -e $switchover/paused ] || [ ! -e $switchover/relay ] ||
			restart "this host is no longer a replica, so it can't relay"
	done
}

# HAProxy leaves the pooled sessions of such a member open. This applies HAProxy's rule for the other ports.
deposed() {
	for _ in $(seq ${host.plan().haproxy().fall()}); do
		[ "$(${host.curlToPatroni()} -s -m 1 -X OPTIONS -o /dev/null -w '%{http_code}' ${host.urls().patroni(host.address())}/primary)" = 503 ] || return 1
		sleep ${host.decimal(host.plan().haproxy().fastInterMs() / 1000.0)}
	done
}

@endif
watch() {
	role=
	silent=0
	while ${holds ? "nap" : "sleep 1"}; do
		@if(holds)
		switching && continue
		[ ! -e $switchover/relay ] || role=replica
		if [ "$role" = leader ] && deposed && ! switching && [ ! -e $switchover/relay ]; then
			restart "Patroni no longer reports this host as the leader, so its clients must reconnect"
			role=replica
		fi
		@endif
		@if(pools.askedByDrivers())
		follow_postgresql || continue
		@endif
		if [ -e ${host.postgresDataDir()}/standby.signal ]; then
			[ "$role" != leader ] || restart "this host is no longer the leader, so its clients must reconnect"
			role=replica
		elif [ "$role" != leader ] && [ "$(sql -Atc 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; then
			@if(pools.askedByDrivers())
			# PgBouncer caches in_hot_standby from its first server connection, and libpq uses that value to choose a host.
			[ -z "$role" ] || restart "this host is now the leader"
			@endif
			role=leader
		fi
		if answers 127.0.0.1; then silent=0; else silent=$((silent + 1)); fi
		[ "$silent" -ne 3 ] || restart "it isn't responding"
		if [ "$silent" -ge 6 ]; then
			[ "$role" != leader ] ||@for(Member member : host.others(Role.POSTGRESQL)) switch_over ${member.name()} ${member.address()} ||@endfor echo "no member can take over"
			silent=0
		fi
	done
}

case @raw${1:-}@endraw in
console) shift && sql -p ${Ports.PGBOUNCER} -U pgbouncer -d pgbouncer "$@" ;;
answers) answers "$2" ;;
setup) setup ${String.join(" ", pools.authDatabases())} ;;
check) check ${String.join(" ", pools.authDatabases())} ;;
watch) watch ;;
*) sed -n '2,7s/^# //p' /usr/local/sbin/pg-ha-pooler >&2 && exit 2 ;;
esac
