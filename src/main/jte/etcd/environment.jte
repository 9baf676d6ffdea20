@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.bundle.TlsFiles
@import dev.pghaadvisor.component.EtcdMembers
@import dev.pghaadvisor.plan.network.Urls
@param HostView host
@param EtcdMembers members
# etcd on ${host.name()}, read by etcd.service. The cluster has ${members.all().size()} members and needs ${members.majority()} of them.

ETCD_NAME=${host.name()}
# Use a separate folder, because the package may have created another cluster in /var/lib/etcd/default.
ETCD_DATA_DIR=${host.etcdDataDir()}

# Listen only on this host's address and loopback.
ETCD_LISTEN_PEER_URLS=${host.urls().etcdPeer(host.address())}
ETCD_LISTEN_CLIENT_URLS=${host.urls().etcd(host.address())},${host.urls().etcd(Urls.LOOPBACK)}
# Patroni gets the members' addresses from here, so the other hosts must be able to reach them.
ETCD_ADVERTISE_CLIENT_URLS=${host.urls().etcd(host.address())}
ETCD_INITIAL_ADVERTISE_PEER_URLS=${host.urls().etcdPeer(host.address())}
ETCD_INITIAL_CLUSTER=${members.initialCluster()}
ETCD_INITIAL_CLUSTER_TOKEN=${host.cluster()}
# Only read while the data folder is empty. On a host that replaces a failed one, /etc/default/etcd-join sets "existing".
ETCD_INITIAL_CLUSTER_STATE=new

@if(host.addOns().monitoring())
# Serves only metrics and health, so that Prometheus needs no access to the keys.
ETCD_LISTEN_METRICS_URLS=http://${host.address()}:${Ports.ETCD_METRICS}

@endif
@if(host.tls())
# Clients and members need a certificate from etcd's own CA. etcd reads the certificate for every connection, but the CA only when it
# starts.
ETCD_CERT_FILE=${TlsFiles.ETCD}
ETCD_KEY_FILE=${TlsFiles.ETCD}
ETCD_TRUSTED_CA_FILE=${TlsFiles.ETCD_AUTHORITY}
ETCD_CLIENT_CERT_AUTH=true
ETCD_PEER_CERT_FILE=${TlsFiles.ETCD}
ETCD_PEER_KEY_FILE=${TlsFiles.ETCD}
ETCD_PEER_TRUSTED_CA_FILE=${TlsFiles.ETCD_AUTHORITY}
ETCD_PEER_CLIENT_CERT_AUTH=true

@endif
@if(host.etcdV2())
# These limits apply to the v3 API, which etcdctl uses. Patroni's keys are in the v2 API, which has neither.
@else
# By default, etcd keeps every revision. When it reaches the quota, it refuses writes, and Patroni demotes the leader.
@endif
ETCD_AUTO_COMPACTION_MODE=periodic
ETCD_AUTO_COMPACTION_RETENTION=1h
ETCD_QUOTA_BACKEND_BYTES=2147483648
# A member that returns from a network partition asks the others before it starts an election.
ETCD_PRE_VOTE=true
@if(host.etcdV2())

# Patroni uses this API here. etcd 3.6 removed it.
ETCD_ENABLE_V2=true
# The default logger of this version is deprecated.
ETCD_LOGGER=zap
@endif
