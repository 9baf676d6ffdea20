@import dev.pghaadvisor.bundle.view.HostView
@import dev.pghaadvisor.bundle.view.TlsFiles
@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.component.addons.Reporting
@import dev.pghaadvisor.plan.shape.Role
@param HostView host
#!/bin/sh
# Collects metrics that the exporters don't provide, or whose names vary between versions. Run as root:
#   pg-ha-metrics          prints them
#   pg-ha-metrics write    writes the metrics for the node exporter. Called by pg-ha-metrics.timer
@if(host.postgresql())
#   pg-ha-metrics setup    on the leader: creates the role for the PostgreSQL exporter
@endif
set -u
@template.system.host.locale()
export PATH=/usr/local/sbin:/usr/sbin:/usr/bin
cd /

@if(host.postgresql())
# Runs the statements from standard input. Unlike runuser, setpriv doesn't log a session. /usr/bin/psql would
# first start Perl.
sql() {
	set -- timeout 10
	[ "$(id -un)" = postgres ] || set -- "$@" setpriv --reuid=postgres --regid=postgres --init-groups --reset-env
	"$@" ${host.platform().binDir()}/psql -p 5432 -XAtq -v ON_ERROR_STOP=1 -F ' ' -d postgres
}

@endif
# Reading certificates costs more than everything else here, so the result counts until a file changes.
expiries() {
	known=/run/pg-ha-metrics.expiries
	state=$(stat --printf '%i %z ' "$@" 2>/dev/null)
	if ! grep -qsxF "files $state" $known; then
		{
			echo "files $state"
			for file; do
				end=$(openssl x509 -in "$file" -noout -enddate 2>/dev/null) || continue
				echo "pg_ha_certificate_expiry_timestamp_seconds{file=\"$file\"} $(date -d "@raw${end#*=}@endraw" +%s)"
			done
		} >$known.$$ && mv $known.$$ $known
	fi
	sed 1d $known
}

collect() {
	echo "pg_ha_collected_timestamp_seconds $(date +%s)"
	expiries ${TlsFiles.FOLDER}/* /etc/pgbackrest/own.pem
	@if(host.keepalived())
	echo "pg_ha_vip $(ip -4 -o address show to ${host.vip()} | wc -l)"
	# Each check adds a line to Keepalived's journal, so a success counts for five minutes.
	ready=/run/pg-ha-vip-ready.passed
	if [ -z "$(find $ready -mmin -5 2>/dev/null)" ]; then
		rm -f $ready
		! pg-ha-vip-ready >/dev/null 2>&1 || touch $ready
	fi
	echo "pg_ha_vip_ready $(find $ready 2>/dev/null | wc -l)"
	@endif
	@if(host.postgresql())
	# Query as the superuser, who can still connect when all regular connection slots are in use.
	sql <<'SQL'
SELECT 'pg_ha_writable', (NOT pg_is_in_recovery())::int;
SELECT 'pg_ha_connections_ratio', count(*) / current_setting('max_connections')::float FROM pg_stat_activity WHERE backend_type = 'client backend';
SELECT 'pg_ha_transaction_id_age', max(age(datfrozenxid)) FROM pg_database;
SELECT pg_is_in_recovery() AS replica \gset
\if :replica \q \endif
SELECT 'pg_ha_streaming_replicas', count(*) FROM pg_stat_replication
WHERE state = 'streaming' AND application_name = ANY (string_to_array('${host.names(Role.POSTGRESQL)}', ' '));
-- In strict mode, any replica can confirm commits. Only count those that can take over.
SELECT 'pg_ha_synchronous_standbys', count(*) FROM pg_stat_replication
WHERE sync_state IN ('sync', 'quorum') AND application_name = ANY (string_to_array('${Reporting.candidates(host)}', ' '));
SELECT format('pg_ha_replay_lag_bytes{member="%s"}', application_name), coalesce(max(pg_current_wal_lsn() - replay_lsn), 0) FROM pg_stat_replication
WHERE application_name = ANY (string_to_array('${host.names(Role.POSTGRESQL)}', ' ')) GROUP BY application_name;
SELECT 'pg_ha_archive_delay_seconds', coalesce(extract(epoch FROM now() - min(modification)), 0) FROM pg_ls_archive_statusdir()
WHERE name LIKE '%.ready';
SQL
	@endif
	@if(host.paired() && host.postgresql())
	timeout 10 pg-ha-site metrics
	@endif
	@if(host.is(Role.PGBOUNCER))
	timeout 5 pg-ha-pooler console --csv -c 'SHOW POOLS' | awk -F, '
		NR == 1 { for (i = 1; i <= NF; i++) column[$i] = i }
		NR > 1 && $1 != "pgbouncer" { active += $column["cl_active"]; waiting += $column["cl_waiting"] }
		END { printf "pg_ha_pooler_up %d\npg_ha_pooler_active_clients %d\npg_ha_pooler_waiting_clients %d\n", (NR > 0), active, waiting }'
	@endif
	@if(host.addOns().backedUp() && (host.postgresql() || host.is(Role.PGBACKREST)))
	awk '{ printf "pg_ha_repository_up %d\n", $1 } NF > 1 { printf "pg_ha_backup_timestamp_seconds %.0f\n", $2 }' ${Backups.STATE}/checked 2>/dev/null
	echo "pg_ha_wal_lost_timestamp_seconds $(stat -c %Y ${Backups.STATE}/gap 2>/dev/null || echo 0)"
	@endif
}

case @raw${1:-}@endraw in
write)
	metrics=/var/lib/prometheus/node-exporter/pg-ha.prom
	collect >$metrics.new
	# If the disk is full, the old metrics remain and trigger the stale metrics alert.
	[ -s $metrics.new ] && mv $metrics.new $metrics
	@if(host.postgresql() && !host.addOns().backedUp())
	# A failed unit raises the alert ServiceFailed. With backups, their check does this.
	damage=$(sql <${dev.pghaadvisor.component.cluster.patroni.Patroni.DAMAGE} 2>/dev/null)
	[ -z "$damage" ] || { echo "${host.name()} has $damage. See 'Damaged pages' in TROUBLESHOOTING.md." >&2; exit 1; }
	@endif
	;;
@if(host.postgresql())
setup)
	sql <<'SQL'
SELECT 'CREATE ROLE prometheus LOGIN IN ROLE pg_monitor', $$SELECT 'created the role prometheus'$$
WHERE NOT pg_is_in_recovery() AND to_regrole('prometheus') IS NULL \gexec
SQL
	;;
@endif
*) collect ;;
esac
