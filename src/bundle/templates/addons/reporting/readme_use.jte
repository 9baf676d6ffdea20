@import dev.pghaadvisor.component.addons.Reporting
@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.plan.network.Ports
@param Cluster cluster
**For long-running reports,** connect to ${cluster.direct() ? "`" + cluster.plan().reportingHost().address() + "`, port " + Ports.POSTGRESQL : "HAProxy's port " + Ports.HAPROXY_REPORTS}, without `target_session_attrs`. Reports run on ${cluster.plan().reportingHost().name().value()}, which never becomes the leader. That replica pauses replay for up to ${Reporting.LONGEST} hours, so expect lag. After a switchover, it only follows the new leader once the running reports end.${cluster.plan().synchronous().strict() ? " While every other replica is down, **commits wait with Patroni 5,** which doesn't let this replica confirm them. Earlier versions do, but no member can then take over." : ""}

