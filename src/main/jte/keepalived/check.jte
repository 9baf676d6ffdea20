@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.plan.network.Urls
@param HostView host
!{var within = host.decimal(host.plan().keepalived().respondsWithin());}
#!/bin/sh
# Tells Keepalived whether this host can have the VIP.
@if(host.direct())
# leads: fails if this host's Patroni reports that it doesn't hold the leader lock (curl exits with 22). If
# Patroni doesn't respond, the check still passes on the host that has the VIP. The server might just be busy,
# or Patroni might be restarting while PostgreSQL keeps running. The "answers" check handles these cases and
# waits longer.
# answers: fails if Patroni doesn't respond in time, or immediately if Patroni isn't listening.
@if(host.tls())
# -k skips certificate verification. An expired certificate must not cause all hosts to give up the VIP
# at the same time.
@endif
case $1 in
@template.keepalived.leads(host = host, within = within)
esac
@elseif(host.entryOnDatabaseHosts())
# alive: fails if HAProxy on this host doesn't respond.
# together: fails if this host can't reach any other member. This host might be the one that is cut off, so the VIP
# must move.
@if(host.tls())
# -k skips certificate verification. An expired certificate must not cause all hosts to give up the VIP
# at the same time.
@endif
case $1 in
@if(host.plan().inventory().wasSimple())
# Keepalived runs the simple design's checks until ${host.platform().installed() ? "reshape.yml restarts" : "you restart"} it.
@template.keepalived.leads(host = host, within = within)
@endif
alive) exec /usr/bin/curl --noproxy '*' -fsS -o /dev/null -m ${within} ${host.urls().haproxy(Urls.LOOPBACK)}/alive ;;
together)
    @if(!host.etcd().witnesses().isEmpty())
    !{var witnesses = host.etcd().witnesses();}
    # With only two database hosts, query the witness to find out whether the peer failed or this host is
    # isolated.
    /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -sS -o /dev/null -m 0.9 ${host.urls().patroni(host.otherAddresses(Role.POSTGRESQL))}/liveness && exit 0
    @if(host.etcd().tls())
    # etcd rejects clients without a certificate, and the user running this script can't read the
    # certificate. A rejection still proves that the witness is reachable (curl exits with 35, 52, 55 or 56).
    @endif
    @for(String witness : witnesses)
    /usr/bin/curl --noproxy '*'${host.etcd().tls() ? " -k" : ""} -sS -o /dev/null -m ${witnesses.size() > 1 ? "0.45" : "0.9"} ${witness}/health
    case $? in 0${host.etcd().tls() ? " | 35 | 52 | 55 | 56" : ""}) exit 0 ;; esac
    @endfor
    exit 1 ;;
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
