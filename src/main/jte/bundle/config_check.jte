@param dev.pghaadvisor.bundle.HostFiles host
@if(host.view().keepalived())
# With another interface or prefix length, the network wouldn't find the VIP.
ours="$address/${host.view().vipPrefix()} on ${host.view().networkInterface()}"
addresses | grep -qxF "$ours" ||
	complain "this host has $(addresses | paste -sd,), not $ours: enter the correct interface and prefix length for the VIP and regenerate the files"
@endif
@if(host.postgresql())
@template.patroni.hardware(host = host)
@endif
