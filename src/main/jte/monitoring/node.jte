@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.plan.network.Ports
@param HostView host
# Metrics of ${host.name()}. The firewall only lets the monitoring subnets in.
# systemd: the state of each service. textfile: the metrics that pg-ha-metrics writes.
ARGS="--web.listen-address=${host.address()}:${Ports.NODE_EXPORTER} --collector.systemd --collector.systemd.unit-include=.+[.]service --collector.textfile.directory=/var/lib/prometheus/node-exporter"
