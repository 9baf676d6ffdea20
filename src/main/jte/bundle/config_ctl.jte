@param dev.pghaadvisor.bundle.Cluster cluster
ctl() (
	set -a
	# shellcheck source=/dev/null
	. /etc/patroni_env.conf
	@if(cluster.existingEtcd())
	# shellcheck source=/dev/null
	. /etc/patroni/etcd/environment
	@endif
	timeout --foreground 600 patronictl -c ${cluster.platform().paths().patroni()} "$@"
)
