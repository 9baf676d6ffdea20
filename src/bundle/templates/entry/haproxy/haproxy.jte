@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.bundle.view.HostView
@import dev.pghaadvisor.plan.Reads
@import dev.pghaadvisor.bundle.view.Value
@import dev.pghaadvisor.component.entry.Haproxy
@import dev.pghaadvisor.component.entry.HaproxySessions
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.bundle.view.Member
@import dev.pghaadvisor.bundle.view.TlsFiles
@param HostView host
@param HaproxySessions sessions
@param Reads reads
@param Value lag
!{var transparent = host.is(Role.KEEPALIVED) ? " transparent" : "";}
# HAProxy on ${host.name()}. Port ${Ports.HAPROXY_WRITE}: leader, ${Ports.HAPROXY_READ}: replicas, ${Ports.HAPROXY_HEALTH}: health check, statistics and metrics.
global
    # Log servers that go up or down, and connections that never reach a server. The log levels filter out
    # all other connections.
    log /dev/log local0 notice
    user haproxy
    group haproxy
    # The sum of all listeners' limits, plus headroom for health checks and metrics.
    maxconn ${sessions.all()}
    stats socket ${host.platform().paths().haproxySocket()} mode 660 level admin
    # After a reload, the old worker no longer runs health checks, so its sessions must eventually be closed.
    hard-stop-after 30m
    # A new worker treats every server as healthy until its first check, so it would send writes to replicas.
    # "systemctl reload haproxy" therefore saves the old worker's results here.
    server-state-file ${Haproxy.STATE}

defaults
    mode tcp
    log global
    option tcplog
    # Start with the results in server-state-file. They include each server's ports, so a new port needs a restart.
    load-server-state-from-file global
    # Log each connection as soon as it succeeds or fails, instead of when it closes. PostgreSQL closes a TLS session
    # without reading the client's last message, which looks like a server crash to HAProxy. When a server goes down,
    # HAProxy logs the server's session count.
    option logasap
    option log-separate-errors
    option dontlognull
    # HAProxy retries a refused connection after a second. Another member might be the leader by then, so choose a
    # server again each time.
    retries 2
    option redispatch 1
    timeout connect 2s
    timeout queue 2s
    # A check fails immediately if the connection is refused or the response is wrong. Wait this long before a check
    # times out, because Patroni responds slowly when PostgreSQL is busy.
    timeout check ${host.plan().haproxy().checkTimeoutMs()}ms
    # A session that holds a lock or waits in LISTEN can be quiet for days, so TCP keepalive detects dead peers instead
    # of these timeouts. HAProxy accepts no timer above 24.8 days.
    timeout client 24d
    timeout server 24d
    # Once PostgreSQL has ended a session, free its slot even if the idle client never closes its side.
    timeout client-fin 10s
    option clitcpka
    clitcpka-idle 10s
    clitcpka-intvl 5s
    clitcpka-cnt 3
    option srvtcpka
    srvtcpka-idle 10s
    srvtcpka-intvl 5s
    srvtcpka-cnt 3
    # maxconn: allow no more sessions than PostgreSQL accepts. The limit is per HAProxy process, including old
    # workers after a reload, so PostgreSQL might still reject some sessions.
    # on-marked-down: close the sessions to a former leader.
    @if(host.tls())
    # check-ssl: health checks use TLS and verify Patroni's certificate. HAProxy passes sessions through unchanged, so applications
    # verify PostgreSQL's certificate themselves.
    @endif
    default-server inter ${host.plan().haproxy().interMs()}ms fastinter ${host.plan().haproxy().fastInterMs()}ms downinter ${host.plan().haproxy().downInterMs()}ms fall ${host.plan().haproxy().fall()} rise ${host.plan().haproxy().rise()} maxconn ${sessions.perServer()} on-marked-down shutdown-sessions${host.tls() ? " check-ssl verify required ca-file " + TlsFiles.AUTHORITY : ""}

