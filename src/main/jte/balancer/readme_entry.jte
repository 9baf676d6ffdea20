@import dev.pghaadvisor.component.BalancerValues
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Balancer
@import dev.pghaadvisor.plan.Reads
@param dev.pghaadvisor.bundle.Cluster cluster
!{Balancer balancer = cluster.plan().balancer();}
!{BalancerValues values = new BalancerValues(cluster.plan());}
!{Reads reads = Reads.of(cluster.plan());}
## 3. Configure the load balancer

**Not proven:** these files weren't tested behind ${balancer.title()}${balancer == Balancer.AWS && cluster.direct() ? ", only behind an HAProxy that probes as AWS documents it (see Evidence in the advisor)" : ""}. Set it up with the values below. Then test a switchover and a failed host@if(cluster.direct()), and switch over to each host once@endif. Meanwhile, run `writer.py` on an application server to measure the outage.@if(balancer == Balancer.AWS) AWS calls its probe interval approximate. Users have seen new connections reach an unhealthy target for up to 40 s more (aws/containers-roadmap, issue 470).@endif

@if(cluster.plan().readsThroughBalancer())
| value | for writes | for reads |
|---|---|---|
| port that applications use | ${cluster.writePort()}, TCP | ${balancer == Balancer.GCP ? cluster.writePort() + ", TCP, of a second address" : Ports.BALANCER_READ + ", TCP"} |
| targets | ${values.targets(cluster.writePort())} | the same |
| probe | ${values.protocol()} `GET /primary` on port ${Ports.PATRONI}; 200 is healthy, anything else is unhealthy | ${values.protocol()} `GET /replica?lag=${reads.limit()}` on port ${Ports.PATRONI}; 200 is healthy, anything else is unhealthy |
| probes | every ${values.probes().intervalSeconds()} s, ${values.probes().threshold()} in a row to change, both ways | the same |
| open sessions to an unhealthy target | close them | keep them: a replica that lags still answers, and so does one that has become the leader |

For writes, only the leader is healthy. For reads, a replica is healthy only if it lags by at most ${reads.limit()} of WAL (${reads.oldest()} s of writes at the peak of ${reads.peak()} MB/s). ${balancer.failsOpen() ? "If no replica is healthy, this load balancer sends readers to any host, including the leader" + (cluster.plan().readersRefuseTheLeader() ? ", unless the driver refuses it: see below." : ".") : "If no replica is healthy, readers can't connect, unless your load balancer then uses any host." + (Reads.of(cluster.plan()).fallBack() ? " To let the leader serve them, add the targets for writes to this listener as its backup." : "")}
@elseif(cluster.direct())
| value | |
|---|---|
| port that applications use | ${cluster.writePort()}, TCP |
| targets | ${values.targets(cluster.writePort())} |
| probe | ${values.protocol()} `GET /primary` on port ${Ports.PATRONI}; 200 is healthy, anything else is unhealthy |
| probes | every ${values.probes().intervalSeconds()} s, ${values.probes().threshold()} in a row to change, both ways |
| open sessions to an unhealthy target | ${balancer == Balancer.AZURE ? "it can't close them, see below" : "close them"} |

Only the leader is healthy. The other targets must be unhealthy.
@else
| value | for writes | for reads |
|---|---|---|
| port that applications use | ${cluster.writePort()}, TCP | ${Ports.HAPROXY_READ}, TCP |
| targets | ${values.targets(cluster.writePort())} | ${values.targets(Ports.HAPROXY_READ)} |
| probe | HTTP `GET /alive` on port ${Ports.HAPROXY_HEALTH}; 200 is healthy | the same |
| probes | every ${values.probes().intervalSeconds()} s, ${values.probes().threshold()} in a row to change, both ways | the same |
| open sessions to an unhealthy target | ${balancer == Balancer.AZURE ? "it can't close them, see below" : "close them"} | the same |

Every target is healthy while HAProxy runs there. HAProxy itself finds the leader.
@endif


