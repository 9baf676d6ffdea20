@param dev.pghaadvisor.bundle.view.HostView host
#!/bin/sh
# Succeeds if this host's Keepalived has the VIP or can take it${host.direct() ? " once the host leads" : ""}. Otherwise prints what helps. Run as root.
set -eu
export LC_ALL=C
refuse() { echo "Keepalived on ${host.name()} $1"; exit 1; }
@template.entry.keepalived.has_socket()
pid=$(systemctl show -p MainPID --value keepalived.service)
# While Keepalived is starting, the signal below would kill it.
if [ "$pid" = 0 ] || ! systemctl is-active --quiet keepalived.service; then
	refuse "doesn't run. See systemctl status keepalived there."
fi
restart="On ${host.name()}, run: systemctl restart keepalived"

# SIGUSR1 has Keepalived write its state into its own /tmp (keepalived(8)). The interfaces come last.
exec 9>/run/pg-ha-vip-ready.lock
flock 9
state=/proc/$pid/root/tmp/keepalived.data
rm -f "$state"
kill -USR1 "$pid"
tries=0
until grep -qs '< Interfaces >' "$state"; do
	tries=$((tries + 1))
	[ $tries -le 40 ] || refuse "doesn't answer. $restart"
	sleep 0.1
done

has_vrrp_socket || refuse "has lost its network interface, and can't take the VIP. $restart"
! grep -Eq '^ +State = (MASTER|BACKUP)$' "$state" || exit 0
# Each failing script counts as one fault. Any further fault would remain after the scripts have recovered.
failing=$(grep -c '^ *Status = BAD$' "$state") || :
faults=$(sed -En 's/^ +Number of (interface and track script|tracker) faults = //p' "$state")
if [ "$failing" -eq 0 ] || [ "$faults" -gt "$failing" ] || grep -Eq '^ +(i/f down|no source IP address)$' "$state"; then
	refuse "is stuck in FAULT, and can't take the VIP. $restart"
fi
@if(!host.direct())
refuse "can't take the VIP, because its HAProxy is down or can't reach the leader. See journalctl -u keepalived -u haproxy there."
@endif
