# These rules use the require, suffice, favour, failover and block effects to choose the design.
# Weights are estimates. The lead of the deciding rule opens the verdict. Each reason appears in "Why this design", under
# the topic of its first condition. For the deciding rule, the message row.decides.<id> replaces it, if there is one.
# --- only the full design meets the requirement ---
- id: reads-need-a-read-pool
  when: { read-scaling: [now], network: [same-l2, openstack], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { require: full }
  lead: You read from replicas, and a virtual IP alone only reaches the leader.
  because: To read from replicas, you need HAProxy's read port. A virtual IP alone always points to the leader.
  sources: [article, patroni-rest-api]
- id: azure-reads-need-a-read-pool
  when: { read-scaling: [now], network: [azure], drivers: [single-host, unknown] }
  then: { require: full }
  lead: You read from replicas, and Azure's load balancer can't tell reads from writes on one backend port.
  because: On Azure, separate ports for writes and reads require HAProxy. Without floating IP, Azure's load balancer can't use the same backend port in two rules.
  sources: [azure-frontends, judgement]
- id: routed-needs-haproxy
  when: { network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { require: full }
  lead: Your hosts are in several subnets, and a virtual IP can't follow the leader between them.
  because: An IP address can't follow the leader into another subnet, so you need HAProxy to route connections.
  sources: [keepalived, patroni-rest-api]
- id: traffic-control-needs-a-router
  when: { routing: [advanced] }
  then: { require: full }
  lead: You want to control traffic, and that takes a proxy.
  because: HAProxy queues the connections above its limit, and has separate ports for reads and writes. For per-role limits, PostgreSQL is enough (ALTER ROLE with CONNECTION LIMIT).
  sources: [article, haproxy]
- id: intolerant-clients-get-full
  when: { failover-errors: [not-tolerated] }
  then: { require: full }
  lead: A broken connection is an incident for you, so a failure shouldn't leave your applications hanging.
  because: HAProxy can't keep a connection alive, but it can tell your applications sooner that the leader is gone.
  sources: [article, designs]
# --- the simple design is enough ---
- id: drivers-need-no-router
  when: { drivers: [multi-host], criticality: [lab, internal, business] }
  then: { suffice: simple }
  lead: Your drivers take a list of hosts, so they find the leader themselves.
  because: Multi-host drivers find the leader and the replicas without a proxy.
  sources: [libpq]
- id: an-hour-needs-no-proxy
  when: { rto: [hour], failover-errors: [tolerated], criticality: [business, revenue, mission-critical] }
  then: { suffice: simple }
  lead: You accept an hour's outage and broken connections, so fewer parts matter most.
  because: HAProxy only reports a failure up to 20 s sooner, which is no gain if you can wait an hour.
  sources: [designs, judgement]
# With less at stake, only an SLA or planned reads favour HAProxy enough. For those, wizard.yaml derives no hour.
- id: an-hour-outweighs-the-sla
  when: { rto: [hour], failover-errors: [tolerated], criticality: [lab, internal], availability: ["99.95", "99.99", "99.999"] }
  then: { suffice: simple }
  lead: You accept an hour's outage and broken connections, so fewer parts matter most.
  because: HAProxy only reports a failure up to 20 s sooner, which is no gain if you can wait an hour.
  sources: [designs, judgement]
- id: an-hour-outweighs-planned-reads
  when: { rto: [hour], failover-errors: [tolerated], criticality: [lab, internal], read-scaling: [planned] }
  then: { suffice: simple }
  lead: You accept an hour's outage and broken connections, so fewer parts matter most.
  because: HAProxy only reports a failure up to 20 s sooner, which is no gain if you can wait an hour.
  sources: [designs, judgement]
# With more at stake, a list of hosts only suffices where a load balancer would suffice without it.
- id: drivers-in-a-cloud
  when: { network: [aws, gcp, other-cloud], drivers: [multi-host], criticality: [revenue, mission-critical] }
  then: { suffice: simple }
  lead: Your drivers find the leader themselves, and your cloud's load balancer can route connections if you ever need that.
  because: With multi-host drivers and a load balancer at hand, you can do without another proxy.
  sources: [libpq, judgement]
- id: drivers-on-azure
  when: { network: [azure], read-scaling: [none, planned], drivers: [multi-host], criticality: [revenue, mission-critical] }
  then: { suffice: simple }
  lead: Your drivers find the leader themselves, and your cloud's load balancer can route connections if you ever need that.
  because: With multi-host drivers and a load balancer at hand, you can do without another proxy.
  sources: [libpq, judgement]
- id: drivers-beside-a-balancer
  when: { network: [same-l2, routed, openstack], load-balancer: [existing], drivers: [multi-host], criticality: [revenue, mission-critical] }
  then: { suffice: simple }
  lead: Your drivers find the leader themselves, and your load balancer can route connections if you ever need that.
  because: With multi-host drivers and a load balancer at hand, you can do without another proxy.
  sources: [libpq, judgement]
- id: a-balancer-needs-no-router
  when: { network: [aws, azure, gcp, other-cloud], drivers: [single-host, unknown] }
  then: { suffice: simple }
  lead: Your cloud's load balancer can do HAProxy's main job.
  because: Your cloud's load balancer can query Patroni to find the leader, so you can do without another proxy.
  sources: [patroni-rest-api, judgement]
- id: own-balancer-needs-no-router
  when: { network: [same-l2, routed, openstack], load-balancer: [existing], drivers: [single-host, unknown] }
  then: { suffice: simple }
  lead: You already run a load balancer, which can do HAProxy's main job.
  because: Your load balancer can query Patroni to find the leader, so you can do without another proxy.
  sources: [patroni-rest-api, judgement]
# --- reasons to favour one design ---
- id: mission-critical-favours-full
  when: { criticality: [mission-critical] }
  then: { favour: { design: full, weight: 9 } }
  lead: You can't work without this database, so a failure shouldn't leave your applications hanging.
  because: Every minute counts, so applications should notice a failure quickly.
  sources: [article, judgement]
- id: strict-sla-favours-full
  when: { availability: ["99.95", "99.99", "99.999"] }
  then: { favour: { design: full, weight: 9 } }
  lead: You have promised high availability, so a failure shouldn't leave your applications hanging.
  because: A strict SLA favours HAProxy, so that applications don't wait for a timeout. Our availability estimate doesn't count that wait, so it hardly differs between the designs.
  sources: [article, judgement]
- id: revenue-favours-full
  when: { criticality: [revenue] }
  then: { favour: { design: full, weight: 6 } }
  lead: This database earns your revenue, so a failure shouldn't keep your customers waiting.
  because: Downtime costs orders, so applications should notice a failure quickly.
  sources: [article, judgement]
- id: drivers-leave-gaps
  when: { criticality: [revenue, mission-critical], drivers: [multi-host] }
  then: { favour: { design: full, weight: 1 } }
  lead: Much depends on this database, and a list of hosts only helps while a driver connects.
  because: A list of hosts only helps while a driver connects. It doesn't free a query that waits for a dead leader, or skip a lagging replica.
  sources: [libpq, judgement]
- id: business-favours-full
  when: { criticality: [business] }
  then: { favour: { design: full, weight: 6 } }
  lead: Your business depends on this database, so a failure shouldn't leave your applications hanging.
  because: People depend on this database, so applications should notice a failure quickly.
  sources: [article, judgement]
- id: large-workload-favours-full
  when: { workload: [large] }
  then: { favour: { design: full, weight: 4 } }
  lead: Your database is large, so much work probably depends on it and shouldn't be kept waiting.
  because: A large database usually has much work in progress, which would all wait for a dead leader.
  sources: [article, judgement]
- id: lab-favours-simple
  when: { criticality: [lab] }
  then: { favour: { design: simple, weight: 4 } }
  lead: This is a lab, so fewer parts matter most.
  because: A lab only needs the simplest setup.
  sources: [article]
- id: internal-favours-simple
  when: { criticality: [internal] }
  then: { favour: { design: simple, weight: 2 } }
  lead: This is an internal tool, so it should above all be easy to maintain.
  because: For an internal tool, easy maintenance matters more than a few seconds of waiting.
  sources: [article, judgement]
- id: best-effort-favours-simple
  when: { availability: [best-effort] }
  then: { favour: { design: simple, weight: 1 } }
  lead: You haven't promised any availability, so fewer parts matter most.
  because: You have no availability target that would justify more components.
  sources: [article, judgement]
- id: tolerant-clients-favour-simple
  when: { failover-errors: [tolerated] }
  then: { favour: { design: simple, weight: 2 } }
  lead: Your users can try again after a failover, so fewer parts matter most.
  because: You can tolerate errors during a failover, so a proxy matters less.
  sources: [article]
- id: planned-reads-favour-full
  when: { read-scaling: [planned] }
  then: { favour: { design: full, weight: 2 } }
  lead: You expect to read from replicas within a year.
  because: The reads that you plan are easier to route with HAProxy.
  sources: [article]
- id: planned-reads-need-a-read-port
  when: { read-scaling: [planned], network: [same-l2, openstack], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { favour: { design: full, weight: 8 } }
  lead: You plan to read from replicas, and a virtual IP alone only reaches the leader.
  because: A virtual IP alone can't reach a replica.
  sources: [article, judgement]
- id: nobody-on-duty-favours-simple
  when: { team: [none] }
  then: { favour: { design: simple, weight: 2 } }
  lead: No one is on call, so fewer parts matter most.
  because: Without anyone on call, a cluster should have as few components as possible.
  sources: [judgement]
# --- too few hosts for automatic failover ---
- id: one-host-has-no-failover
  when: { hosts: [one] }
  then: { failover: manual }
  lead: You can only use one database host, so there is nothing to fail over to.
  because: You have one server, so no other host can take over.
  sources: [judgement]
- id: two-hosts-have-no-quorum
  when: { hosts: [two], etcd: [none] }
  then: { failover: manual }
  lead: You have two hosts, and a safe automatic failover needs a third that votes.
  because: Automatic failover needs a majority, and one of two servers isn't a majority. A person has to decide when the second server takes over.
  sources: [etcd-faq]
# --- no design works ---
- id: one-host-survives-no-failure
  when: { host-failures: [two], hosts: [one] }
  then: { block: { message: "One server can't survive a host failure.", change: "Use five hosts to survive two failures, or drop that requirement." } }
  because: At least one database host must be left to take over.
  sources: [judgement]
- id: two-hosts-need-your-etcd
  when: { hosts: [two], etcd: [existing], platform: [debian-12] }
  then: { block: { message: "On Debian 12, Patroni can't safely use an existing etcd.", change: "Choose Debian 13, or “Two plus witness” to get files that install etcd." } }
  because: Patroni 3.0.2 can lose commits with etcd's v3 API, and a current etcd has no other API.
  sources: [etcd3-recording]
- id: two-servers-need-playbooks
  when: { hosts: [two], etcd: [none], platform: [rhel-9, rhel-10] }
  then: { block: { message: "There are no files for two servers on RHEL, Rocky or AlmaLinux.", change: "Choose “Two plus witness”, Debian or Ubuntu. For the first server alone, choose one host." } }
  because: The second server is a standby that you promote by hand. Only the playbooks keep the first server from accepting writes when it returns.
  sources: [judgement]
- id: two-hosts-survive-one-failure
  when: { host-failures: [two], hosts: [two] }
  then: { block: { message: "Two database hosts can't survive the failure of both.", change: "Use more hosts, or accept that the cluster survives only one database host failure." } }
  because: At least one database host must be left to take over.
  sources: [judgement]
- id: two-failures-need-more-hosts
  when: { host-failures: [two], hosts: [two-and-witness, three] }
  then:
    block:
      message: You need at least five hosts to survive any two database host failures.
      change: Use five hosts, or accept that the cluster survives only one database host failure.
  because: etcd needs five members to keep its majority when two of them fail.
  sources: [etcd-faq, judgement]
- id: kubernetes-takes-an-operator
  when: { platform: [kubernetes] }
  then:
    block:
      message: We only generate files for regular servers. In Kubernetes, use an operator instead.
      change: Use CloudNativePG or Zalando's Postgres Operator, which runs Patroni. Or run PostgreSQL on its own hosts and connect to it from Kubernetes.
  because: Pods have no fixed addresses and no systemd services, and Kubernetes moves and restarts them as needed. The usual choice is an operator, which handles pod restarts and records the leader in Kubernetes.
  sources: [cloudnativepg, zalando-operator]
