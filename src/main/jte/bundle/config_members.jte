@param dev.pghaadvisor.bundle.Cluster cluster
!{var api = cluster.view().curlToPatroni() + " -fsS -m 5 \"" + cluster.urls().patroni("$address");}
query() (cd / && timeout 60 runuser -u postgres -- ${cluster.platform().binDir()}/psql -p 5432 -XAtwc "$1")

@template.bundle.config_ctl(cluster = cluster)
# Prints leader or replica, and fails unless this member leads or streams. Patroni's /replica also passes for a
# member that has diverged.
role() {
	if ${api}/primary" >/dev/null 2>&1; then
		echo leader
	elif [ "$(query 'SELECT status FROM pg_stat_wal_receiver' 2>/dev/null)" = streaming ] && ${api}/health" >/dev/null; then
		echo replica
	else
		echo "$host neither leads nor streams" >&2
		return 1
	fi
}
