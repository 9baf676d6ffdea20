# Warnings to read before building the cluster. An id that ends in -by-hand marks a step that the
# bundle doesn't automate yet.
- id: cloud-balancer-is-not-proven
  only-with-playbooks: true
  when: { failover: [automatic], network: [aws, azure, gcp], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: the cloud load balancer. A wrong setting can keep applications from the new leader.", change: "Enter the values from the bundle's `INSTALL.md`, and test a switchover and a host failure before going live.", harm: serious } }
  because: We didn't have a cloud environment to test in. For the load balancer's health checks and session handling, we rely on the provider's documentation. The Evidence page shows results with a simulated AWS load balancer.
  sources: [aws-nlb, azure-probes, gcp-passthrough]
- id: provider-balancer-is-not-proven
  when: { failover: [automatic], network: [other-cloud], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: your provider's load balancer. A wrong setting can keep applications from the new leader.", change: "At Hetzner, attach the load balancer to the private network, disable its public interface and use private IPs for the targets. If your provider has no HTTP health checks, list all hosts in your connection strings.", harm: serious } }
  because: At Hetzner and similar providers, you can only move an IP address through the provider's API. The provider's load balancer can query Patroni's health check endpoints instead, but we haven't been able to test that setup.
  sources: [hetzner-balancer]
- id: provider-has-no-balancer
  when: { design: [simple, full], failover: [automatic], network: [other-cloud], load-balancer: [none], drivers: [single-host, unknown] }
  then: { suggest: { message: "These files need a load balancer from your provider.", change: "Order one, or list all hosts in your connection strings. If your servers share a private layer 2 network, answer “Own servers” to get a virtual IP.", fix: { drivers: multi-host } } }
  because: In a provider's routed network, Keepalived can't move an address between hosts.
  sources: [hetzner-balancer, keepalived]
- id: balancer-is-not-proven
  only-with-playbooks: true
  when: { failover: [automatic], network: [same-l2, routed, openstack], load-balancer: [existing], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: your own load balancer. A wrong setting can keep applications from the new leader.", change: "Enter the values from the bundle's `INSTALL.md`, and test a switchover and a host failure before going live.", harm: serious } }
  because: Load balancers differ in their health checks and in how they treat open sessions. We haven't tested any external load balancers.
  sources: [patroni-rest-api, judgement]
- id: routed-five-hosts-share-no-address
  repeats: drivers
  when: { network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], hosts: [five], host-failures: [two], sites: [one, two, distant] }
  then: { suggest: { message: "Applications need the addresses of all HAProxy hosts.", change: "Point one DNS name at all the addresses. If a driver only tries one address, run HAProxy on that application's host. If all your drivers accept a host list, answer “Several hosts” and skip HAProxy." } }
  because: A shared IP address would tie the cluster to one subnet. libpq tries every address that a DNS name resolves to, but not every driver does.
  sources: [libpq]
- id: routed-pairs-share-no-address
  repeats: drivers
  when: { network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], hosts: [two-and-witness], sites: [one, two, distant] }
  then: { suggest: { message: "Applications need the addresses of all HAProxy hosts.", change: "Point one DNS name at all the addresses. If a driver only tries one address, run HAProxy on that application's host. If all your drivers accept a host list, answer “Several hosts” and skip HAProxy." } }
  because: A shared IP address would tie the cluster to one subnet. libpq tries every address that a DNS name resolves to, but not every driver does.
  sources: [libpq]
- id: routed-sites-share-no-address
  repeats: drivers
  when: { failover: [automatic], network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], sites: [three, two-and-witness] }
  then: { suggest: { message: "Applications need the addresses of all HAProxy hosts.", change: "Point one DNS name at all the addresses. If a driver only tries one address, run HAProxy on that application's host. If all your drivers accept a host list, answer “Several hosts” and skip HAProxy." } }
  because: A shared IP address would tie the cluster to one subnet. libpq tries every address that a DNS name resolves to, but not every driver does.
  sources: [libpq]
- id: commits-cross-sites
  when: { failover: [automatic], sites: [two-and-witness, three], rpo: [zero] }
  then: { warn: { message: "Every commit waits for another site.", change: "Expect every write transaction to take one round trip longer. The round trip should be under 10 ms.", harm: note } }
  because: A replica at another site confirms each commit. As a result, you can lose a site without losing data.
  sources: [patroni-replication, patroni-multi-dc]
- id: confirmed-commits-cross-sites
  when: { failover: [automatic], sites: [two-and-witness, three], rpo: [minutes, seconds], replication: [sync, quorum, strict] }
  then: { warn: { message: "Every commit waits for another site.", change: "If that round trip is too slow, choose asynchronous replication.", harm: note } }
  because: A replica at another site confirms each commit.
  sources: [patroni-replication, patroni-multi-dc]
- id: managed-service-first
  when: { network: [aws, azure, gcp], team: [none], existing-data: [none, same, other] }
  then: { suggest: { message: "No one is on call, so consider your cloud's managed PostgreSQL first.", change: "Amazon RDS, Azure Database for PostgreSQL and Cloud SQL include failover, backups and updates. If you need superuser access, make someone responsible for this cluster." } }
  because: With a managed service, the provider's staff replace disks, install updates and restore backups, even at night. If no one repairs the first failure, a second failure can take the cluster down.
  sources: [aws-rds, azure-postgresql, gcp-cloud-sql, judgement]
