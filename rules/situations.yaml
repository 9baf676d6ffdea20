# Real-world situations, and what a senior DBA would recommend. They were written before the rules and test them.
# Where the two differed, a comment that starts with "Judged" says which one changed, and why.
# --- small, and not urgent ---
- id: monitoring
  title: Zabbix and its database
  told: Agents resend data after an outage, and we check on the database during office hours.
  answers: { criticality: internal, workload: small, connections: under-100, rto: minutes, rpo: minutes, failover-errors: tolerated, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [backups-by-hand, async-can-lose-commits]
  because: This is the article's own example of a cluster that only needs Keepalived.
- id: lab
  title: A lab
  told: Students build it, break it and rebuild it.
  answers: { criticality: lab, workload: small, write-load: low, connections: under-100, availability: best-effort, rto: minutes, rpo: minutes, failover-errors: tolerated, team: none }
  expected: { footprint: simple-3, entry: keepalived }
  says: [updates-wait-for-somebody]
  because: No one depends on it, and three hosts are enough to learn everything.
- id: wiki
  title: A company wiki on Debian 12
  told: Colleagues can do without it for an hour, and we aren't allowed to upgrade yet.
  answers: { criticality: internal, workload: small, write-load: low, connections: under-100, failover-errors: tolerated, platform: debian-12 }
  expected: { footprint: simple-3, entry: keepalived }
  says: [debian-12-needs-the-old-api]
  because: A small internal tool only needs the simple design. The report must mention the known bug on its platform.
- id: two-servers
  title: Two servers and no third
  told: We've bought two servers for the ticket system, and that's all we have.
  answers: { criticality: internal, workload: small, connections: under-100, failover-errors: tolerated, hosts: two }
  expected: { blocked: two-hosts-have-no-quorum }
  because: Two hosts can't elect a leader when one fails. They need a third machine, even a small one.
- id: two-servers-and-a-small-one
  title: Two servers and a small virtual machine
  told: The ticket system gets two servers. A small machine could run next to the monitoring.
  answers: { criticality: internal, workload: small, connections: under-100, failover-errors: tolerated, hosts: two-and-witness }
  expected: { footprint: simple-2w, entry: keepalived }
  says: [one-replica-only]
  because: etcd needs a third member for its quorum. The witness needs a disk that flushes reliably, but no copy of the data.
- id: factory
  title: Production records on two servers
  told: One server in each of the plant's two server rooms, and a small box in the office. We can't lose any committed data.
  answers: { criticality: business, availability: "99.9", rpo: zero, hosts: two-and-witness, failure-domains: separate }
  expected: { footprint: simple-2w, entry: keepalived }
  says: [one-replica-only, synchronous-commits-wait, without-a-standby-one-copy]
  because: One replica confirms each commit. While it's down, writes continue with a single copy, and the report must say so.
- id: two-servers-for-two-losses
  title: Two servers and a witness, and any two may fail
  told: Management wants to survive the loss of any two machines.
  answers: { host-failures: two, hosts: two-and-witness }
  expected: { blocked: two-failures-need-more-hosts }
  because: Losing two machines means losing two of three etcd members, and possibly both copies of the data.
# --- a department depends on it ---
- id: nothing-answered
  title: No answers at all
  told: A department's application, and no one has thought about the rest.
  answers: {}
  expected: { footprint: simple-3, entry: keepalived }
  says: [backups-by-hand, unknown-hardware-may-be-shared]
  because: Nothing here calls for HAProxy or more than three hosts. Five more machines would only save a second per failover.
- id: department-grows
  title: A department's application that will read from replicas
  told: Our contract says 99.95%, and reports should run on replicas next year.
  answers: { availability: "99.95", read-scaling: planned }
  expected: { footprint: full-3, entry: keepalived }
  says: [replica-reads-lag]
  because: This is the article's argument about growth. With HAProxy in place, a read endpoint is one more port. Nothing calls for dedicated hosts.
- id: ministry-four-hosts
  title: A public register with four hosts
  told: We get four virtual machines and have promised 99.95%.
  answers: { availability: "99.95", hosts: three, failure-domains: shared }
  expected: { footprint: full-3, entry: keepalived }
  says: [shared-hardware-is-one-failure, availability-not-met, full-3-shares-its-fate]
  because: An SLA like this calls for HAProxy. The shared hardware is the greater risk, and no size meets the SLA on it.
  # Judged: The expectation changed. It was the simple design, but an SLA matters just as much on shared hardware.
- id: contract-with-a-database-team
  title: The same SLA with a database team
  told: Our contract says 99.95%, and a DBA is on call day and night.
  answers: { availability: "99.95", team: dba-on-call }
  expected: { footprint: full-3, entry: keepalived }
  because: A better team is no reason for a weaker design.
- id: intolerant-accounting
  title: Accounting that can't repeat transactions
  told: Every broken transaction is an incident for us.
  answers: { failover-errors: not-tolerated, rpo: zero }
  expected: { footprint: full-3, entry: keepalived }
  says: [clients-have-to-retry, synchronous-commits-wait]
  because: HAProxy closes sessions to a failed leader at once. But first, the report must say that no design keeps a transaction alive.
- id: live-dashboards
  title: Dashboards with data that is seconds old
  told: We have three hosts. Dashboards read from replicas and can't be more than seconds behind.
  answers: { read-scaling: now, read-age: seconds, hosts: three, work: mixed }
  expected: { footprint: full-3, entry: keepalived }
  says: [replica-reads-lag, replica-reads-can-end, full-3-shares-its-fate]
  because: HAProxy has to route these reads and leave out lagging replicas. It can run on the same three hosts.
- id: pooling
  title: Many small services that share connections
  told: A hundred services each have their own pool, and together that's too many connections.
  answers: { routing: pooling, pooler: transaction, connections: over-500 }
  expected: { footprint: simple-3, entry: keepalived }
  says: [transactions-share-connections]
  because: PgBouncer runs beside PostgreSQL, so the virtual IP serves both.
- id: erp-on-a-san
  title: An ERP system with 800 connections on a SAN
  told: We have three hosts with disks on the array. The system brings in our revenue, and we've promised 99.95%.
  answers: { criticality: revenue, availability: "99.95", connections: over-500, storage: san, hosts: three, failure-domains: shared }
  expected: { footprint: full-3, entry: keepalived }
  says: [etcd-shares-slow-disks-of-the-full-design, many-connections-by-hand, shared-hardware-is-one-failure, availability-not-met]
  because: It earns revenue, so HAProxy is worth running. The biggest problems will be etcd's disk and the memory for 800 processes, and one array under all three hosts can't deliver 99.95%.
# --- workloads ---
- id: warehouse-on-disks
  title: A 5 TB data warehouse on hard disks
  told: We load it at night and query it during the day. An hour without it costs little.
  answers: { criticality: internal, workload: large, work: analytics, storage: hdd, connections: under-100, rto: minutes, rpo: minutes, failover-errors: tolerated, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [rebuild-takes-hours, etcd-on-slow-disks]
  because: Three hosts are enough. Rebuilding a lost copy takes most of a day, and people need to know that beforehand.
- id: analytics-on-replicas
  title: Analysts who read from replicas
  told: Reports run on replicas for an hour and can use data that is minutes old.
  answers: { workload: large, work: analytics, read-scaling: now, read-age: minutes, rto: minutes, connections: under-100 }
  expected: { footprint: full-3, entry: keepalived }
  says: [feedback-lets-the-leader-grow, replica-reads-lag, rebuild-takes-hours]
  because: Reads need an endpoint of their own, and long queries need time to finish. Memory and planner settings are tuned for analytics, not for short transactions.
- id: telemetry
  title: Telemetry with 20 MB of WAL per second
  told: Devices send data around the clock and resend what wasn't accepted. We can use as many hosts as it takes.
  answers: { criticality: business, workload: large, write-load: heavy, failover-errors: tolerated, rpo: minutes, storage: nvme }
  expected: { footprint: simple-6, entry: keepalived }
  says: [rebuild-takes-hours, async-can-lose-commits]
  because: etcd would have to wait behind all that WAL, so it gets its own hosts. Nothing calls for HAProxy.
  # Judged: The expectation changed. It was eight hosts, because no size had dedicated etcd hosts without HAProxy. Now there is one.
- id: telemetry-on-three
  title: Telemetry on three hosts
  told: It's the same system, but the plant only has room for three hosts.
  answers: { criticality: internal, workload: large, write-load: heavy, failover-errors: tolerated, rto: minutes, rpo: minutes, storage: nvme, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [etcd-beside-heavy-writes, rebuild-takes-hours]
  because: There's no host left for etcd, so it gets its own disk.
# --- it earns revenue ---
- id: saas
  title: A revenue-earning service with read replicas
  told: We've promised 99.95%, and web pages read from replicas from day one. Debian, in our own racks.
  answers: { criticality: revenue, availability: "99.95", read-scaling: now, failure-domains: separate }
  expected: { footprint: full-5, entry: keepalived }
  says: [replica-reads-lag]
  because: A failed HAProxy host only affects HAProxy here. Nothing calls for dedicated etcd hosts.
- id: booking-on-three
  title: Bookings on three hosts
  told: Every minute of downtime costs orders. We have three hosts, and someone maintains them during office hours.
  answers: { criticality: revenue, hosts: three }
  expected: { footprint: full-3, entry: keepalived }
  says: [unknown-hardware-may-be-shared, full-3-shares-its-fate]
  because: The article's central case. HAProxy beside Keepalived is not overkill where downtime costs money, and two more small hosts would separate the layers.
- id: bookings-that-poll
  title: Bookings with clients that retry
  told: The same three hosts, but we've promised nothing, and clients try again after an error.
  answers: { criticality: revenue, availability: best-effort, failover-errors: tolerated, hosts: three }
  expected: { footprint: full-3, entry: keepalived }
  says: [full-3-shares-its-fate]
  because: Downtime still costs orders, so HAProxy is worth running.
- id: bookings-on-two
  title: Bookings on two servers and a witness
  told: Every minute of downtime costs orders. We have two servers and a small third machine.
  answers: { criticality: revenue, hosts: two-and-witness }
  expected: { footprint: full-2w, entry: keepalived }
  says: [one-replica-only, full-2w-shares-its-fate]
  because: The cost of an outage decides the design. The number of hosts decides only its size.
- id: control-room
  title: A control room on three hosts
  told: Everything stops without it. Three hosts, 99.99% by contract, and DBAs on call.
  answers: { criticality: mission-critical, availability: "99.99", rto: 30s, rpo: zero, hosts: three, team: dba-on-call }
  expected: { footprint: full-3, entry: keepalived }
  says: [synchronous-commits-wait, full-3-shares-its-fate]
  because: It's mission-critical and has a strict SLA. These are the two other cases in which the article runs HAProxy beside Keepalived.
- id: shop
  title: An online shop with a database team
  told: We've promised 99.99%, can't lose an order and must be back within 30 seconds. Web pages read from replicas.
  answers: { criticality: revenue, availability: "99.99", rto: 30s, rpo: zero, read-scaling: now, team: dba-on-call }
  expected: { footprint: full-8, entry: keepalived }
  says: [synchronous-commits-wait, replica-reads-lag]
  because: With only 53 minutes of downtime a year, no single failure should take down PostgreSQL, etcd and HAProxy together.
- id: shop-on-five
  title: The same online shop with five hosts
  told: We won't get more than five hosts.
  answers: { criticality: revenue, availability: "99.99", rto: 30s, rpo: zero, read-scaling: now, team: dba-on-call, hosts: five }
  expected: { footprint: full-5, entry: keepalived }
  says: [synchronous-commits-wait]
  because: etcd moves to the database hosts. The report shows what three more hosts would add.
- id: shop-on-two
  title: A small online shop on two servers and a witness
  told: We have two servers and a small third machine, and web pages read from the replica.
  answers: { criticality: revenue, read-scaling: now, read-fallback: leader, hosts: two-and-witness }
  expected: { footprint: full-2w, entry: keepalived }
  says: [one-replica-only, fallback-loads-the-leader]
  because: Reads need HAProxy, which runs on both servers. There's only one replica to read from.
- id: shop-with-nobody
  title: An online shop that no one maintains
  told: It brings in our revenue on three machines of our own, and the agency that built it is gone.
  answers: { criticality: revenue, team: none, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [nobody-on-duty, updates-wait-for-somebody]
  because: Without maintenance, every extra component is one more thing that can break and stay broken. They need someone to run it, or a managed service.
- id: four-nines-with-nobody
  title: Four nines and no one to maintain it
  told: The contract says 99.99%. No one is on call, and no one knows PostgreSQL.
  answers: { availability: "99.99", team: none }
  expected: { footprint: simple-3, entry: keepalived }
  says: [nobody-on-duty, availability-not-met]
  because: No design can keep that promise without people. With fewer programs, there's less to neglect.
- id: hospital
  title: Hospital records
  told: Our contract says 99.99%, a database team is on call around the clock, and we can't lose any committed data.
  answers: { criticality: mission-critical, availability: "99.99", rto: 60s, rpo: zero, team: dba-on-call, failure-domains: separate }
  expected: { footprint: full-8, entry: keepalived }
  says: [synchronous-commits-wait, nothing-stops-a-hanging-leader]
  because: This is the article's case for eight machines, where a failed host affects only one layer.
- id: payments
  title: Payments that survive two failed hosts
  told: We can't lose a single payment, even if two database hosts fail at once.
  answers: { criticality: mission-critical, availability: "99.99", rto: 30s, rpo: zero, failover-errors: not-tolerated, host-failures: two, failure-domains: separate, storage: nvme, team: dba-on-call }
  expected: { footprint: full-8, entry: keepalived }
  says: [two-synchronous-standbys-wait-for-the-slower, clients-have-to-retry]
  because: Both standbys confirm each commit, and etcd runs on other hosts.
- id: two-losses-on-five
  title: Five hosts, and any two may fail
  told: We have five hosts, and two of the database hosts may fail.
  answers: { host-failures: two, hosts: five }
  expected: { footprint: simple-4w, entry: keepalived }
  because: Five etcd members keep their majority when two fail.
- id: five-nines
  title: Five nines
  told: The tender says 99.999%.
  answers: { criticality: mission-critical, availability: "99.999", rto: 30s, rpo: zero, team: dba-on-call, failure-domains: separate }
  expected: { footprint: full-8, entry: keepalived }
  says: [five-nines-are-not-one-cluster]
  because: This is the best design we have, and the report must clearly say that it isn't enough.
- id: four-nines-in-office-hours
  title: Four nines and office hours
  told: Sales promised 99.99%, and our administrators go home at five.
  answers: { criticality: revenue, availability: "99.99" }
  expected: { footprint: full-8, entry: keepalived }
  says: [availability-not-met]
  because: The design matches the SLA. But one unattended outage at night breaks the SLA, and the report must say that first.
# --- clouds ---
- id: saas-on-aws
  title: A service in three AWS zones
  told: Our drivers can list several hosts. We have one machine in each zone, and the service brings in our revenue.
  answers: { criticality: revenue, network: aws, sites: three, drivers: multi-host }
  expected: { footprint: simple-3, entry: multi-host }
  says: [managed-service-in-clouds, hosts-spread-over-sites]
  because: Drivers that know every host need neither a load balancer nor HAProxy. With a host in each zone, the cluster survives the loss of a zone. A managed service is worth a look first.
- id: aws-readers
  title: AWS with one endpoint for reads
  told: We want one endpoint for writes and one for reads, as we've had elsewhere.
  answers: { network: aws, read-scaling: now, drivers: single-host }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [cloud-balancer-is-not-proven, replica-reads-lag, managed-service-in-clouds]
  because: AWS's load balancer can have a listener for writes and one for reads. That's all they asked for, so they don't need HAProxy.
- id: aws-traffic-control
  title: AWS with connection limits per application
  told: Every application has its own connection limit, and sessions to a failed leader must be closed.
  answers: { network: aws, routing: advanced }
  expected: { footprint: full-3, entry: cloud-lb }
  says: [traffic-control-by-hand, cloud-balancer-is-not-proven]
  because: Only a proxy can limit connections. AWS's load balancer can't.
- id: azure-zero-loss
  title: Azure with three machines and zero data loss
  told: We have three virtual machines behind the internal load balancer and can't lose a commit.
  answers: { network: azure, hosts: three, rpo: zero }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [cloud-balancer-is-not-proven, synchronous-commits-wait]
  because: The load balancer sends connections straight to PostgreSQL, which takes care of confirming commits.
- id: azure-readers
  title: Azure with one endpoint for reads
  told: Web pages read from replicas behind the internal load balancer.
  answers: { network: azure, read-scaling: now, drivers: single-host }
  expected: { footprint: full-3, entry: cloud-lb }
  says: [cloud-balancer-is-not-proven, replica-reads-lag]
  because: Azure's load balancer can't use one port of a machine in two rules, so HAProxy provides a separate port for reads.
- id: four-nines-on-gcp
  title: Four nines behind Google's load balancer
  told: It handles the payments of all branches. We can't lose a commit, and a database team is on call day and night.
  answers: { criticality: mission-critical, availability: "99.99", rpo: zero, network: gcp, team: dba-on-call, failure-domains: separate }
  expected: { footprint: simple-6, entry: cloud-lb }
  says: [synchronous-commits-wait, cloud-balancer-is-not-proven]
  because: Google's load balancer replaces HAProxy, but it doesn't separate etcd from PostgreSQL. That takes three small etcd hosts.
- id: two-losses-and-drivers
  title: Any two database hosts may fail, and drivers know every host
  told: Two hosts can be down at once, one in maintenance and one broken. All our drivers accept a list.
  answers: { criticality: revenue, host-failures: two, drivers: multi-host, team: dba-on-call }
  expected: { footprint: simple-6, entry: multi-host }
  says: [unknown-hardware-may-be-shared]
  because: To survive two failures, you need a third copy and etcd on other hosts, but not HAProxy.
- id: azure-with-nobody
  title: Azure with no one on call
  told: We're three developers without an operations team. It should just work.
  answers: { network: azure, team: none, criticality: business }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [managed-service-first, nobody-on-duty]
  because: They should use a managed service. If they build their own cluster anyway, it should have as few components as possible.
- id: gcp-pooling
  title: Google Cloud with a pooler
  told: Our cloud functions open thousands of short connections.
  answers: { network: gcp, routing: pooling, pooler: transaction }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [transactions-share-connections, cloud-balancer-is-not-proven]
  because: PgBouncer runs beside PostgreSQL, and the load balancer already finds the leader.
- id: small-cloud
  title: A small cloud without a useful load balancer
  told: We use OpenStack, with one address in the connection string.
  answers: { network: openstack, drivers: single-host }
  expected: { footprint: simple-3, entry: keepalived }
  says: [other-cloud-has-to-allow-the-address]
  because: A virtual IP can move there once the provider allows it on each port. If not, the drivers have to know every host.
- id: small-cloud-multi-host
  title: A small cloud, and drivers that know every host
  told: We have three machines at a provider that doesn't forward traffic to additional addresses.
  answers: { network: other-cloud, drivers: multi-host }
  expected: { footprint: simple-3, entry: multi-host }
  because: This design has no virtual IP, so the provider doesn't need to support one.
# --- routed, several sites, Kubernetes ---
- id: routed-behind-a-balancer
  title: Several subnets behind an existing load balancer
  told: Our network team runs the load balancers, and they support HTTP health checks.
  answers: { network: routed, load-balancer: existing, drivers: single-host }
  expected: { footprint: simple-3, entry: external-lb }
  says: [balancer-is-not-proven]
  because: The load balancer checks the databases itself. HAProxy behind it would only add a hop.
- id: pods-that-use-it
  title: Applications in Kubernetes, databases on hosts
  told: Our pods are in routed networks, and their drivers can list several hosts.
  answers: { network: routed, drivers: multi-host }
  expected: { footprint: simple-3, entry: multi-host }
  because: The drivers find the leader themselves. HAProxy would have nothing to do.
- id: database-in-kubernetes
  title: The database itself in Kubernetes
  told: Everything we have runs in the cluster, and PostgreSQL should too.
  answers: { platform: kubernetes }
  expected: { blocked: kubernetes-takes-an-operator }
  because: Pods aren't hosts. In Kubernetes, an operator does what these files do.
- id: bank-over-two-sites
  title: Zero data loss across two data centres
  told: We have two data centres, and losing either of them can't cost us a transaction.
  answers: { criticality: mission-critical, availability: "99.99", rpo: zero, sites: two, team: dba-on-call }
  expected: { blocked: zero-loss-needs-a-third-site }
  because: The standby that confirms a commit may be in the same site as the leader, and one of the two sites has the etcd majority.
- id: two-sites-with-a-loss
  title: Two data centres that can lose a little
  told: The second site is for emergencies. Someone will decide when to use it.
  answers: { sites: two, rpo: minutes }
  expected: { footprint: simple-3, entry: keepalived }
  says: [two-sites-fail-over-by-decision]
  because: The cluster stays in one site. The second site needs a standby cluster and someone to make the decision.
- id: bank-over-three-sites
  title: Zero data loss across three sites
  told: We have three data centres less than 5 ms apart, and our drivers know every host.
  answers: { criticality: mission-critical, availability: "99.99", rpo: zero, sites: three, network: routed, drivers: multi-host, team: dba-on-call, failure-domains: separate }
  expected: { footprint: simple-3, entry: multi-host }
  says: [hosts-spread-over-sites, synchronous-commits-wait, commits-cross-sites]
  because: Each site has one host, and another site confirms each commit. Any one site can fail.
- id: reads-over-three-sites
  title: Three sites with read replicas and one address
  told: We have one network across three zones, and web pages read from replicas.
  answers: { criticality: revenue, sites: three, read-scaling: now, rpo: zero }
  expected: { footprint: full-3, entry: keepalived }
  says: [hosts-spread-over-sites, replica-reads-lag]
  because: Each site has one host that runs everything. Two dedicated HAProxy hosts in two of the sites wouldn't add anything.
# --- less than a cluster ---
- id: tool-without-staff
  title: An internal tool that no one looks at
  told: We've promised nothing, and no one is on call.
  answers: { criticality: internal, availability: best-effort, team: none }
  expected: { footprint: simple-3, entry: keepalived }
  says: [one-server-may-do-without-staff]
  because: One server with backups serves them better than twelve services that no one maintains. The cluster is the second choice.
- id: two-servers-by-hand
  title: Two servers, and someone to switch them
  told: We'll never get a third machine. Half an hour of downtime is fine.
  answers: { hosts: two, rto: minutes, team: dba-on-call }
  expected: { blocked: two-hosts-have-no-quorum }
  says: [two-servers-promote-manually]
  because: A streaming standby that a person promotes is the usual answer. Automatic failover would risk two primaries.
# --- a site that only votes, and distant sites ---
- id: two-rooms-and-a-vote
  title: Two data centres and a small third site
  told: We can't lose a commit. The third site can run a small machine, but must not hold our data.
  answers: { criticality: mission-critical, rpo: zero, sites: two-and-witness, hosts: five, team: dba-on-call }
  expected: { footprint: full-4w, entry: keepalived, placement: three-sites, synchronous-node-count: "2" }
  says: [witness-site-only-votes]
  because: With 2+2+1, either data centre can fail. Two standbys confirm each commit, so one of them is in the other site.
- id: two-rooms-and-a-vote-on-three
  title: The same sites with three hosts
  told: We have one server in each data centre, and a small machine in the office.
  answers: { sites: two-and-witness, hosts: three }
  expected: { footprint: simple-2w, entry: keepalived, placement: three-sites }
  says: [witness-site-only-votes, one-replica-in-the-other-site]
  because: The third site only votes, so there are two copies of the data.
- id: three-continents
  title: Sites that are 140 ms apart
  told: We have data centres in Europe, America and Asia.
  answers: { sites: distant }
  expected: { footprint: simple-3, entry: keepalived, placement: together }
  says: [distant-sites-get-a-standby-cluster]
  because: The cluster belongs in one region. Another region gets a standby cluster that someone promotes.
- id: distant-without-loss
  title: Distant sites and zero data loss
  told: Our second region is 80 ms away, and we can't lose a commit.
  answers: { criticality: revenue, sites: distant, rpo: zero }
  expected: { footprint: full-5, entry: keepalived, placement: together }
  says: [distant-sites-get-a-standby-cluster, zero-loss-ends-at-the-region]
  because: Zero loss holds for a failed host. The report must say that it doesn't hold for a failed region.
# --- what is there already ---
- id: hetzner
  title: Three cloud servers at Hetzner
  told: They share a private network, and our application takes one address.
  answers: { network: other-cloud, hosts: three }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [provider-balancer-is-not-proven, managed-service-elsewhere]
  because: VRRP can't move an address there, but the provider's load balancer can ask Patroni for the leader.
- id: routed-without-a-balancer
  title: Three subnets and no load balancer
  told: Each rack has its own subnet, and our application takes one address.
  answers: { network: routed, hosts: three, load-balancer: none, drivers: single-host }
  expected: { footprint: full-5, entry: keepalived }
  says: [routed-needs-two-more-hosts]
  because: Two small HAProxy hosts in one subnet can share a virtual IP. The report must say that these are extra hosts.
- id: routed-sites-without-a-balancer
  title: Three routed sites and no load balancer
  told: Each site has its own subnet, and we must survive the loss of any site.
  answers: { network: routed, sites: three, load-balancer: none }
  expected: { footprint: full-3, entry: multi-host }
  says: [routed-sites-share-no-address]
  because: A virtual IP would depend on one site. With HAProxy on every host, any address leads to the leader.
- id: existing-balancer
  title: A pair of F5s that the network team runs
  told: All our services are behind them. The database earns revenue and has read replicas.
  answers: { criticality: revenue, read-scaling: now, load-balancer: existing }
  expected: { footprint: simple-3, entry: external-lb }
  says: [balancer-is-not-proven]
  because: Their load balancer does the work of both HAProxy and Keepalived.
- id: existing-etcd
  title: An etcd cluster that other databases use
  told: We already run etcd for two other Patroni clusters.
  answers: { etcd: existing, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [existing-etcd-by-hand]
  because: They can share it. The report must say how, and that the files install their own.
- id: existing-etcd-and-two-servers
  title: Two servers and an existing etcd
  told: We have two database servers, and etcd runs on three other machines.
  answers: { etcd: existing, hosts: two }
  expected: { blocked: two-hosts-need-your-etcd }
  says: [two-servers-use-your-etcd]
  because: Their etcd provides the quorum, so two Patroni members can fail over automatically.
# --- special needs ---
- id: ledger
  title: A ledger that would rather stop than lose
  told: A commit must never exist on only one disk.
  answers: { criticality: revenue, rpo: zero, without-standby: stop, hosts: three }
  expected: { footprint: full-3, entry: keepalived, synchronous-strict: "on" }
  says: [commits-wait-without-a-standby]
  because: This is what Patroni's strict synchronous mode is for. With two standbys, one can fail.
- id: ledger-on-two
  title: The same ledger on two servers and a witness
  told: We only have two servers for the data.
  answers: { rpo: zero, without-standby: stop, hosts: two-and-witness }
  expected: { footprint: simple-2w, entry: keepalived, synchronous-strict: "on" }
  says: [rto-not-met]
  because: Writes stop whenever either server is down, and the report must say that first.
- id: month-end-reports
  title: Reports that run for hours
  told: Accounting's reports must not be cancelled or slow down the application.
  answers: { work: mixed, reporting: replica, hosts: three }
  expected: { footprint: simple-3, entry: keepalived, reporting-replica: "on" }
  says: [reports-get-a-replica]
  because: One replica pauses replay for reports and is never promoted. Its address doesn't change, so it needs no HAProxy.
- id: timescale
  title: Zabbix with TimescaleDB
  told: The extension must be loaded when PostgreSQL starts.
  answers: { criticality: internal, extensions: preloaded, hosts: three }
  expected: { footprint: simple-3, entry: keepalived, preload: "on" }
  says: [extensions-are-preloaded]
  because: Every database host needs the same package, and Patroni must own the setting.
