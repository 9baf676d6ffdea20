# Realistic situations with their expected, model-labelled results. These situations were written before the rules
# and serve as their test cases.
# Where a rule and an expectation disagreed, a comment starting with "Judged" explains which one changed and
# why.
# --- small and not urgent ---
- id: monitoring
  title: Zabbix and its database
  told: Agents resend data after an outage, and we check on the database during office hours.
  answers: { criticality: internal, workload: small, connections: under-100, rto: minutes, rpo: minutes, failover-errors: tolerated, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [async-can-lose-commits]
  because: A small monitoring database can tolerate a short outage, so Keepalived is enough.
- id: lab
  title: A lab
  told: Students build the cluster, break it and rebuild it.
  answers: { criticality: lab, workload: small, write-load: low, connections: under-100, availability: best-effort, rto: minutes, rpo: minutes, failover-errors: tolerated, team: none }
  expected: { footprint: simple-3, entry: keepalived }
  says: [updates-wait-for-somebody]
  because: No one depends on this cluster, and three hosts are enough for learning.
- id: wiki
  title: A company wiki on Debian 12
  told: Staff can do without the wiki for an hour, and we aren't allowed to upgrade yet.
  answers: { criticality: internal, workload: small, write-load: low, connections: under-100, failover-errors: tolerated, platform: debian-12 }
  expected: { footprint: simple-3, entry: keepalived }
  says: [debian-12-needs-the-old-api]
  because: A small internal tool only needs the simple design. The report must mention Patroni's bug with etcd's v3 API on Debian 12.
- id: two-servers
  title: Only two servers
  told: We've bought two servers for the ticket system, and that's all we have.
  answers: { backups: own, criticality: internal, workload: small, connections: under-100, failover-errors: tolerated, hosts: two }
  expected: { footprint: simple-1, entry: direct, standby: server }
  says: [two-servers-promote-manually]
  because: Two hosts can't elect a leader when one fails, so the second server is a standby that a person promotes.
- id: one-server
  title: One server for a wiki
  told: Our wiki has one virtual machine. If it's down for a morning, people wait.
  answers: { criticality: internal, workload: small, connections: under-100, availability: best-effort, rto: minutes, hosts: one }
  expected: { footprint: simple-1, entry: direct, standby: none }
  says: [one-server-has-no-failover]
  because: One server with tested backups is enough. The report must say that nothing fails over.
- id: one-server-for-a-shop
  title: A shop on one server
  told: We can't lose a single order, but we only have one server.
  answers: { criticality: revenue, rpo: zero, hosts: one }
  expected: { footprint: simple-1, entry: direct, synchronous-mode: "off" }
  says: [one-server-has-no-failover, rpo-not-met]
  because: No second host can confirm a commit. The shop gets its files, and the report shows the missed target first.
- id: two-servers-and-a-small-one
  title: Two servers and a small virtual machine
  told: We have two servers for the ticket system. We could run a small VM alongside our monitoring system.
  answers: { criticality: internal, workload: small, connections: under-100, failover-errors: tolerated, hosts: two-and-witness }
  expected: { footprint: simple-2w, entry: keepalived }
  says: [one-replica-only]
  because: etcd needs a third member for its quorum. The witness needs a disk that flushes reliably, but no copy of the data.
- id: factory
  title: Production records on two servers
  told: We have one server in each of the plant's two server rooms, and a small box in the office. We can't lose any committed data.
  answers: { criticality: business, availability: "99.9", rpo: zero, hosts: two-and-witness, failure-domains: separate }
  expected: { footprint: full-2w, entry: keepalived }
  says: [one-replica-only, synchronous-commits-wait, without-a-standby-one-copy]
  because: One replica confirms each commit. While that replica is down, writes continue with a single copy, and the report must say so.
- id: two-servers-for-two-losses
  title: Two servers and a witness that must survive two failures
  told: Management wants the database to survive the failure of any two machines.
  answers: { host-failures: two, hosts: two-and-witness }
  expected: { blocked: two-failures-need-more-hosts }
  because: Losing two machines means losing two of three etcd members, and possibly both copies of the data.
# --- departmental applications ---
- id: nothing-answered
  title: No answers at all
  told: We run a departmental application, and no one has thought about the requirements yet.
  answers: {}
  expected: { footprint: full-3, entry: keepalived }
  says: [unknown-hardware-may-be-shared]
  because: Downtime affects a business application, and HAProxy fits on the same three hosts.
- id: department-grows
  title: A departmental application that will read from replicas
  told: Our contract guarantees 99.95% uptime, and we plan to run reports on replicas next year.
  answers: { availability: "99.95", read-scaling: planned }
  expected: { footprint: full-3, entry: keepalived }
  says: [replica-reads-lag]
  because: The design should allow for growth. With HAProxy in place, a read endpoint is just one more port. Nothing calls for dedicated hosts.
- id: ministry-four-hosts
  title: A public register with four hosts
  told: We have four virtual machines and have promised 99.95% uptime.
  answers: { availability: "99.95", hosts: three, failure-domains: shared }
  expected: { footprint: full-3, entry: keepalived }
  says: [shared-hardware-is-one-failure, availability-not-met]
  because: An SLA like this calls for HAProxy. Shared hardware is the bigger risk, because no cluster on shared hardware can meet this SLA.
  # Judged: We changed the expected result. We first expected the simple design, but an SLA matters just as
  # much on shared hardware.
- id: contract-with-a-database-team
  title: The same SLA with a database team
  told: Our contract promises 99.95% uptime, and a DBA is on call around the clock.
  answers: { availability: "99.95", team: dba-on-call }
  expected: { footprint: full-3, entry: keepalived }
  because: Having a stronger team doesn't justify a weaker design.
- id: intolerant-accounting
  title: An accounting system that can't retry transactions
  told: Every aborted transaction is an incident for us.
  answers: { failover-errors: not-tolerated, rpo: zero }
  expected: { footprint: full-5, entry: keepalived }
  says: [clients-have-to-retry, quorum-commits-wait]
  because: HAProxy closes sessions to a failed leader within seconds. But the report must first point out that no design preserves open transactions during a failover.
- id: live-dashboards
  title: Dashboards with near-real-time data
  told: We have three hosts. Dashboards read from replicas and can't be more than a few seconds behind.
  answers: { read-scaling: now, read-age: seconds, hosts: three, work: mixed }
  expected: { footprint: full-3, entry: keepalived }
  says: [replica-reads-lag, replica-reads-can-end]
  because: HAProxy has to route read-only connections and exclude lagging replicas. HAProxy can run on the same three hosts.
- id: pooling
  title: Many small services that share connections
  told: A hundred services each have their own pool, and together they open too many connections.
  answers: { routing: pooling, pooler: transaction, connections: over-500 }
  expected: { footprint: full-3, entry: keepalived }
  says: [transactions-share-connections]
  because: PgBouncer runs alongside PostgreSQL, and HAProxy needs no hosts of its own.
- id: erp-on-a-san
  title: An ERP system with 800 connections on a SAN
  told: We have three hosts whose disks are on one storage array. Our revenue depends on the system, and we've promised 99.95% uptime.
  answers: { criticality: revenue, availability: "99.95", connections: over-500, storage: san, hosts: three, failure-domains: shared }
  expected: { footprint: full-3, entry: keepalived }
  says: [etcd-on-slow-disks, many-connections-need-a-pool, shared-hardware-is-one-failure, availability-not-met]
  because: The system generates revenue, so HAProxy is worth running. The biggest problems will be etcd's disk and the memory for 800 processes. Three hosts that share one storage array can't deliver 99.95% uptime.
# --- workloads ---
- id: warehouse-on-disks
  title: A 5 TB data warehouse on hard disks
  told: We load the warehouse at night and query it during the day. An hour of downtime doesn't cost us much.
  answers: { backups: own, criticality: internal, workload: large, work: analytics, storage: hdd, connections: under-100, rto: minutes, rpo: minutes, failover-errors: tolerated, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [rebuild-takes-hours, etcd-on-slow-disks]
  because: Three hosts are enough. Rebuilding a failed replica takes most of a day, and operators need to know that beforehand.
- id: analytics-on-replicas
  title: Analysts who read from replicas
  told: Reports run on replicas for an hour and can use data that is a few minutes old.
  answers: { backups: own, workload: large, work: analytics, read-scaling: now, read-age: minutes, rto: minutes, connections: under-100 }
  expected: { footprint: full-3, entry: keepalived }
  says: [feedback-lets-the-leader-grow, replica-reads-lag, rebuild-takes-hours]
  because: Reads need their own endpoint, and long queries need time to finish. Memory and planner settings are tuned for analytics, not for short transactions.
- id: telemetry
  title: Telemetry with 20 MB of WAL per second
  told: Devices send data around the clock and resend anything that wasn't accepted. We can use as many hosts as it takes.
  answers: { backups: own, criticality: business, workload: large, write-load: heavy, failover-errors: tolerated, rpo: minutes, storage: nvme }
  expected: { footprint: full-3, entry: keepalived }
  says: [rebuild-takes-hours, async-can-lose-commits]
  because: etcd's writes would queue behind all that WAL, so etcd needs its own disk.
- id: telemetry-on-three
  title: Telemetry on three hosts
  told: Our devices send data around the clock, but the plant only has room for three hosts.
  answers: { backups: own, criticality: internal, workload: large, write-load: heavy, failover-errors: tolerated, rto: minutes, rpo: minutes, storage: nvme, hosts: three }
  expected: { footprint: simple-3, entry: keepalived }
  says: [etcd-beside-heavy-writes, rebuild-takes-hours]
  because: Without a spare host, etcd needs a dedicated disk.
# --- revenue-critical systems ---
- id: saas
  title: A revenue-generating service with read replicas
  told: We've promised 99.95% uptime, and the website needs read replicas from day one. We run Debian in our own racks.
  answers: { criticality: revenue, availability: "99.95", read-scaling: now, failure-domains: separate }
  expected: { footprint: full-3, entry: keepalived }
  says: [replica-reads-lag]
  because: HAProxy provides the read port on the database hosts. Nothing calls for more hosts.
- id: booking-on-three
  title: Bookings on three hosts
  told: Every minute of downtime costs us orders. We have three hosts, and someone maintains them during office hours.
  answers: { criticality: revenue, hosts: three }
  expected: { footprint: full-3, entry: keepalived }
  says: [unknown-hardware-may-be-shared]
  because: A booking system is a typical use case for HAProxy. Running HAProxy with Keepalived isn't overkill when downtime costs money. Two more small hosts would separate HAProxy from the database.
- id: bookings-that-poll
  title: Bookings with clients that retry
  told: We have the same three hosts but no SLA, and clients retry after an error.
  answers: { criticality: revenue, availability: best-effort, failover-errors: tolerated, hosts: three }
  expected: { footprint: full-3, entry: keepalived }
  because: Downtime still means lost orders, so HAProxy is worth running.
- id: bookings-on-two
  title: Bookings on two servers and a witness
  told: Every minute of downtime costs us orders. We have two servers and a small third machine.
  answers: { criticality: revenue, hosts: two-and-witness }
  expected: { footprint: full-2w, entry: keepalived }
  says: [one-replica-only]
  because: The cost of an outage determines the design. The number of hosts only determines the cluster size.
- id: control-room
  title: A control room on three hosts
  told: Everything stops without the database. We have three hosts, a 99.99% SLA and DBAs on call.
  answers: { criticality: mission-critical, availability: "99.99", rto: 30s, rpo: zero, hosts: three, team: dba-on-call }
  expected: { footprint: full-3, entry: keepalived }
  says: [quorum-commits-wait]
  because: The system is mission-critical and has a strict SLA. Both requirements are reasons to run HAProxy with Keepalived.
- id: shop
  title: An online shop with a database team
  told: We've promised 99.99% uptime, can't lose an order and must be back online within 30 seconds. Our website reads from replicas.
  answers: { criticality: revenue, availability: "99.99", rto: 30s, rpo: zero, read-scaling: now, team: dba-on-call }
  expected: { footprint: full-3, entry: keepalived }
  says: [quorum-commits-wait, replica-reads-lag]
  because: More hosts would neither shorten a failover nor raise the availability.
- id: shop-on-five
  title: The same online shop with five hosts
  told: We won't get more than five hosts.
  answers: { criticality: revenue, availability: "99.99", rto: 30s, rpo: zero, read-scaling: now, team: dba-on-call, hosts: five }
  expected: { footprint: full-3, entry: keepalived }
  says: [quorum-commits-wait]
  because: Five hosts are a limit, and three meet the same requirements.
- id: shop-on-two
  title: A small online shop on two servers and a witness
  told: We have two servers and a small third machine, and our website reads from the replica.
  answers: { criticality: revenue, read-scaling: now, read-fallback: leader, hosts: two-and-witness }
  expected: { footprint: full-2w, entry: keepalived }
  says: [one-replica-only, fallback-loads-the-leader]
  because: Read routing needs HAProxy, which runs on both servers. There's only one replica to read from.
- id: shop-with-nobody
  title: An online shop that no one maintains
  told: Our revenue comes from an online shop that runs on our own three servers. The agency that built the shop is gone.
  answers: { criticality: revenue, team: none, hosts: three }
  expected: { footprint: full-3, entry: keepalived }
  says: [nobody-on-duty, updates-wait-for-somebody]
  because: The shop earns revenue, so it needs the full design. The owners need either someone to run the cluster or a managed service.
- id: four-nines-with-nobody
  title: Four nines with no operations staff
  told: The contract promises 99.99% uptime. No one is on call, and no one knows PostgreSQL.
  answers: { availability: "99.99", team: none }
  expected: { footprint: full-3, entry: keepalived }
  says: [nobody-on-duty, availability-not-met]
  because: No design can meet that SLA without people to operate the cluster. More hosts wouldn't help.
- id: hospital
  title: Hospital records
  told: Our contract promises 99.99% uptime, a database team is on call around the clock, and we can't lose any committed data.
  answers: { workload: large, criticality: mission-critical, availability: "99.99", rto: 60s, rpo: zero, team: dba-on-call, failure-domains: separate }
  expected: { footprint: full-8, entry: keepalived }
  says: [quorum-commits-wait, kernel-timer-where-minutes-cost]
  because: The database is large and mission-critical. With eight machines, a failed host affects only one layer.
- id: payments
  title: Payments that survive two failed hosts
  told: We can't lose a single payment, even if two database hosts fail at once.
  answers: { criticality: mission-critical, availability: "99.99", rto: 30s, rpo: zero, failover-errors: not-tolerated, host-failures: two, failure-domains: separate, storage: nvme, team: dba-on-call }
  expected: { footprint: full-4w, entry: keepalived }
  says: [quorum-commits-wait, clients-have-to-retry]
  because: After any two failures, a leader, a replica that confirms its commits and an etcd majority are left.
- id: two-losses-on-five
  title: Five hosts that must survive two failures
  told: We have five hosts and need to survive the failure of two database hosts.
  answers: { criticality: internal, host-failures: two, hosts: five }
  expected: { database-hosts: "4", database-host-losses: "2", entry: keepalived }
  because: A five-member etcd cluster keeps its quorum when two members fail.
- id: five-nines
  title: Five nines
  told: The tender requires 99.999% uptime.
  answers: { criticality: mission-critical, availability: "99.999", rto: 30s, rpo: zero, team: dba-on-call, failure-domains: separate }
  expected: { footprint: full-3, entry: keepalived }
  says: [five-nines-are-not-one-cluster]
  because: The report must clearly state that no number of hosts is enough.
- id: four-nines-in-office-hours
  title: Four nines and office hours
  told: Sales promised 99.99% uptime, and our administrators go home at five o'clock.
  answers: { criticality: revenue, availability: "99.99" }
  expected: { footprint: full-3, entry: keepalived }
  says: [availability-not-met]
  because: The design is the right one for this SLA. But one unattended outage at night breaks the SLA, and the report must start with that warning.
# --- clouds ---
- id: saas-on-aws
  title: A service in three AWS zones
  told: Our drivers accept a list of hosts. We have one machine in each zone, and our revenue depends on the service.
  answers: { criticality: revenue, network: aws, sites: three, drivers: multi-host }
  expected: { footprint: simple-3, entry: multi-host }
  says: [managed-service-in-clouds, hosts-spread-over-sites]
  because: Drivers with a multi-host connection string need neither a load balancer nor HAProxy. With a host in each zone, the cluster survives the loss of a zone. A managed service is worth a look first.
- id: aws-readers
  title: AWS with one endpoint for reads
  told: We want one endpoint for writes and one for reads, as we've had elsewhere.
  answers: { network: aws, read-scaling: now, drivers: single-host }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [cloud-balancer-is-not-proven, replica-reads-lag, managed-service-in-clouds]
  because: AWS's load balancer can have a listener for writes and one for reads. The team needs nothing else, so HAProxy is unnecessary.
- id: aws-traffic-control
  title: AWS with connection limits per application
  told: Every application has its own connection limit, and sessions to a failed leader must be closed.
  answers: { network: aws, routing: advanced }
  expected: { footprint: full-3, entry: cloud-lb }
  says: [traffic-control-by-hand, cloud-balancer-is-not-proven]
  because: Limiting connections per client requires a proxy. AWS's load balancer has no connection limits to configure.
- id: azure-zero-loss
  title: Azure with three machines and zero data loss
  told: We have three virtual machines behind the internal load balancer and can't lose a commit.
  answers: { network: azure, hosts: three, rpo: zero }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [cloud-balancer-is-not-proven, quorum-commits-wait]
  because: The load balancer sends connections straight to PostgreSQL, and synchronous replication protects committed transactions.
- id: azure-readers
  title: Azure with one endpoint for reads
  told: Our website reads from replicas behind the internal load balancer.
  answers: { network: azure, read-scaling: now, drivers: single-host }
  expected: { footprint: full-3, entry: cloud-lb }
  says: [cloud-balancer-is-not-proven, replica-reads-lag]
  because: Azure's load balancer can't use the same backend port in two rules, so HAProxy provides a separate port for reads.
- id: four-nines-on-gcp
  title: Four nines behind Google's load balancer
  told: The system handles payments for all our branches. We can't lose a commit, and a database team is on call around the clock.
  answers: { layers: separate, criticality: mission-critical, availability: "99.99", rpo: zero, network: gcp, team: dba-on-call, failure-domains: separate }
  expected: { footprint: simple-6, entry: cloud-lb }
  says: [quorum-commits-wait, cloud-balancer-is-not-proven]
  because: Google's load balancer replaces HAProxy. The team wants separate layers, which takes three small etcd hosts.
- id: two-losses-and-drivers
  title: Surviving two database host failures with multi-host drivers
  told: One host could fail while another is down for maintenance. All our drivers accept a list of hosts.
  answers: { criticality: business, replication: strict, host-failures: two, drivers: multi-host, team: dba-on-call }
  expected: { footprint: simple-4w, entry: multi-host }
  says: [unknown-hardware-may-be-shared]
  because: Surviving two failures in strict mode requires four database hosts and five etcd members, but not HAProxy.
- id: azure-with-nobody
  title: Azure with no one on call
  told: We're three developers without an operations team. The database should just work.
  answers: { network: azure, team: none, criticality: business }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [managed-service-first, nobody-on-duty]
  because: This team should use a managed service. If the team builds a cluster anyway, that cluster should have as few components as possible.
- id: gcp-pooling
  title: Google Cloud with a pooler
  told: Our cloud functions open thousands of short-lived connections.
  answers: { network: gcp, routing: pooling, pooler: transaction }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [transactions-share-connections, cloud-balancer-is-not-proven]
  because: PgBouncer runs alongside PostgreSQL, and the load balancer already finds the leader.
- id: small-cloud
  title: A small cloud without a suitable load balancer
  told: We use OpenStack, with one address in the connection string.
  answers: { network: openstack, drivers: single-host }
  expected: { footprint: full-3, entry: keepalived }
  says: [other-cloud-has-to-allow-the-address]
  because: On OpenStack, a virtual IP can move between hosts once the provider allows it on each network port. Otherwise, the connection string has to list every host.
- id: small-cloud-multi-host
  title: A small cloud with multi-host drivers
  told: We have three machines at a provider that doesn't forward traffic to additional addresses.
  answers: { network: other-cloud, drivers: multi-host }
  expected: { footprint: simple-3, entry: multi-host }
  because: This design has no virtual IP, so the provider doesn't need to support one.
# --- routed, several sites, Kubernetes ---
- id: routed-behind-a-balancer
  title: Several subnets behind an existing load balancer
  told: Our network team runs the load balancers, which support HTTP health checks.
  answers: { network: routed, load-balancer: existing, drivers: single-host }
  expected: { footprint: simple-3, entry: external-lb }
  says: [balancer-is-not-proven]
  because: The load balancer runs health checks directly against the database hosts. Putting HAProxy behind the load balancer would only add a hop.
- id: pods-that-use-it
  title: Applications in Kubernetes, databases on hosts
  told: Our pods are in routed networks, and their drivers accept a list of hosts.
  answers: { network: routed, drivers: multi-host }
  expected: { footprint: simple-3, entry: multi-host }
  because: The drivers find the leader themselves. HAProxy would have nothing to do.
- id: database-in-kubernetes
  title: The database itself in Kubernetes
  told: Everything we have runs in Kubernetes, and PostgreSQL should too.
  answers: { platform: kubernetes }
  expected: { blocked: kubernetes-takes-an-operator }
  because: The generated files are meant for hosts, not pods. In Kubernetes, an operator sets up and manages the database.
- id: bank-over-two-sites
  title: Zero data loss across two data centres
  told: We have two data centres and can't afford to lose a transaction if either site fails.
  answers: { criticality: mission-critical, availability: "99.99", rpo: zero, sites: two, team: dba-on-call }
  expected: { footprint: full-3, entry: keepalived, standby: site }
  says: [zero-loss-ends-at-the-site, two-sites-need-a-witness]
  because: The second site follows asynchronously. The report must say that only a witness at a third site prevents a loss.
- id: two-sites-with-a-loss
  title: Two data centres where some data loss is acceptable
  told: The second site is for emergencies. Someone will decide when to fail over to that site.
  answers: { sites: two, rpo: minutes }
  expected: { footprint: full-3, entry: keepalived }
  says: [two-sites-fail-over-by-decision]
  because: The cluster stays at one site. The second site needs a standby cluster and someone to decide when to promote it.
- id: bank-over-three-sites
  title: Zero data loss across three sites
  told: We have three data centres less than 5 ms apart, and our drivers accept a list of hosts.
  answers: { criticality: mission-critical, availability: "99.99", rpo: zero, sites: three, network: routed, drivers: multi-host, team: dba-on-call, failure-domains: separate }
  expected: { footprint: full-3, entry: multi-host }
  says: [hosts-spread-over-sites, quorum-commits-wait, commits-cross-sites]
  because: Each site has one host, and a replica at another site confirms each commit. The cluster survives the failure of any one site.
- id: reads-over-three-sites
  title: Three sites with read replicas and one endpoint
  told: We have one network across three zones, and our website reads from replicas.
  answers: { criticality: revenue, sites: three, read-scaling: now, rpo: zero }
  expected: { footprint: full-3, entry: keepalived }
  says: [hosts-spread-over-sites, replica-reads-lag]
  because: Each site has one host that runs everything. Two dedicated HAProxy hosts at two of the sites wouldn't add anything.
# --- alternatives to a cluster ---
- id: tool-without-staff
  title: An internal tool that no one monitors
  told: We have no SLA, and no one is on call.
  answers: { criticality: internal, availability: best-effort, team: none }
  expected: { footprint: simple-3, entry: keepalived }
  says: [one-server-may-do-without-staff]
  because: One server with backups suits this team better than twelve services that no one maintains. The cluster is the second choice.
- id: two-servers-by-hand
  title: Two servers with manual failover
  told: We'll never get a third machine. Half an hour of downtime is fine.
  answers: { backups: own, hosts: two, rto: minutes, team: dba-on-call }
  expected: { footprint: simple-1, entry: direct, standby: server }
  says: [two-servers-promote-manually]
  because: The usual solution is a streaming standby that you promote manually. Automatic failover could leave you with two primaries.
# --- witness sites and distant sites ---
- id: two-rooms-and-a-vote
  title: Two data centres and a small third site
  told: We can't lose a commit. The third site can run a small machine, but must not store our data.
  answers: { criticality: mission-critical, rpo: zero, without-standby: stop, sites: two-and-witness, hosts: five, team: dba-on-call }
  expected: { footprint: full-4w, entry: keepalived, placement: three-sites, synchronous-node-count: "2" }
  says: [witness-site-only-votes]
  because: With a 2+2+1 layout, the cluster survives the failure of either data centre. Two replicas confirm each commit, so one of them is at the other site.
- id: two-rooms-and-a-vote-on-three
  title: The same sites with three hosts
  told: We have one server in each data centre, and a small machine in the office.
  answers: { sites: two-and-witness, hosts: three }
  expected: { footprint: full-2w, entry: keepalived, placement: three-sites }
  says: [witness-site-only-votes, one-replica-in-the-other-site]
  because: The third site only runs a witness, so there are two copies of the data.
- id: three-continents
  title: Sites that are 140 ms apart
  told: We have data centres in Europe, America and Asia.
  answers: { sites: distant }
  expected: { footprint: full-3, entry: keepalived, placement: together }
  says: [distant-sites-get-a-standby-cluster]
  because: The cluster belongs in one region. A second region can run a standby cluster that you promote manually.
- id: distant-without-loss
  title: Distant sites and zero data loss
  told: Our second region is 80 ms away, and we can't lose a commit.
  answers: { criticality: revenue, sites: distant, rpo: zero }
  expected: { footprint: full-3, entry: keepalived, placement: together }
  says: [distant-sites-get-a-standby-cluster, zero-loss-ends-at-the-region]
  because: No committed data is lost when a host fails. The report must say that this guarantee doesn't cover a regional outage.
# --- existing infrastructure ---
- id: hetzner
  title: Three cloud servers at Hetzner
  told: The servers share a private network, and our application accepts only one address.
  answers: { network: other-cloud, hosts: three }
  expected: { footprint: simple-3, entry: cloud-lb }
  says: [provider-balancer-is-not-proven, managed-service-elsewhere]
  because: VRRP can't move a virtual IP at Hetzner, but the provider's load balancer can find the leader with Patroni's health checks.
- id: routed-without-a-balancer
  title: Three subnets and no load balancer
  told: Each rack has its own subnet, and our application accepts only one address.
  answers: { network: routed, hosts: three, load-balancer: none, drivers: single-host }
  expected: { footprint: full-3, entry: multi-host }
  because: A virtual IP would need two more hosts in one subnet. The report must say that the three hosts share no address.
- id: routed-sites-without-a-balancer
  title: Three routed sites and no load balancer
  told: Each site has its own subnet, and we must survive the loss of any site.
  answers: { network: routed, sites: three, load-balancer: none }
  expected: { footprint: full-3, entry: multi-host }
  says: [routed-sites-share-no-address]
  because: A virtual IP would depend on one site. With HAProxy on every host, clients can reach the leader through any host.
- id: existing-balancer
  title: A pair of F5s that the network team runs
  told: All our services are behind F5 load balancers. Our revenue depends on the database, and we use read replicas.
  answers: { criticality: revenue, read-scaling: now, load-balancer: existing }
  expected: { footprint: simple-3, entry: external-lb }
  says: [balancer-is-not-proven]
  because: The existing load balancer does the work of both HAProxy and Keepalived.
- id: existing-etcd
  title: An etcd cluster that other databases use
  told: We already run etcd for two other Patroni clusters.
  answers: { etcd: existing, hosts: three }
  expected: { footprint: full-3, entry: keepalived }
  says: [existing-etcd-by-hand]
  because: The new cluster can share the existing etcd. The report must explain that setup and point out that the generated files install a separate etcd.
- id: existing-etcd-and-two-servers
  title: Two servers and an existing etcd
  told: We have two database servers, and etcd runs on three other machines.
  answers: { etcd: existing, hosts: two }
  expected: { footprint: full-2w, entry: keepalived }
  says: [two-servers-use-your-etcd]
  because: The existing etcd provides the quorum, so two Patroni members can fail over automatically.
# --- special needs ---
- id: ledger
  title: A ledger that would rather stop than lose data
  told: A commit must never exist on only one disk.
  answers: { criticality: revenue, rpo: zero, without-standby: stop, hosts: three }
  expected: { footprint: full-3, entry: keepalived, synchronous-strict: "on" }
  says: [commits-wait-without-a-standby]
  because: Patroni's strict synchronous mode blocks commits when no replica is available. With two replicas, writes continue if one of them fails.
- id: ledger-on-two
  title: The same ledger on two servers and a witness
  told: We only have two servers for the data.
  answers: { rto: 60s, rpo: zero, without-standby: stop, hosts: two-and-witness }
  expected: { footprint: full-2w, entry: keepalived, synchronous-strict: "on" }
  says: [rto-not-met]
  because: Writes stop whenever either server is down, and the report must start with that warning.
- id: month-end-reports
  title: Reports that run for hours
  told: The accounting team's reports must run to completion without slowing down the application.
  answers: { work: mixed, reporting: replica, hosts: three }
  expected: { footprint: full-3, entry: keepalived, reporting-replica: "on" }
  says: [reports-get-a-replica]
  because: One replica pauses replay for reports and is never promoted.
- id: timescale
  title: Zabbix with TimescaleDB
  told: The TimescaleDB extension must be loaded when PostgreSQL starts.
  answers: { criticality: internal, extensions: preloaded, hosts: three }
  expected: { footprint: simple-3, entry: keepalived, preload: "on" }
  says: [extensions-are-preloaded]
  because: Every database host needs the same TimescaleDB package, and Patroni must manage shared_preload_libraries.
