@import dev.pghaadvisor.bundle.HostView
@param HostView host
@param String within
leads) /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -fsS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/primary || {
    [ $? -ne 22 ] && /usr/sbin/ip -4 -o address show to ${host.vip()} | /usr/bin/grep -q .
} ;;
answers) exec /usr/bin/curl --noproxy '*'${host.tls() ? " -k" : ""} -sS -o /dev/null -m ${within} ${host.urls().patroni(host.address())}/primary ;;
@if(host.addOns().pooled())
pools) exec /usr/local/sbin/pg-ha-pooler answers 127.0.0.1 ;;
@endif
