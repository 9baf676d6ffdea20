@import dev.pghaadvisor.bundle.HostView
@param HostView host
@param String within
leads) /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -fsS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/primary || {
    @if(host.paired())
    # A standby keeps its VIP, so that clients are refused at once instead of waiting for a timeout.
    [ $? -ne 22 ] || exec /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -fsS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/standby-leader
    @endif
    ${host.paired() ? "" : "[ $? -ne 22 ] && "}/usr/sbin/ip -4 -o address show to ${host.vip()} | /usr/bin/grep -q .
} ;;
answers) exec /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -sS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/primary ;;
@if(host.addOns().pooled() && host.platform().installed())
# The same GSSENCRequest as in "pg-ha-pooler answers", without starting Python for every check.
pools) exec /usr/bin/timeout 2 /bin/bash -c 'exec 3<>/dev/tcp/127.0.0.1/${dev.pghaadvisor.plan.network.Ports.PGBOUNCER} && printf "\0\0\0\10\4\322\26\60" >&3 && read -rn1 <&3' 2>/dev/null ;;
@endif
