@import dev.pghaadvisor.bundle.view.TlsFiles
@import dev.pghaadvisor.plan.network.Urls
@param dev.pghaadvisor.bundle.view.HostView host
# Always restart this service, no matter how often it exits. Otherwise the cluster could silently
# lose redundancy.
[Unit]
StartLimitIntervalSec=0
# etcd binds to this host's address.
Wants=network-online.target${host.platform().installed() ? " pg-ha-firewall.service" : ""}
After=network-online.target${host.platform().installed() ? " pg-ha-firewall.service" : ""}

[Service]
@if(host.platform().installed())
# Avoid Requires=, because restarting the host's nftables would then stop this service too.
ExecStartPre=+/usr/local/sbin/pg-ha-guarded
# Create this file when you replace a failed host (see OPERATIONS.md). etcd only uses the file when the data
# directory is empty.
EnvironmentFile=-/etc/default/etcd-join
@endif
@template.system.host.load_firewall(host = host)# etcd doesn't report itself as ready until it has a quorum. Don't let systemd time out before then.
TimeoutStartSec=infinity
# Members never use a proxy, even if systemd sets one for all services.
Environment=NO_PROXY=*
Restart=always
RestartSec=1
@if(host.platform().misreadsStoppingEtcd())
!{var login = host.tls() ? " --cacert=" + TlsFiles.ETCD_CA + " --cert=" + TlsFiles.ETCD + " --key=" + TlsFiles.ETCD : "";}
# While etcd shuts down, it answers with an error that Patroni before 4.0.8 can't read, so the leader restarts
# PostgreSQL (patroni/patroni#3562). A broken connection only makes Patroni try the next member. This member therefore
# hands over etcd's leadership, as its own shutdown would, and is then killed. Its log is on disk after every write.
ExecStop=-/bin/sh -c '[ -n "$$MAINPID" ] || exit 0; ask() { etcdctl --command-timeout=2s --endpoints=${host.urls().etcd(Urls.LOOPBACK)}${login} "$$@" 2>/dev/null; }; for id in $$(ask member list | grep -vF ", ${host.name()}, " | cut -d, -f1); do ! ask move-leader $$id || break; done'
KillSignal=SIGKILL
SuccessExitStatus=SIGKILL
@endif
# The kernel should kill etcd last when memory runs out, because without etcd the leader loses its
# lock.
OOMScoreAdjust=-900
@if(host.is(dev.pghaadvisor.plan.shape.Role.PGBACKREST))
# This host also keeps the backups. etcd's tuning guide recommends this disk priority beside other programs, because
# a slow fsync can cost heartbeats. Not every I/O scheduler honours it, so give the backups their own disk too.
IOSchedulingClass=best-effort
IOSchedulingPriority=0
@endif
