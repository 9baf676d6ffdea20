@param String version
@param String installed
# With strict memory accounting, a new thread in Patroni's API can hang forever. All health checks then fail, but the
# leader keeps its lock.
# Patroni 4.0.8 and later start their threads early (patroni/patroni#3474). If the cluster is already running with
# this setting, only print a warning.
if [ "$(sysctl -n vm.overcommit_memory 2>/dev/null)" = 2 ] &&
	dpkg --compare-versions "${version}" lt 4.0.8; then
	strict="vm.overcommit_memory is 2 here. This setting can hang the API in this Patroni version, which stops clients from reaching the leader. Set vm.overcommit_memory to 0"
	if ${installed}; then note "$strict"; else complain "$strict"; fi
fi
