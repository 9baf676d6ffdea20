@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.plan.network.Ports
@param HostView host
# Connects through the socket without a password. pg-ha-metrics creates the role, which can read statistics but no tables.
DATA_SOURCE_NAME="user=prometheus host=/run/postgresql dbname=postgres"
# The firewall only lets the monitoring subnets in.
ARGS="--web.listen-address=${host.address()}:${Ports.POSTGRES_EXPORTER}"
