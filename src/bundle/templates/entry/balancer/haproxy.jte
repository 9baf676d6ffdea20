@import dev.pghaadvisor.component.entry.BalancerValues
@param dev.pghaadvisor.bundle.Cluster cluster
!{BalancerValues values = new BalancerValues(cluster.plan());}
!{boolean tls = values.protocol().equals("HTTPS");}
If your load balancer is HAProxy, add these lines to its configuration.${tls ? " Copy `secrets/ca.crt` to `/etc/haproxy/pg-ha-ca.crt` first." : ""}

```
@for(var listener : values.listeners())
listen ${cluster.name()}_${listener.port()}
    bind :${listener.port()}
    mode tcp
    timeout connect 2s
    timeout check 3s
    timeout client 24d
    timeout server 24d
    timeout client-fin 10s
    option tcpka
    option httpchk GET ${listener.path()}
    http-check expect status 200
    default-server check port ${values.probePort()} inter ${values.probes().intervalSeconds()}s fall ${values.probes().threshold()} rise ${values.probes().threshold()}${listener.closes() ? " on-marked-down shutdown-sessions" : ""}${tls ? " check-ssl verify required ca-file /etc/haproxy/pg-ha-ca.crt" : ""}
    @for(var address : cluster.plan().write().hosts())
    server ${address.toString()} ${address.toString()}:${listener.target()}
    @endfor
@endfor
```
