@import dev.pghaadvisor.bundle.view.HostView
@import dev.pghaadvisor.bundle.view.Member
@import dev.pghaadvisor.bundle.view.TlsFiles
@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Role
@param HostView host
[patroni]
port = ${Ports.PATRONI}
members = ${host.toml(host.members(Role.POSTGRESQL).stream().map(Member::name).toList())}
addresses = ${host.toml(host.members(Role.POSTGRESQL).stream().map(Member::address).toList())}
reporting_replica = ${host.toml(host.plan().shape().hasReportingReplica() ? host.plan().reportingHost().name().value() : "")}
# Patroni has only reported the state "streaming" since version 3.0.4.
replicating_states = ["streaming"${host.platform().has("patroni", "3.0.4") ? "" : ", \"running\""}]
# site.yml only replaces an archive_command that starts with this or /bin/true.
wal_command = "${Backups.WAL}"
@if(host.tls())
authority = "${TlsFiles.AUTHORITY}"
certificate = "${TlsFiles.HOST}"
@endif