- id: managed-service-in-clouds
  when: { network: [aws, azure, gcp], team: [generalist, pager, dba-on-call], existing-data: [none, same, other] }
  then: { suggest: { message: "Your cloud also offers managed PostgreSQL.", change: "Amazon RDS, Azure Database for PostgreSQL and Cloud SQL can fail over between zones. Build your own cluster if you need superuser access, other extensions or your own update schedule." } }
  because: A managed service sets up and maintains the cluster for you. In return, you pay a fee and give up some control.
  sources: [aws-rds, azure-postgresql, gcp-cloud-sql, judgement]
- id: managed-service-elsewhere
  when: { network: [other-cloud, openstack], existing-data: [none, same, other] }
  then: { suggest: { message: "Check whether you can get managed PostgreSQL.", change: "Many smaller clouds offer it, directly or through a partner. A managed service includes failover, backups and updates." } }
  because: A managed service sets up and maintains the cluster for you. In return, you pay a fee and give up some control.
  sources: [judgement]
- id: other-cloud-has-to-allow-the-address
  when: { failover: [automatic], network: [openstack], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: a virtual IP in this cloud. Your provider must allow the VIP on every host.", change: "On OpenStack, add the virtual IP to the allowed address pairs of each host's port. Elsewhere, ask whether a second address can move between hosts using ARP. If addresses only move through the provider's API, choose “Hetzner or similar”.", harm: serious } }
  because: Cloud networks drop packets for addresses that aren't assigned to a network port. The virtual IP would move but receive no traffic. We haven't been able to test this kind of cloud.
  sources: [openstack-address-pairs, keepalived]
- id: one-replica-only
  when: { failover: [automatic], hosts: [two-and-witness] }
  then: { warn: { message: "You only have one replica, so losing a database host leaves the cluster one copy of the data.", change: "Replace a failed host immediately, or make the witness a third database host.", harm: serious, fix: { hosts: three } } }
  because: The witness runs no database.
  sources: [etcd-faq, judgement]
- id: one-replica-beside-your-etcd
  when: { failover: [automatic], hosts: [two], etcd: [existing] }
  then: { warn: { message: "You only have one replica, so losing a database host leaves the cluster one copy of the data.", change: "Replace a failed host immediately, or add a third one.", harm: serious } }
  because: Your etcd only votes.
  sources: [judgement]
- id: etcd-beside-heavy-writes
  when: { failover: [automatic], write-load: [heavy] }
  then: { set: { etcd-disk: own }, warn: { message: "etcd needs its own disk beside a write-heavy database.", change: "Before you install, mount the SSD from the order list at /var/lib/etcd." } }
  because: If etcd has to wait behind heavy WAL writes, a healthy leader can lose its lock.
  sources: [etcd-hardware]
- id: drivers-read-from-late-replicas
  when: { failover: [automatic], design: [simple], read-scaling: [planned, now], drivers: [multi-host] }
  then: { warn: { message: "Drivers don't check how far a replica lags behind.", change: "Send reads that need fresher data to the leader, or use a load balancer that excludes lagging replicas." } }
  because: A driver only checks whether a server is in recovery. To the driver, a replica that is minutes behind looks like any other.
  sources: [libpq]
- id: debian-12-needs-the-old-api
  when: { platform: [debian-12], postgresql: [distribution, "15"], packages: [distribution] }
  then: { warn: { message: "On Debian 12, Patroni relies on etcd's outdated v2 API.", change: "Never change etcd to etcd3 in Patroni's config, and keep etcd below version 3.6." } }
  because: With etcd's v3 API, Patroni 3.0.2 lost committed transactions when a stale leader took back the lock, even in synchronous mode. With the v2 API, Patroni lost no transactions in the same tests. Moving to Debian 13 requires a new cluster anyway. PostgreSQL goes from version 15 to 17, and etcd's v3 API can't read v2 keys.
  sources: [etcd3-recording, drills, patroni-releases]
- id: traffic-control-by-hand
  when: { failover: [automatic], routing: [advanced] }
  then: { warn: { message: "You must set your own connection limits.", change: "Give each application its own role, and run ALTER ROLE NAME CONNECTION LIMIT for it. HAProxy only limits the total." } }
  because: HAProxy has one port for writes and one for reads. To split reads and writes within one connection, you need an SQL proxy.
  sources: [haproxy]
- id: second-site-by-hand
  when: { sites: [two], hosts: [two-and-witness, three, five, eight-or-more] }
  then: { warn: { message: "Each site has its own hosts.", change: "Keep this cluster's hosts at one site. The other site can be smaller, down to one server.", harm: note } }
  because: The second site runs a separate cluster that has its own etcd and replicates from the first site.
  sources: [patroni-multi-dc]
- id: two-hosts-stay-at-one-site
  when: { sites: [two, distant], hosts: [two], etcd: [existing] }
  then: { warn: { message: "Failover between your sites depends on where your etcd runs.", change: "Keep both hosts at one site. For one server at each site, answer “No” for the existing etcd, and promote the standby by hand.", harm: serious, fix: { etcd: none } } }
  because: If the site with the etcd majority fails, the other site can't elect a leader.
  sources: [patroni-multi-dc, etcd-faq]
- id: hosts-spread-over-sites
  when: { failover: [automatic], sites: [three] }
  then: { warn: { message: "The sites must be less than 10 ms apart.", change: "Place the hosts as shown in the report's table. If the round trip takes longer, answer “Far apart” when asked about your sites.", harm: note } }
  because: You can lose any site as long as the remaining sites have an etcd majority and a copy of the data. The bundle can't check which site a host is in.
  sources: [patroni-multi-dc, etcd-faq]
- id: zero-loss-ends-at-the-region
  repeats: rpo
  loses-commits: true
  when: { failover: [automatic], sites: [distant], rpo: [zero] }
  then: { warn: { message: "If the whole region fails, you can lose the latest commits.", change: "To survive a site failure without data loss, use three sites that are less than 10 ms apart.", harm: serious } }
  because: A standby cluster replicates asynchronously. Waiting for the standby cluster would add a long round trip to every commit.
  sources: [patroni-multi-dc]
- id: one-replica-in-the-other-site
  when: { sites: [two-and-witness], hosts: [three] }
  then: { warn: { message: "You only have one replica, so losing a database host leaves the cluster one copy of the data.", change: "With five hosts, each data centre has two copies.", harm: serious, fix: { hosts: five } } }
  because: The witness runs no database.
  sources: [etcd-faq]
- id: witness-site-only-votes
  when: { failover: [automatic], sites: [two-and-witness] }
  then: { warn: { message: "The witness needs its own link to each data centre.", change: "Place the hosts as shown in the report's table. Keep the round trip to the witness well below etcd's 100 ms heartbeat interval.", harm: note } }
  because: The witness breaks the tie when the data centres lose contact. If the witness is only reachable through one data centre, losing that site cuts off the witness too.
  sources: [patroni-multi-dc, etcd-faq]
- id: two-sites-fail-over-by-decision
  only-with-playbooks: true
  when: { design: [simple, full], sites: [two], hosts: [two-and-witness, three, five, eight-or-more] }
  then: { suggest: { message: "Two sites can't fail over to each other automatically.", change: "Without a witness at a third site, you switch to the standby cluster with `promote.yml`, as described in `STANDBY.md`.", fix: { sites: two-and-witness } } }
  because: With one etcd for both sites, one site would have the majority. If that site stops responding, the other site can't tell a site failure from a broken link.
  sources: [patroni-multi-dc, etcd-faq]
- id: sites-share-their-layer-2
  when: { failover: [automatic], sites: [two-and-witness, three], network: [same-l2], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { warn: { message: "One fault in the layer 2 network can stop all your sites.", change: "Only the virtual IP needs that network across the sites. Replace it with a load balancer that reaches each site independently, or with drivers that take several hosts.", harm: serious, fix: { drivers: multi-host } } }
  because: A virtual IP relies on ARP, which needs one network stretched across all sites. A loop or a split in that network affects every site at once.
  sources: [keepalived, judgement]
- id: shared-hardware-is-one-failure
  when: { failover: [automatic], failure-domains: [shared] }
  then: { suggest: { message: "Your hosts share hardware, so they can fail together.", change: "Spread the hosts across hypervisors, racks and storage, and keep them apart with anti-affinity rules.", fix: { failure-domains: separate } } }
  because: Three virtual machines on one hypervisor are one failure domain. If that hypervisor fails, you lose the quorum and every copy in that cluster. Neither design survives such a failure.
  sources: [judgement]
- id: unknown-hardware-may-be-shared
  when: { failover: [automatic], failure-domains: [unknown], sites: [one, two, distant] }
  then: { warn: { message: "If your hosts share hardware, one failure can stop the whole cluster.", change: "Find out where your hosts run, and keep them apart with anti-affinity rules.", harm: serious, fix: { failure-domains: separate } } }
  because: Virtual machines get moved, and three of them can end up on one hypervisor without anyone noticing.
  sources: [judgement]
- id: clients-have-to-retry
  repeats: failover-errors
  when: { failover: [automatic], failover-errors: [not-tolerated] }
  then: { warn: { message: "No design prevents broken connections during a failover.", change: "Make your application reconnect and retry the transaction, and test that with a failover." } }
  because: A session is a process on the leader, so no proxy can keep it alive when the leader fails.
  sources: [drills]
- id: async-can-lose-commits
  loses-commits: true
  when: { failover: [automatic], rpo: [minutes, seconds], replication: [by-need] }
  then: { warn: { message: "You can lose committed transactions if the leader fails.", change: "If you can't accept this loss, let commits wait for a replica.", harm: serious, fix: { replication: sync } } }
  because: Replication is asynchronous, so the latest writes might exist only on the failed leader. You can lose up to maximum_lag_on_failover plus the WAL written within one ttl. When the old leader comes back, Patroni rewinds it, which discards those writes. To save those writes, copy the old leader's data directory before Patroni starts.
  sources: [patroni-replication]
- id: synchronous-commits-wait
  when: { failover: [automatic], rpo: [zero], replication: [by-need, sync], host-failures: [one] }
  then: { warn: { message: "Every commit waits for a replica.", harm: note } }
  because: Each commit needs an extra round trip and a disk flush on the replica. If the replica fails, commits wait until PostgreSQL drops it (wal_sender_timeout). Patroni chooses another replica no later than one loop after the failed replica's key expires (ttl).
  sources: [patroni-replication]
- id: without-a-standby-one-copy
  loses-commits: true
  only-with-playbooks: true
  denies: rpo
  when: { failover: [automatic], rpo: [zero], replication: [by-need, sync, quorum], without-standby: [continue] }
  then: { warn: { message: "If no replica is available, writes continue with a single copy.", change: "Monitor whether there is a synchronous replica (`verify.yml` checks this). If you'd rather stop writes when no replica is available, answer “Stop writing”.", harm: serious, fix: { without-standby: stop } } }
  because: If the leader fails while it has no synchronous replica, no replica is promoted automatically. If the leader's disk is lost, so are the unreplicated writes. The same risk exists for a few seconds after each failover, until Patroni's next loop chooses a replica. A commit can also be missing on the replica if the client cancels the wait (query timeout, Ctrl-C). Setting synchronous_commit to off or local carries the same risk.
  sources: [patroni-replication]
- id: new-leader-commits-alone
  loses-commits: true
  denies: rpo
  when: { failover: [automatic], rpo: [zero], replication: [by-need, sync], without-standby: [continue] }
  then: { warn: { message: "A leader that fails just after taking over can lose commits.", change: "Answer “Stop writing” to close this gap. CHECKPOINT on a new leader returns once the risk is over.", harm: serious, fix: { without-standby: stop } } }
  because: After a failover or switchover, commits only start to wait for the replica once the new leader's first checkpoint has finished. Patroni shows a synchronous replica before that, and would promote it. A lab run lost two commits this way.
  sources: [postgresql-checkpointer]
- id: sync-continues-alone
  loses-commits: true
  when: { failover: [automatic], replication: [sync], rpo: [minutes, seconds], hosts: [three, five, eight-or-more] }
  then: { warn: { message: "A second failure can lose commits, because writes continue while no replica is available.", change: "Repair a failed replica at once.", harm: serious, fix: { replication: strict } } }
  because: Only strict mode closes this gap, by stopping writes instead.
  sources: [patroni-replication]
- id: pair-continues-alone
  loses-commits: true
  when: { failover: [automatic], replication: [sync], rpo: [minutes, seconds], hosts: [two, two-and-witness] }
  then: { warn: { message: "A second failure can lose commits, because writes continue while no replica is available.", change: "Repair a failed replica at once.", harm: serious } }
  because: Strict mode would close this gap, but it needs a third database host.
  sources: [patroni-replication]
- id: quorum-commits-wait
  when: { failover: [automatic], replication: [quorum, strict] }
  then: { warn: { message: "Every commit waits for a replica.", harm: note } }
  because: Each commit needs an extra round trip and a disk flush on a replica. After the leader fails, enough replicas must respond to show which of them has every commit.
  sources: [patroni-replication]
- id: quorum-without-strict-mode
  loses-commits: true
  when: { failover: [automatic], replication: [quorum], without-standby: [continue] }
  then: { warn: { message: "Two failures in quick succession can lose the latest commits.", change: "To rule this out, choose strict mode.", fix: { replication: strict } } }
  because: Commits don't wait while no replica is connected. On a new leader, they might only wait once a running checkpoint has finished.
  sources: [patroni-replication]
- id: zero-loss-ends-at-the-site
  repeats: rpo
  loses-commits: true
  when: { failover: [automatic], sites: [two], rpo: [zero], hosts: [two-and-witness, three, five, eight-or-more] }
  then: { warn: { message: "If the leading site fails, you can lose the latest commits.", change: "Add a small witness at a third site.", harm: serious, fix: { sites: two-and-witness } } }
  because: Commits wait for a replica in the same site, and the standby cluster follows asynchronously.
  sources: [patroni-multi-dc]
- id: standby-site-can-lack-commits
  loses-commits: true
  when: { failover: [automatic], sites: [two, distant], rpo: [minutes, seconds], hosts: [two-and-witness, three, five, eight-or-more] }
  then: { warn: { message: "If the leading site fails, you can lose the latest commits.", change: "Watch the standby's lag. It grows while the link between the sites is down.", harm: serious } }
  because: The standby follows asynchronously, whichever mode the leading site uses.
  sources: [patroni-multi-dc]
- id: standby-server-can-lack-commits
  loses-commits: true
  when: { design: [simple], failover: [manual], hosts: [two], etcd: [none] }
  then: { warn: { message: "If the first server is lost, you can lose the latest commits.", change: "Watch the standby's lag. It grows while the standby is down or disconnected.", harm: serious } }
  because: Commits don't wait for the standby.
  sources: [postgresql-warm-standby]
- id: one-server-has-the-only-copy
  loses-commits: true
  when: { design: [simple], failover: [manual], hosts: [one] }
  then: { warn: { message: "If you lose the server, only a backup can bring the database back.", change: "Make sure that you have a backup that restores, and know where you would get another server.", harm: serious } }
  because: No other host has a live copy, and any backup lacks the latest commits.
  sources: [postgresql-backup]
- id: strict-mode-needs-zero-loss
  when: { failover: [automatic], rpo: [seconds, minutes], replication: [by-need, sync, quorum], without-standby: [stop] }
  then: { warn: { message: "Writes continue without a replica, because you accept some data loss.", change: "Answer “None” when asked how much data you can lose.", harm: serious, fix: { rpo: zero } } }
  because: This answer only turns on strict mode if you allow no data loss.
  sources: [patroni-replication]
- id: commits-wait-without-a-standby
  when: { failover: [automatic], rpo: [zero], replication: [by-need, sync, quorum], without-standby: [stop] }
  then: { warn: { message: "Writes stop while no replica is available. Synchronous commits also lowered throughput by 11–16% in our benchmark.", change: "To continue with a single copy, follow “Commits hang” in the zip. Turning off only synchronous_mode can erase data.", harm: serious, fix: { without-standby: continue } } }
  because: Strict mode trades availability for durability. A commit can still be missing on the replica if the client cancels the wait or turns synchronous_commit off.
  sources: [patroni-replication]
- id: commits-wait-without-a-replica
  when: { failover: [automatic], replication: [strict] }
  then: { warn: { message: "Writes stop while no replica is available. Synchronous commits also lowered throughput by 11–16% in our benchmark.", change: "To continue with a single copy, follow “Commits hang” in the zip. Turning off only synchronous_mode can erase data.", harm: serious } }
  because: Strict mode trades availability for durability. A commit can still be missing on the replica if the client cancels the wait or turns synchronous_commit off.
  sources: [patroni-replication]
- id: two-synchronous-standbys-wait-for-the-slower
  when: { failover: [automatic], rpo: [zero], replication: [by-need, sync], host-failures: [two] }
  then: { warn: { message: "Every commit waits for the slower of two replicas.", change: "If you only need to survive one database host failure at a time, one synchronous replica is enough.", harm: note } }
  because: Both replicas must confirm each commit, so the slower one determines the latency. If either replica fails, commits are briefly delayed. While only one replica is available, commits wait for just that replica.
  sources: [patroni-replication]
- id: short-rto-on-slow-storage
  denies: rto
  when: { failover: [automatic], rto: [30s], storage: [hdd] }
  then: { warn: { message: "Hard disks are too slow to guarantee a 30 s failover.", change: "Use SSDs, or accept a 60 s failover.", fix: { rto: 60s } } }
  because: With short timers, slow flushes look like failures, so the ttl stays at 30 s.
  sources: [etcd-hardware, patroni-dynamic]
- id: short-rto-on-busy-san
  denies: rto
  when: { failover: [automatic], rto: [30s], storage: [san], write-load: [heavy] }
  then: { warn: { message: "A SAN with heavy writes can't guarantee a 30 s failover.", change: "Use local SSDs, or accept a 60 s failover.", fix: { rto: 60s } } }
  because: The ttl stays at 30 s. With a shorter ttl, a SAN stall of more than 5 s would trigger an unnecessary failover.
  sources: [patroni-dynamic, judgement]
- id: short-rto-over-sites
  denies: rto
  when: { failover: [automatic], rto: [30s], sites: [two, two-and-witness, three] }
  then: { warn: { message: "A cluster across several sites can't guarantee a 30 s failover.", change: "Keep the cluster at one site, or accept a 60 s failover.", fix: { rto: 60s } } }
  because: Connections between sites sometimes stall for more than 5 s, so the ttl stays at 30 s.
  sources: [patroni-multi-dc, judgement]
- id: short-rto-in-clouds
  denies: rto
  when: { failover: [automatic], rto: [30s], network: [aws, azure, gcp, other-cloud, openstack] }
  then: { warn: { message: "A cluster in the cloud can't guarantee a 30 s failover.", change: "Accept a 60 s failover.", fix: { rto: 60s } } }
  because: Live migration can pause a VM for several seconds, so the ttl stays at 30 s.
  sources: [judgement]
- id: five-nines-are-not-one-cluster
  denies: availability
  when: { failover: [automatic], availability: ["99.999"] }
  then: { suggest: { message: "Faster failovers won't get you to 99.999%.", change: "Promise less. Mistakes, full disks and restores cause most of the downtime, in any number of regions.", fix: { availability: "99.99" } } }
  because: Five minutes of downtime a year covers about ten failovers, with no time left for anything else. Fixing a single full disk takes more than five minutes.
  sources: [judgement]
- id: etcd-on-slow-disks
  when: { failover: [automatic], storage: [hdd, san] }
  then: { set: { etcd-disk: own }, warn: { message: "etcd needs its own disk, because your storage is slow.", change: "Before you install, mount the SSD from the order list at /var/lib/etcd." } }
  because: If etcd has to wait for PostgreSQL's flushes, a healthy leader can lose its lock.
  sources: [etcd-hardware]
- id: planned-reads-have-no-way-yet
  denies: read-scaling
  only-with-playbooks: true
  when: { failover: [automatic], design: [simple], read-scaling: [planned], network: [same-l2, openstack, azure], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { warn: { message: "This design can't send reads to replicas.", change: "If you'll need read replicas later, either answer “Now” or plan to use drivers that accept a host list.", fix: { read-scaling: now } } }
  because: The entry point always routes to the leader. With a virtual IP, reshape.yml can add HAProxy later, which takes one switchover.
  sources: [libpq, judgement]
- id: haproxy-can-wait-for-sla
  only-with-playbooks: true
  when: { design: [full], read-scaling: [none], availability: ["99.95"], criticality: [business, internal, lab], routing: [none, pooling], failover-errors: [retried, tolerated], network: [same-l2, openstack] }
  then: { warn: { message: "You can also start simple and add HAProxy later.", change: "When you need it, give two hosts the role haproxy and run `reshape.yml`.", harm: note } }
  because: The move takes one switchover. The virtual IP stays, so connection strings keep working.
  sources: [judgement]
- id: haproxy-can-wait-for-reads
  only-with-playbooks: true
  when: { design: [full], read-scaling: [planned], criticality: [business, internal, lab], routing: [none, pooling], failover-errors: [retried, tolerated], network: [same-l2, openstack] }
  then: { warn: { message: "You can also start simple and add HAProxy later.", change: "When you need it, give two hosts the role haproxy and run `reshape.yml`.", harm: note } }
  because: The move takes one switchover. The virtual IP stays, so connection strings keep working.
  sources: [judgement]
- id: reads-stop-with-the-only-replica
  when: { read-scaling: [planned, now], hosts: [two-and-witness], read-fallback: [nowhere] }
  then: { warn: { message: "Reads from replicas stop while either database host is down.", change: "Let reads fall back to the leader.", fix: { read-fallback: leader } } }
  because: You only have one replica. After a failover, that replica is the leader.
  sources: [patroni-rest-api]
- id: replica-reads-lag
  when: { failover: [automatic], read-scaling: [planned, now] }
  then: { warn: { message: "Reads from replicas can be out of date.", change: "If a query must see the latest writes, run it on the leader.", harm: note } }
  because: Replicas usually replay the leader's commits within milliseconds, but there's no guarantee.
  sources: [patroni-replication]
- id: replica-reads-can-end
  when: { failover: [automatic], read-scaling: [planned, now] }
  then: { warn: { message: "A replica cancels queries that delay replay for too long.", change: "Make your application retry cancelled queries (SQLSTATE 40001). Choose a reporting replica for reports that take hours.", harm: note } }
  because: A replica must replay the leader's changes, so it waits no longer than max_standby_streaming_delay for conflicting queries. If you use health checks, a replica that lags too far behind receives no new sessions. Existing sessions keep reading stale data until they disconnect.
  sources: [postgresql-hot-standby, patroni-rest-api]
- id: reports-need-older-reads
  denies: reporting
  when: { failover: [automatic], work: [mixed, analytics], read-scaling: [planned, now], read-age: [seconds] }
  then: { warn: { message: "Reports that run for minutes will be cancelled, because replicas stay within seconds of the leader.", change: "Allow reports with short lock waits, or choose a reporting replica.", fix: { read-age: reports } } }
  because: While a report runs, the leader's vacuum removes rows that the report still needs. The replica only waits for max_standby_streaming_delay, which is 5 s if replicas must stay within seconds of the leader.
  sources: [postgresql-hot-standby, postgresql-standby]
- id: reports-need-longer-failovers
  denies: reporting
  when: { failover: [automatic], work: [mixed, analytics], read-scaling: [planned, now], read-age: [minute], rto: [45s, 30s] }
  then: { warn: { message: "Reports that run for minutes will be cancelled, because writes must resume quickly after a failover.", change: "Let replicas lag by minutes, or choose a reporting replica.", fix: { read-age: minutes } } }
  because: While a report runs, the leader's vacuum removes rows that the report still needs. The replica only waits for max_standby_streaming_delay. That delay is set to 5 s so that there's little WAL to replay during a failover.
  sources: [postgresql-hot-standby, postgresql-standby]
- id: analytics-share-their-memory
  when: { work: [analytics], connections: [100-500, over-500] }
  then: { warn: { message: "With this many connections, little memory is available for each sort or hash.", change: "If you need fewer connections, answer “Under 100”. Otherwise, raise work_mem in the sessions that run reports (SET work_mem).", harm: note, fix: { connections: under-100 } } }
  because: work_mem is sized so that all connections can sort at the same time. With hundreds of connections, each sort gets only a few MB, and larger sorts spill to disk.
  sources: [postgresql-memory]
- id: queries-can-hold-up-a-failover
  when: { failover: [automatic], read-scaling: [planned, now], read-age: [minutes, minute], rto: [hour, minutes, 60s] }
  then: { warn: { message: "A query on a replica can make a failover take longer.", change: "To cancel such queries after 5 s, answer “45 seconds” for the write outage or “Seconds” for the replica lag.", harm: note, fix: { read-age: seconds } } }
  because: Before a replica takes over, it replays the WAL it has received. Replay waits up to max_standby_streaming_delay for conflicting queries, and the outage bound includes that delay.
  sources: [postgresql-hot-standby, judgement]
- id: feedback-lets-the-leader-grow
  when: { failover: [automatic], read-scaling: [planned, now], read-age: [minutes, reports] }
  then: { warn: { message: "Tables on the leader grow while long reports run on a replica.", change: "Monitor xmin in pg_replication_slots and dead rows in busy tables, or allow less replica lag.", harm: note } }
  because: With hot_standby_feedback, vacuum on the leader keeps rows that the oldest query on a replica might still need. If a replica goes down, the leader keeps those rows until the replica's slot is dropped.
  sources: [postgresql-standby]
- id: fallback-loads-the-leader
  when: { failover: [automatic], read-scaling: [planned, now], read-fallback: [leader] }
  then: { warn: { message: "If no replica is available, reads compete with writes on the leader.", change: "If the leader can't handle the combined load, let reads fail instead.", harm: note, fix: { read-fallback: nowhere } } }
  because: Reads and writes share the leader's connections and CPUs. Sessions that moved to the leader stay there until they disconnect, even after a replica is back.
  sources: [haproxy, judgement]
- id: paused-machine-can-hold-the-address
  loses-commits: true
  when: { failover: [automatic], design: [simple], rpo: [minutes, seconds], replication: [by-need] }
  then: { warn: { message: "A leader that was paused and resumed can briefly accept writes that will be lost.", change: "Let commits wait for a replica, or prevent your hypervisor from pausing machines.", fix: { replication: sync } } }
  because: When the old leader resumes, it still has its open sessions. In a test without synchronous mode, the old leader accepted writes for 0.4 s, and those writes were lost.
  sources: [drills]
- id: updates-wait-for-somebody
  only-with-playbooks: true
  when: { team: [none, generalist, pager] }
  then: { warn: { message: "Security updates for the cluster's packages aren't automatic.", change: "Make someone responsible for installing updates, one host at a time, as described in the bundle's `UPGRADE.md`." } }
  because: Updates restart the cluster's services, and a restart on the leader breaks every session. The bundle therefore excludes these packages from unattended upgrades (apt.conf.d/60pg-ha).
  sources: [judgement]
- id: nobody-on-duty
  only-with-playbooks: true
  normal-in-a-lab: true
  when: { failover: [automatic], team: [none] }
  then: { warn: { message: "No one is available to fix what the cluster can't repair itself.", change: "Put someone in charge of the cluster, and have them run failure drills (`drill.yml`).", harm: grave, fix: { team: generalist } } }
  because: A full disk, a failed replica or a lost quorum requires manual intervention. Automatic failover only buys you time to fix the problem.
  sources: [judgement]
# --- suggestions to consider first, shown next to the verdict ---
- id: one-server-may-do
  when: { failover: [automatic], design: [simple, full], criticality: [internal, business], availability: [best-effort], team: [generalist, pager, dba-on-call], rpo: [seconds, minutes], rto: [hour, 60s, minutes], read-scaling: [none], host-failures: [one], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "You might not need a cluster.", change: "One server with tested backups and automatic VM restarts is much easier to maintain. Add a standby server if a restore would take too long.", fix: { hosts: one } } }
  because: You have no availability target. Automatic failover saves minutes, but the extra services can cause outages too.
  sources: [postgresql-warm-standby, judgement]
- id: one-server-may-do-without-staff
  when: { failover: [automatic], design: [simple], criticality: [internal], availability: [best-effort, "99.9"], team: [none], rpo: [seconds, minutes], rto: [hour, 60s, minutes], read-scaling: [none], host-failures: [one], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "You might not need a cluster.", change: "One server with tested backups and automatic VM restarts is much easier to maintain. Add a standby server if a restore would take too long.", fix: { hosts: one } } }
  because: An hour of downtime costs you little, and no one is available to maintain a cluster.
  sources: [postgresql-warm-standby, judgement]
- id: two-servers-need-a-witness
  repeats: rto
  only-with-playbooks: true
  when: { design: [simple], failover: [manual], hosts: [two], etcd: [none], sites: [one, two, two-and-witness, three], criticality: [revenue, mission-critical], rto: [60s, 45s, 30s] }
  then: { suggest: { message: "Add a small witness as the third host.", change: "Any small machine on separate hardware will do. Then choose “Two plus witness”. Without a witness, someone has to run `promote.yml` after a failure.", fix: { hosts: two-and-witness } } }
  because: Downtime costs you money, and a manual failover takes minutes or hours.
  sources: [etcd-faq, judgement]
- id: two-sites-can-get-a-witness
  when: { design: [simple], failover: [manual], hosts: [two], etcd: [none], sites: [two] }
  then: { suggest: { message: "A small witness in a third site gives you automatic failover.", change: "It only votes, so any small machine will do.", fix: { hosts: two-and-witness, sites: two-and-witness } } }
  because: The witness runs no database.
  sources: [patroni-multi-dc]
- id: two-servers-promote-manually
  repeats: rto
  only-with-playbooks: true
  when: { design: [simple], failover: [manual], hosts: [two], etcd: [none] }
  then: { suggest: { message: "If the first server fails, you promote the second by hand.", change: "Make sure that the first server is off, then run `promote.yml` as described in `STANDBY.md`. The latest commits can be lost. For automatic failover later, plan a cluster with three hosts and import the data." } }
  because: With only two servers, neither can tell a failed peer from a broken link, so a person has to decide when to fail over.
  sources: [postgresql-warm-standby]
- id: one-server-has-no-failover
  repeats: rto
  when: { design: [simple], failover: [manual], hosts: [one] }
  then: { suggest: { message: "If the server fails, the database is down until you repair or restore it.", change: "Let your hypervisor restart the machine. For automatic failover later, plan a cluster with three hosts and import the data." } }
  because: Patroni restarts PostgreSQL after a crash or a reboot, but it can't replace the server.
  sources: [judgement]
- id: one-member-has-no-read-replica
  denies: read-scaling
  when: { design: [simple], failover: [manual], read-scaling: [planned, now] }
  then: { suggest: { message: "These files send no reads to replicas.", change: "Use three hosts to spread reads over replicas.", fix: { hosts: three } } }
  because: Applications connect to one server, which handles all reads and writes.
  sources: [judgement]
- id: one-member-has-no-reporting-replica
  repeats: reporting
  when: { design: [simple], failover: [manual], reporting: [replica] }
  then: { warn: { message: "These files have no reporting replica.", change: "Use three hosts to give long reports their own replica.", fix: { hosts: three } } }
  because: Applications connect to one server, which handles all reads and writes.
  sources: [judgement]
- id: one-member-has-no-proxy
  repeats: routing
  when: { design: [simple], failover: [manual], routing: [advanced] }
  then: { suggest: { message: "These files have no proxy for traffic control.", change: "Limit connections per role with ALTER ROLE, or use three hosts.", fix: { hosts: three } } }
  because: A single proxy in front of a single server would be one more part that can fail.
  sources: [judgement]
- id: one-member-breaks-connections
  repeats: failover-errors
  when: { design: [simple], failover: [manual], failover-errors: [not-tolerated] }
  then: { suggest: { message: "Every restart and every failure interrupts your applications.", change: "Use three hosts to shorten the interruptions, and make your application retry.", fix: { hosts: three } } }
  because: No other host serves clients during an update or a repair.
  sources: [judgement]
- id: one-member-needs-no-watchdog
  when: { design: [simple], failover: [manual], watchdog: [softdog, device] }
  then: { warn: { message: "These files don't set up a watchdog.", harm: note } }
  because: A watchdog stops a leader before another host takes over, and no host takes over automatically.
  sources: [patroni-watchdog]
- id: one-member-needs-people
  normal-in-a-lab: true
  when: { design: [simple], failover: [manual], team: [none] }
  then: { warn: { message: "No one is available to bring the database back after a failure.", change: "Put someone in charge of the server, or use a managed service.", harm: grave, fix: { team: generalist } } }
  because: A failed server or a full disk stops the database until someone acts.
  sources: [judgement]
- id: one-server-is-at-one-site
  repeats: sites
  when: { design: [simple], failover: [manual], hosts: [one], sites: [two, two-and-witness, three, distant] }
  then: { suggest: { message: "One server doesn't survive the loss of its site.", change: "Put a standby server at another site, or at least keep the backups there.", fix: { hosts: two } } }
  because: You have several sites, but the database is at only one of them.
  sources: [judgement]
- id: one-server-keeps-its-own-etcd
  when: { design: [simple], failover: [manual], hosts: [one], etcd: [existing] }
  then: { warn: { message: "The server doesn't use your existing etcd.", change: "With a second server, your etcd would allow automatic failover.", harm: note, fix: { hosts: two } } }
  because: With its own etcd, the server can start without any other host.
  sources: [judgement]
- id: two-servers-may-share-hardware
  when: { design: [simple], failover: [manual], hosts: [two], failure-domains: [unknown, shared] }
  then: { warn: { message: "If your servers share hardware, one failure can stop both.", change: "Find out where your hosts run, and keep them apart with anti-affinity rules.", harm: serious, fix: { failure-domains: separate } } }
  because: A standby on the same hypervisor or storage fails together with the first server.
  sources: [judgement]
- id: two-servers-use-your-etcd
  when: { hosts: [two], etcd: [existing] }
  then: { suggest: { message: "Run Patroni on both servers, with your existing etcd.", change: "Enter its endpoints with your hosts. Give this cluster its own name or namespace, and an etcd user that is limited to it. Never use a Kubernetes cluster's etcd." } }
  because: Your etcd provides the quorum, so two database hosts can fail over automatically. Your etcd must not share hardware with either database host.
  sources: [patroni-faq]
- id: existing-etcd-by-hand
  when: { design: [simple, full], etcd: [existing], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "The bundle installs a separate etcd, unless you name your existing one.", change: "Enter its endpoints with your hosts. Give this cluster its own name or namespace, and an etcd user that is limited to it." } }
  because: Several clusters can share one etcd, but none of them can fail over while etcd is down. Never use a Kubernetes cluster's etcd.
  sources: [patroni-faq, judgement]
