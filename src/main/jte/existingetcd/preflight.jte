@param dev.pghaadvisor.bundle.HostFiles host
@if(host.postgresql())
answering=
# shellcheck disable=SC2041 # there can be just one endpoint
for endpoint in@for(var endpoint : host.view().etcd().endpoints()) '${endpoint.hostAndPort()}'@endfor; do
	@raw
	if python3 -c 'import socket, sys; socket.create_connection(sys.argv[1:], 3)' "${endpoint%:*}" "${endpoint#*:}" 2>/dev/null; then
	@endraw
		answering=yes
	else
		note "etcd at $endpoint doesn't accept connections from this host"
	fi
done
[ -n "$answering" ] || complain "no etcd endpoint accepts connections from this host: check the endpoints and etcd's firewall"
@endif
