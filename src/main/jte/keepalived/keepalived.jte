@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.bundle.Member
@param HostView host
@param int priority
@param int highestOther
@if(host.direct())
# Keepalived on ${host.name()}: ${host.vip()} follows the PostgreSQL leader.
@else
# Keepalived on ${host.name()}: ${host.vip()} is assigned to a host with a working HAProxy.
@endif
global_defs {
    router_id ${host.name()}
    # Version 3 supports advertisement intervals in hundredths of a second.
    vrrp_version 3
    enable_script_security
    script_user ${host.platform().paths().nobody()}
    # Repeat the ARP announcement for switches that missed the first one.
    vrrp_garp_master_refresh 10
}

@if(host.direct())
# This check does HAProxy's job. It asks this host's Patroni for /primary, which only returns 200 on the member with the
# leader lock (Patroni, REST API). Every other host fails it and stays in FAULT, so only the leader can have the VIP.
# After a failover, the check passes on the new leader, which takes the VIP and announces it with ARP.
vrrp_script leads {
    script "${host.platform().paths().keepalivedCheck()} leads"
    interval ${host.plan().keepalived().interval()}
    timeout ${host.plan().keepalived().timeout()}
    fall ${host.plan().keepalived().fall()}
    rise ${host.plan().keepalived().rise()}
    # Start in FAULT until the check has succeeded.
    init_fail
}

# If Patroni exits, systemd restarts it within a few seconds, long before the leader lock expires. The VIP
# shouldn't move during such a restart.
vrrp_script answers {
    script "${host.platform().paths().keepalivedCheck()} answers"
    interval ${host.plan().keepalived().interval()}
    timeout ${host.plan().keepalived().timeout()}
    fall ${host.plan().keepalived().patience()}
    rise ${host.plan().keepalived().rise()}
    init_fail
}
@if(host.addOns().pooled() && host.platform().installed())

# Release the VIP if PgBouncer stays down. Omit init_fail, so that adding PgBouncer to a running cluster doesn't drop
# the VIP.
vrrp_script pools {
    script "${host.platform().paths().keepalivedCheck()} pools"
    interval ${host.plan().keepalived().interval()}
    timeout ${host.plan().keepalived().timeout()}
    fall ${host.plan().keepalived().patience()}
    rise ${host.plan().keepalived().rise()}
}
@endif
@else
vrrp_script alive {
    script "${host.platform().paths().keepalivedCheck()}@if(host.entryOnDatabaseHosts()) alive@endif"
    interval ${host.plan().keepalived().interval()}
    timeout ${host.plan().keepalived().timeout()}
    fall ${host.plan().keepalived().fall()}
    rise ${host.plan().keepalived().rise()}
    # Start in FAULT until the check has succeeded.
    init_fail
}
@if(host.entryOnDatabaseHosts())

vrrp_script together {
    script "${host.platform().paths().keepalivedCheck()} together"
    interval ${host.plan().keepalived().interval()}
    timeout 2
    # If Patroni exits, systemd restarts it within a few seconds.
    fall ${host.plan().keepalived().patience()}
    rise ${host.plan().keepalived().rise()}
    init_fail
}
@endif
@endif


vrrp_instance postgresql {
    # All hosts start as BACKUP and never take over the VIP from a healthy host. A failed check sets FAULT instead of
    # lowering the priority, so that an unhealthy host never has the VIP.
    state BACKUP
    nopreempt
    @if(host.platform().keepalivedNoticesPauses())
    # After a long pause, don't reclaim the VIP from a host that has taken it over. The value is the highest
    # priority among the other hosts.
    timer_expired_backup ${highestOther}
    @endif
    interface ${host.networkInterface()}
    virtual_router_id ${host.plan().inventory().virtualRouterId()}
    priority ${priority}
    advert_int ${host.decimal(host.plan().keepalived().advertInterval())}
    unicast_src_ip ${host.address()}
    unicast_peer {
        @for(Member member : host.others(Role.KEEPALIVED))
        ${member.address()}
        @endfor
    }
    virtual_ipaddress {
        ${host.vipWithPrefix()} dev ${host.networkInterface()}
    }
    track_script {
        @if(host.direct())
        leads
        answers
        @if(host.addOns().pooled() && host.platform().installed())
        pools
        @endif
        @else
        alive
        @if(host.entryOnDatabaseHosts())
        together
        @endif

        @endif
    }
}