- id: distant-sites-get-a-standby-cluster
  repeats: sites
  only-with-playbooks: true
  when: { design: [simple, full], sites: [distant], hosts: [two-and-witness, three, five, eight-or-more] }
  then: { suggest: { message: "Keep this cluster in one region, and run a standby cluster in another.", change: "The files include the standby cluster, which has its own etcd and replicates asynchronously. Once you know that the first region is down, run `promote.yml` as described in `STANDBY.md`." } }
  because: Over long distances, every synchronous commit and etcd write waits for the round trip. A slow link would also cause needless failovers. To write in several regions, you need another product, such as pgEdge or YugabyteDB.
  sources: [patroni-multi-dc, etcd-faq]
- id: two-sites-need-a-witness
  repeats: rpo
  when: { design: [simple, full], sites: [two], rpo: [zero], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "Add a small witness at a third site.", change: "Then choose “Two plus witness” for the sites. You won't lose a commit if either data centre fails.", fix: { sites: two-and-witness, hosts: five } } }
  because: The witness runs no database.
  sources: [patroni-multi-dc]
- id: kubernetes-has-operators
  when: { platform: [kubernetes] }
  then: { suggest: { message: "Use a PostgreSQL operator.", change: "Run each instance on a different node, with its own volume. The operator provides failover, backups and a service that always points to the leader." } }
  lead: Use a PostgreSQL operator
  because: CloudNativePG and Zalando's Postgres Operator are the usual choices.
  sources: [cloudnativepg, zalando-operator]