frontend health
    mode http
    option httplog
    option dontlog-normal
    timeout client 10s
    bind *:${Ports.HAPROXY_HEALTH}
    monitor-uri /alive
    @if(host.is(Role.KEEPALIVED))
    # Keepalived's check asks each HAProxy whether it reaches the leader, so that the VIP can leave one that doesn't.
    http-request return status 200 content-type text/plain string yes if { path /writable } { nbsrv(postgresql_write) gt 0 }
    http-request return status 200 content-type text/plain string no if { path /writable }
    @endif
    # Statistics and metrics are only accessible from this host${host.addOns().monitoring() ? " and the monitoring subnets" : ""}.
    @if(host.addOns().monitoring())
    @for(var subnet : host.plan().inventory().get(InventoryFields.MONITORING_CIDRS))
    acl monitoring src ${subnet.toString()}
    @endfor
    @endif
    http-request deny unless { src 127.0.0.1 }${host.addOns().monitoring() ? " or monitoring" : ""}
    http-request use-service prometheus-exporter if { path /metrics }
    stats enable
    stats uri /
    stats refresh 10s

listen postgresql_write
    @if(host.is(Role.KEEPALIVED))
    # transparent: after the VIP has left, this host can still send replies and keepalives from it (ip(7), IP_TRANSPARENT).
    # A waiting client answers them, so the VIP's new host resets its connection. Otherwise that client would hang.
    @endif
    bind *:${Ports.HAPROXY_WRITE}${transparent}
    @if(host.plan().inventory().wasSimple())
    # Connection strings from the simple design keep working. "transparent" lets HAProxy bind before this host has the VIP.
    bind ${host.vip()}:${Ports.POSTGRESQL} transparent
    @endif
    # Allow twice as many connections as the leader accepts. Excess connections wait in the queue and are closed if
    # they time out.
    maxconn ${sessions.writing()}
    # Only the member that holds the leader lock returns 200, but it does so before its promotion has finished.
    # Until then, PostgreSQL is read-only and the response has the role "replica" (patroni/api.py).
    option httpchk
    http-check send meth GET uri /primary
    http-check expect ! string '"role": "replica"'
    http-check expect status 200
    @for(Member member : host.members(Role.POSTGRESQL))
    server ${member.name()} ${member.address()}:${Ports.POSTGRESQL} check port ${Ports.PATRONI}${host.tls() ? " verifyhost " + member.name() : ""}
    @endfor


@if(host.addOns().pooled())
listen postgresql_pooled
    bind *:${Ports.HAPROXY_POOLED}${transparent}
    @if(host.plan().inventory().wasSimple())
    bind ${host.vip()}:${Ports.PGBOUNCER} transparent
    @endif
    # Allow as many connections as PgBouncer accepts.
    maxconn ${sessions.pooled()}
    !{boolean holds = host.plan().shape().holdsClients();}
    @if(holds)
    # While there is no leader, a new connection waits for up to 15 s. Nothing listens on the backup server's port,
    # so HAProxy retries after each "timeout connect". While the old and the new leader are both up, HAProxy only
    # waits before retrying the same server, and only a hashing algorithm does that (stream_choose_redispatch).
    timeout connect 150ms
    retries 100
    option redispatch 2
    balance source
    hash-type consistent
    server no_leader 127.0.0.1:1 backup
    @endif
    # Route to PgBouncer on the leader, reusing the health checks ${holds ? "below" : "above"}.
    @for(Member member : host.members(Role.POSTGRESQL))
    server ${member.name()} ${member.address()}:${Ports.PGBOUNCER} track ${holds ? "pooler_checks" : "postgresql_write"}/${member.name()} maxconn ${sessions.pooled()}
    @endfor
    @if(holds)


