@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.plan.network.Urls
@param dev.pghaadvisor.bundle.HostView host
!{var within = host.decimal(host.plan().keepalived().respondsWithin());}
# Fails if HAProxy on this host doesn't respond.
alive() {
    /usr/bin/curl --noproxy '*' -fsS -o /dev/null -m ${within} ${host.urls().haproxy(Urls.LOOPBACK)}/alive
}

# writable ADDRESS yes|no: passes if that HAProxy gives this answer. One with earlier files gives neither.
writable() {
    [ "$(/usr/bin/curl --noproxy '*' -s -m 0.7 "${host.urls().haproxy("$1")}/writable")" = "$2" ]
}

# Passes if another HAProxy reaches the leader while this one doesn't, as after one link has broken. In a failover,
# they only disagree until their next health checks, so this asks both again.
stranded() {
    writable ${Urls.LOOPBACK} no || return 1
    peers="${host.otherAddresses(Role.HAPROXY)}"
    for peer in $peers; do
        writable "$peer" yes || continue
        sleep 2
        writable "$peer" yes && writable ${Urls.LOOPBACK} no
        return
    done
    return 1
}
