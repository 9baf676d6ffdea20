@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.plan.network.Urls
@param HostView host
!{var within = host.decimal(host.plan().keepalived().respondsWithin());}
#!/bin/sh
@if(host.tls() && host.entryOnDatabaseHosts())
# -k skips certificate verification. An expired certificate must not cause all hosts to give up the VIP
# at the same time.
@endif
@if(host.direct())
# leads: fails if this host's Patroni reports that it doesn't hold the leader lock (curl exits with 22). If
# Patroni doesn't respond, the check still passes on the host that has the VIP. The server might just be busy,
# or Patroni might be restarting while PostgreSQL keeps running. The "answers" check handles these cases and
# waits longer.
# answers: fails if Patroni doesn't respond in time, or immediately if Patroni isn't listening.
case $1 in
leads) /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -fsS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/primary || {
    [ $? -ne 22 ] && /usr/sbin/ip -4 -o address show to ${host.vip()} | /usr/bin/grep -q .
} ;;
answers) exec /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -sS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/primary ;;
@if(host.addOns().pooled())
pools) exec /usr/local/sbin/pg-ha-pooler answers 127.0.0.1 ;;
@endif
esac
@elseif(host.entryOnDatabaseHosts())
# alive: fails if HAProxy on this host doesn't respond.
# together: fails if this host can't reach any other member. This host might be the one that is cut off, so the VIP
# must move.
case $1 in
alive) exec /usr/bin/curl --noproxy '*' -fsS -o /dev/null -m ${within} ${host.urls().haproxy(Urls.LOOPBACK)}/alive ;;
together)
    @if(!host.witness().isEmpty())
    # With only two database hosts, query the witness to find out whether the peer failed or this host is
    # isolated.
    /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -sS -o /dev/null -m 0.9 ${host.urls().patroni(host.otherAddresses(Role.POSTGRESQL))}/liveness && exit 0
    @if(host.tls())
    # etcd rejects clients without a certificate, and the user running this script can't read the
    # certificate. A rejection still proves that the witness is reachable (curl exits with 35, 52, 55 or 56).
    /usr/bin/curl --noproxy '*' -k -sS -o /dev/null -m 0.9 ${host.urls().etcd(host.witness())}/health
    case $? in 0 | 35 | 52 | 55 | 56) exit 0 ;; *) exit 1 ;; esac ;;
    @else
    exec /usr/bin/curl --noproxy '*' -sS -o /dev/null -m 0.9 ${host.urls().etcd(host.witness())}/health ;;
    @endif
    @else
    for member in ${host.otherAddresses(Role.POSTGRESQL)}; do
        /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -sS -o /dev/null -m ${host.others(Role.POSTGRESQL).size() > 2 ? "0.6" : "0.9"} "${host.urls().patroni("$member")}/liveness" && exit 0
    done
    exit 1 ;;
    @endif
esac
@else
# Fails if HAProxy on this host doesn't respond.
exec /usr/bin/curl --noproxy '*' -fsS -o /dev/null -m ${within} ${host.urls().haproxy(Urls.LOOPBACK)}/alive
@endif