@if(balancer == Balancer.AWS)
- Target group: protocol TCP, target type `ip`, `HealthCheckProtocol` ${cluster.direct() ? values.protocol() : "HTTP"}, `HealthCheckPort`, `HealthCheckPath` and `HealthCheckIntervalSeconds` as above, `HealthyThresholdCount` and `UnhealthyThresholdCount` as above, `HealthCheckTimeoutSeconds` 2 (it can't exceed the interval). Turn cross-zone load balancing on.
- Load balancer: internal, with a listener and a target group for each port. It needs a subnet in the Availability Zone of **every** target. A target in a zone that isn't enabled is `unused` and never gets a connection${cluster.direct() ? ", even if it's the leader" : ""}.
- Closing sessions: leave `target_health_state.unhealthy.connection_termination.enabled` at `true`. The load balancer then answers the client's next packet with a reset. Set `deregistration_delay.connection_termination.enabled` to `true` for the same effect when you remove a target.@if(cluster.plan().readsThroughBalancer()) For reads, set `target_health_state.unhealthy.connection_termination.enabled` to `false` and `target_health_state.unhealthy.draining_interval_seconds` to 300, so that a lagging replica keeps its readers for a while. What happens to them afterwards is not proven.@endif **The load balancer doesn't close sessions while no target is healthy.**@if(cluster.direct()) That is the case after the leader's host has failed. These sessions hang until the client's own timeouts below end them.@endif
- Source addresses: probes and application connections both come from the load balancer's own addresses. ${values.probedFromAnyApplication() ? "The firewall assumes that these are in the application subnets, `" + values.probeNetworks() + "`, and lets all of them probe. Enter the load balancer's subnets instead (`balancerCidrs`)." : "The firewall accepts it from `" + values.probeNetworks() + "`."} Leave `preserve_client_ip.enabled` and `proxy_protocol_v2.enabled` at `false`.
- **Security group of the load balancer:** it alone decides which applications can connect, because the hosts can't tell them apart. **You can only assign it when you create the load balancer.** Inbound: ${values.listenerPorts()} from the application subnets. Outbound: ${values.targetPorts()} to the targets. The probes also need this rule.
- Security group of the hosts: ${values.targetPorts()} from the load balancer's group, and ${Ports.POSTGRESQL}, ${Ports.PATRONI}, ${Ports.ETCD_CLIENT} and ${Ports.ETCD_PEER} from each other.
- **If no target is healthy, it sends connections to any of them.** ${cluster.direct() ? "So clients can reach a replica until the new leader has been probed, and for a while after that. `target_session_attrs=read-write` below makes them refuse it." : "HAProxy still finds the leader then."}
@elseif(balancer == Balancer.AZURE)
- Load balancer: internal, Standard SKU, with the probe's `intervalInSeconds` and `probeThreshold` as above. Turn on TCP reset on idle timeout, and make the idle timeout longer than the pauses in your sessions. Leave `noHealthyBackendsBehavior` at `AllProbedDown`.
- Source addresses: it probes from 168.63.129.16, which the cluster's firewall accepts. A network security group must also allow that address (`AzureLoadBalancer`) and the application subnets.
- **The load balancer doesn't close sessions to an unhealthy target.** ${cluster.direct() ? "Patroni closes them when the host stops being the leader. Sessions to a failed host hang until the client's own timeouts below end them." : "HAProxy closes sessions to a failed leader. Sessions through a failed HAProxy host hang until the client's own timeouts below end them."}
@elseif(balancer == Balancer.GCP)
- Health check: type ${cluster.direct() ? values.protocol() : "HTTP"}.
- Backend service: `--connection-persistence-on-unhealthy-backends=NEVER_PERSIST` closes sessions to an unhealthy target.@if(cluster.plan().readsThroughBalancer()) Set it for writes only, so that a lagging replica keeps its readers.@endif
- Source addresses: it probes from 35.191.0.0/16 and 130.211.0.0/22. The cluster's firewall accepts them, and a VPC firewall rule must, too.
- Packets arrive with the load balancer's address as their destination. The guest agent in Google's Debian images adds that address to the hosts. A custom image needs that agent.
- **If no target is healthy, it sends connections to any of them.** ${cluster.direct() ? "So clients can reach a replica until the new leader has been probed. `target_session_attrs=read-write` below makes them refuse it." : "HAProxy still finds the leader then."}
@else
- Source addresses: it probes from its own addresses. ${values.probedFromAnyApplication() ? "The firewall assumes that these are in the application subnets, `" + values.probeNetworks() + "`, and lets all of them probe. Enter the load balancer's subnets instead (`balancerCidrs`)." : "The firewall accepts it from `" + values.probeNetworks() + "`."}
- Closing sessions: in HAProxy, this is `on-marked-down shutdown-sessions`, in F5 BIG-IP `service-down-action reset`.
@endif
- ${balancer == Balancer.AWS ? "AWS recommends that targets don't use the load balancer themselves. With client IP preservation, a connection that comes back to its own host gets no answer." : "The targets must not use the load balancer themselves. It may send a connection back to its own host, which then gets no answer."}
