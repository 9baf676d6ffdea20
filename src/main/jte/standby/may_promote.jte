@param dev.pghaadvisor.bundle.HostView host
#!/bin/sh
# Fails while the other site accepts writes. Patroni runs this before it promotes this member, so a site that returns
# after a takeover stays read-only. If the other site doesn't answer, a failover here waits 1.5 s and goes ahead.
leader=$(
	# shellcheck disable=SC2043 # The other site can be a single server.
	for address in ${String.join(" ", host.otherSite())}; do
		${host.curlToPatroni()} -fs -m 1.5 -o /dev/null "${host.urls().patroni("$address")}/primary" && echo "$address" &
	done
	wait
)
[ -n "$leader" ] || exit 0
echo "The other site accepts writes on $leader, so this site stays read-only. See 'Bring the lost site back' in STANDBY.md." >&2
exit 1