backend pooler_checks
    # A member that answers but isn't the leader gets no new sessions and keeps its open ones (L7OKC sets it to NOLB).
    # After a planned switchover, its PgBouncer relays them. In every other case, pg-ha-pooler.service closes them.
    # The sessions of a member that doesn't answer are closed here.
    option httpchk
    http-check send meth GET uri /primary
    http-check expect error-status L7OKC ! string '"role": "replica"'
    http-check expect status 200 error-status L7OKC
    @for(Member member : host.members(Role.POSTGRESQL))
    server ${member.name()} ${member.address()}:${Ports.PGBOUNCER} check port ${Ports.PATRONI}${host.tls() ? " verifyhost " + member.name() : ""}
    @endfor
    @endif


@endif
@if(host.plan().shape().hasReportingReplica())
!{var reporting = host.plan().reportingHost();}
listen postgresql_reports
    bind *:${Ports.HAPROXY_REPORTS}${transparent}
    maxconn ${sessions.perServer()}
    # /replica excludes this member, so only check that PostgreSQL is running.
    option httpchk
    http-check send meth OPTIONS uri /health
    http-check expect status 200
    server ${reporting.name().value()} ${reporting.address().value()}:${Ports.POSTGRESQL} check port ${Ports.PATRONI}${host.tls() ? " verifyhost " + reporting.name() : ""}

@endif
listen postgresql_read
    bind *:${Ports.HAPROXY_READ}${transparent}
    @if(Haproxy.prefersStreaming(host.plan()))
    # The replicas' total. Each replica is listed twice, and its own limit applies to each list, so further
    # connections must wait here until a session ends.
    @endif
    maxconn ${sessions.reading()}
    balance leastconn
    @if(Haproxy.prefersStreaming(host.plan()))
    # The lag limit is in bytes, so a quiet database can take hours to exceed it. Prefer the replicas that stream.
    # During a failover none does, and the servers below take the new sessions.
    use_backend postgresql_streaming if { nbsrv(postgresql_streaming) gt 0 }
    @endif
    @if(reads.fallBack())
    # If no replica is accepting new sessions, send them to the leader, subject to its connection
    # limit.
    use_backend postgresql_write if { nbsrv(postgresql_read) eq 0 }
    @endif
    # The first check confirms that the member is a replica. If the member is down or has become the
    # leader, its sessions are closed.
    option httpchk
    http-check connect${host.tls() ? " default" : ""}
    http-check send meth OPTIONS uri /replica
    http-check expect status 200
    # The second check tests replication lag. A lagging replica gets no new sessions but keeps existing ones (L7OKC
    # sets it to NOLB). That way, one long-running query can't disconnect every other reader.
    ${lag.comment(4)}
    http-check connect${host.tls() ? " default" : ""}
    http-check send meth OPTIONS uri /replica?lag=${lag.text()}
    http-check expect status 200 error-status L7OKC
    @for(Member member : host.members(Role.POSTGRESQL))
    server ${member.name()} ${member.address()}:${Ports.POSTGRESQL} check port ${Ports.PATRONI}${host.tls() ? " verifyhost " + member.name() : ""}
    @endfor
@if(Haproxy.prefersStreaming(host.plan()))


backend postgresql_streaming
    balance leastconn
    # A member that is down or has become the leader loses its sessions. A replica that lags or has stopped streaming
    # keeps them (L7OKC), because a failover would otherwise disconnect every reader.
    option httpchk
    http-check send meth GET uri /replica?lag=${lag.text()}
    http-check expect string '"state": "running"'
    http-check expect string '"role": "replica"'
    http-check expect status 200 error-status L7OKC
    http-check expect error-status L7OKC string '"replication_state": "streaming"'
    @for(Member member : host.members(Role.POSTGRESQL))
    server ${member.name()} ${member.address()}:${Ports.POSTGRESQL} check port ${Ports.PATRONI}${host.tls() ? " verifyhost " + member.name() : ""}
    @endfor
@endif
