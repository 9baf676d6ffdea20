@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.plan.network.Ports
@param HostView host
# Connects through the socket without a password. pg-ha-metrics creates the role, which can read statistics but not
# tables.
DATA_SOURCE_NAME="user=prometheus host=/run/postgresql dbname=postgres"
# The firewall only allows access from the monitoring subnets.
ARGS="--web.listen-address=${host.address()}:${Ports.POSTGRES_EXPORTER}"
