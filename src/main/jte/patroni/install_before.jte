@param dev.pghaadvisor.bundle.HostFiles host
@if(!host.first())
# The first host creates the cluster, and this host is cloned from it.
if etcd_agreed; then
	within 60 ${host.view().curlToPatroni()} -fsS -m 2 -o /dev/null ${host.view().urls().patroni(host.firstAddress())}/health ||
		echo "${host.firstName()} is not responding yet: this host will join as soon as the first host is up"
fi
@endif