- id: strict-mode-needs-three-copies
  denies: host-failures
  when: { rpo: [zero], without-standby: [stop], hosts: [two-and-witness] }
  then: { suggest: { message: "In strict mode, the cluster needs a third database host to stay available.", change: "Add a database host, or allow writes without a replica.", fix: { without-standby: continue } } }
  because: Writes can stop whenever the leader or its only replica is down.
  sources: [patroni-replication]
- id: strict-sla-needs-people
  denies: availability
  when: { failover: [automatic], availability: ["99.99", "99.999", "99.95"], team: [none] }
  then: { suggest: { message: "No design reaches 99.9% availability with no one in charge.", change: "Put someone in charge of the cluster, or use a managed service.", fix: { team: generalist } } }
  because: A full disk, a failed replica or a lost quorum requires manual intervention.
  sources: [judgement]
- id: one-zone-is-one-failure
  when: { failover: [automatic], network: [aws, azure, gcp], sites: [one] }
  then: { suggest: { message: "A zone can fail as a whole.", change: "A cluster only survives that if most of its hosts are in other zones.", fix: { sites: three } } }
  because: If all hosts are in one zone, a zone outage takes them all down.
  sources: [judgement]
- id: each-region-has-zones
  when: { failover: [automatic], network: [aws, azure, gcp], sites: [distant] }
  then: { suggest: { message: "Put each database host in its own zone.", change: "The files don't assign zones within a region, so choose them when you order the hosts." } }
  because: If all hosts are in one zone, a zone outage takes them all down.
  sources: [judgement]
- id: important-clusters-need-people
  denies: availability
  when: { failover: [automatic], criticality: [business, revenue, mission-critical], team: [none], availability: ["99.9"], network: [same-l2, routed, other-cloud, openstack] }
  then: { suggest: { message: "No design reaches 99.9% availability with no one in charge.", change: "Put someone in charge of the cluster, or use a managed service.", fix: { team: generalist } } }
  because: A full disk, a failed replica or a lost quorum requires manual intervention.
  sources: [judgement]
