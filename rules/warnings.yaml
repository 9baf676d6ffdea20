# What to know before building it. Ids ending in -by-hand: the bundle does not do it yet.
- id: cloud-balancer-is-not-proven
  when: { network: [aws, azure, gcp], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: the cloud's load balancer.", change: "Enter the values from the bundle's INSTALL.md, and test a switchover and a failed host before going live." } }
  because: We had no cloud to test in. The cluster itself is tested, but we only know the load balancer's health checks and session handling from the provider's documentation. The Evidence page has results with a simulated AWS load balancer.
  sources: [aws-nlb, azure-probes, gcp-passthrough]
- id: provider-balancer-is-not-proven
  when: { network: [other-cloud], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: your provider's load balancer.", change: "At Hetzner, attach it to the private network, use private IPs for the targets and disable its public interface. If your provider has no HTTP health checks, list all hosts in your connection strings." } }
  because: Hetzner and similar providers only move addresses through their API. Their load balancers can check Patroni instead, but we had no such cloud to test in.
  sources: [hetzner-balancer]
- id: balancer-is-not-proven
  when: { network: [same-l2, routed, openstack], load-balancer: [existing], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: your own load balancer.", change: "Enter the values from the bundle's INSTALL.md, and test a switchover and a failed host before going live." } }
  because: Load balancers differ in their health checks and in how they treat open sessions. We haven't tested any of them.
  sources: [patroni-rest-api, judgement]
- id: routed-five-hosts-share-no-address
  when: { network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], hosts: [five], host-failures: [two], sites: [one, two, distant] }
  then: { suggest: { message: "Applications need the addresses of all HAProxy hosts.", change: "Point one DNS name at all the addresses. If a driver only tries one address, run HAProxy beside that application. If all your drivers accept a host list, answer “Several hosts” and skip HAProxy." } }
  because: A shared address would tie the cluster to one subnet. libpq tries every address of a DNS name, but not every driver does.
  sources: [libpq]
- id: routed-pairs-share-no-address
  when: { network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], hosts: [two-and-witness], sites: [one, two, distant] }
  then: { suggest: { message: "Applications need the addresses of all HAProxy hosts.", change: "Point one DNS name at all the addresses. If a driver only tries one address, run HAProxy beside that application. If all your drivers accept a host list, answer “Several hosts” and skip HAProxy." } }
  because: A shared address would tie the cluster to one subnet. libpq tries every address of a DNS name, but not every driver does.
  sources: [libpq]
- id: routed-sites-share-no-address
  when: { network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], sites: [three, two-and-witness] }
  then: { suggest: { message: "Applications need the addresses of all HAProxy hosts.", change: "Point one DNS name at all the addresses. If a driver only tries one address, run HAProxy beside that application. If all your drivers accept a host list, answer “Several hosts” and skip HAProxy." } }
  because: A shared address would tie the cluster to one subnet. libpq tries every address of a DNS name, but not every driver does.
  sources: [libpq]
- id: commits-cross-sites
  when: { sites: [two-and-witness, three], rpo: [zero] }
  then: { warn: { message: "Every commit waits for another site.", change: "Expect every transaction that writes to take one round trip longer. The round trip should be under 10 ms." } }
  because: A standby in another site confirms each commit. That's why you can lose a site without losing data.
  sources: [patroni-replication, patroni-multi-dc]
- id: managed-service-first
  when: { network: [aws, azure, gcp], team: [none] }
  then: { suggest: { message: "No one is on call, so consider your cloud's managed PostgreSQL first.", change: "Amazon RDS, Azure Database for PostgreSQL and Cloud SQL include failover, backups and updates. If you need superuser access, make someone responsible for this cluster." } }
  because: With a managed service, the provider's staff replace disks, install updates and restore backups, even at night. A cluster that no one maintains only delays the outage until two things have broken.
  sources: [aws-rds, azure-postgresql, gcp-cloud-sql, judgement]
- id: managed-service-in-clouds
  when: { network: [aws, azure, gcp], team: [generalist, dba-on-call] }
  then: { suggest: { message: "Your cloud also offers managed PostgreSQL.", change: "Amazon RDS, Azure Database for PostgreSQL and Cloud SQL can fail over between zones. Build your own for superuser access, other extensions or your own update schedule." } }
  because: A managed service sets up and maintains all of this for you. In return, you pay a fee and give up some control.
  sources: [aws-rds, azure-postgresql, gcp-cloud-sql, judgement]
- id: managed-service-elsewhere
  when: { network: [other-cloud, openstack] }
  then: { suggest: { message: "Check whether you can get managed PostgreSQL.", change: "Many smaller clouds offer it, directly or through a partner. It includes failover, backups and updates." } }
  because: A managed service sets up and maintains all of this for you. In return, you pay a fee and give up some control.
  sources: [judgement]
- id: other-cloud-has-to-allow-the-address
  when: { network: [openstack], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { warn: { message: "Not tested: a virtual IP in this cloud. Your provider must allow it on every host.", change: "On OpenStack, add the virtual IP to the allowed address pairs of each host's port. Elsewhere, ask whether a second address can move between hosts by ARP. If addresses only move through the provider's API, choose “Hetzner or similar”." } }
  because: Clouds drop packets with addresses that a port wasn't assigned, so the virtual IP would move without any traffic following it. We had no such cloud to test in.
  sources: [openstack-address-pairs, keepalived]
- id: one-replica-only
  when: { hosts: [two-and-witness] }
  then: { warn: { message: "You only have one replica, so a failed database host leaves a single copy.", change: "Replace a failed host at once, or make the witness a third database host." } }
  because: The witness only runs etcd and has no copy of the data. Until the failed host is back and has copied all the data, another failure stops the service. If the last host's disk fails, the data is lost.
  sources: [etcd-faq, judgement]
- id: etcd-beside-heavy-writes
  when: { design: [simple], hosts: [two-and-witness, three, five], write-load: [heavy] }
  then: { warn: { message: "etcd shares its disks with heavy writes.", change: "Give etcd its own disk on each host (mounted at /var/lib/etcd), or three small hosts of its own." } }
  because: If etcd has to wait behind heavy WAL writes, a healthy leader can lose its lock.
  sources: [etcd-hardware]
- id: etcd-beside-heavy-writes-of-the-full-design
  when: { design: [full], hosts: [two-and-witness, three, five], write-load: [heavy] }
  then: { warn: { message: "etcd shares its disks with heavy writes.", change: "Give etcd its own disk on each host (mounted at /var/lib/etcd), or use eight hosts." } }
  because: With fewer than eight hosts, etcd runs on the database hosts. If etcd has to wait behind heavy WAL writes, a healthy leader can lose its lock.
  sources: [etcd-hardware]
- id: drivers-read-from-late-replicas
  when: { design: [simple], read-scaling: [planned, now], drivers: [multi-host] }
  then: { warn: { message: "Drivers don't check how far a replica lags behind.", change: "Send reads that need fresher data to the leader, or use a load balancer that leaves out lagging replicas." } }
  because: A driver only asks whether a server is in recovery. A replica that is minutes behind answers like any other.
  sources: [libpq]
- id: debian-12-needs-the-old-api
  when: { platform: [debian-12] }
  then: { warn: { message: "On Debian 12, Patroni relies on etcd's outdated v2 API.", change: "Use Debian 13 if you can. Otherwise, never change etcd to etcd3 in these files, and keep etcd below 3.6." } }
  because: With etcd's v3 API, Patroni 3.0.2 lost committed transactions when a stale leader took back the lock, even in synchronous mode. With the v2 API, it lost none in the same tests. You'll need a new cluster for Debian 13 anyway, because PostgreSQL 15 becomes 17 and the v3 API can't see keys from the v2 API.
  sources: [etcd3-recording, drills, patroni-releases]
- id: traffic-control-by-hand
  when: { routing: [advanced] }
  then: { warn: { message: "Not included: connection limits and other traffic control.", change: "Add limits per client address to haproxy.cfg and limits per role in PostgreSQL. The read port is already there." } }
  because: HAProxy has one port for writes and one for reads. To split reads and writes within one connection, you need an SQL proxy.
  sources: [haproxy]
- id: second-site-by-hand
  when: { sites: [two] }
  then: { warn: { message: "Not included: a standby cluster in the second site.", change: "Keep these hosts in one site, and set up a Patroni standby cluster in the other." } }
  because: All hosts of this bundle belong in one site. The second site needs a cluster of its own that follows this one, with its own etcd.
  sources: [patroni-multi-dc]
- id: hosts-spread-over-sites
  when: { sites: [three] }
  then: { warn: { message: "The sites must be less than 10 ms apart.", change: "Put the hosts where the report's table says. If the round trip takes longer, answer “Far apart” for the sites." } }
  because: You can lose any site as long as the others have the etcd majority and a copy of the data. These files can't check where a machine is.
  sources: [patroni-multi-dc, etcd-faq]
- id: zero-loss-ends-at-the-region
  when: { sites: [distant], rpo: [zero] }
  then: { warn: { message: "If the whole region fails, you can lose the latest commits.", change: "To survive a site failure without loss, use three sites that are less than 10 ms apart." } }
  because: A standby cluster replicates asynchronously. Waiting for it would add the long round trip to every commit.
  sources: [patroni-multi-dc]
- id: one-replica-in-the-other-site
  when: { sites: [two-and-witness], hosts: [three] }
  then: { warn: { message: "You only have one replica, so a failed database host leaves a single copy.", change: "With five hosts, each data centre has two copies." } }
  because: The witness only runs etcd and has no copy of the data.
  sources: [etcd-faq]
- id: witness-site-only-votes
  when: { sites: [two-and-witness] }
  then: { warn: { message: "The witness needs its own link to each data centre.", change: "Put the hosts where the report's table says. Keep the round trip to the witness well below etcd's heartbeat of 100 ms." } }
  because: The witness breaks the tie when the data centres lose contact. If it's only reachable through one of them, it fails with that site.
  sources: [patroni-multi-dc, etcd-faq]
- id: two-sites-fail-over-by-decision
  when: { sites: [two], rpo: [minutes, seconds] }
  then: { suggest: { message: "Two sites can't fail over to each other automatically.", change: "Put an etcd witness in a third site, or run a standby cluster in the second site and promote it by hand." } }
  because: One of the two sites has the etcd majority. If that site stops answering, the other site can't tell a site failure from a broken link.
  sources: [patroni-multi-dc, etcd-faq]
- id: sites-share-their-layer-2
  when: { sites: [two-and-witness, three], network: [same-l2], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { warn: { message: "All your sites depend on one layer 2 network.", change: "Use drivers that know every host, or a load balancer that reaches each site independently." } }
  because: A virtual IP moves by ARP, which needs one network stretched across all sites. A loop or a split in that network affects every site at once.
  sources: [keepalived, judgement]
- id: shared-hardware-is-one-failure
  when: { failure-domains: [shared] }
  then: { suggest: { message: "Your hosts share hardware, so they can fail together.", change: "Spread the hosts across hypervisors, racks and storage, and keep them apart with anti-affinity rules." } }
  because: Three virtual machines on one hypervisor are one failure domain. If it fails, you lose the quorum and all copies at once, and neither design survives that.
  sources: [judgement]
- id: unknown-hardware-may-be-shared
  when: { failure-domains: [unknown] }
  then: { warn: { message: "Check that your hosts don't share hardware.", change: "Find out where your hosts run, and keep them apart with anti-affinity rules." } }
  because: Virtual machines get moved, and three of them can end up on one hypervisor without anyone noticing.
  sources: [judgement]
- id: clients-have-to-retry
  when: { failover-errors: [not-tolerated] }
  then: { warn: { message: "No design prevents broken connections during a failover.", change: "Make your application reconnect and repeat the transaction, and test that with a switchover." } }
  because: A session is a process on the leader, so no proxy can keep it alive when the leader fails.
  sources: [drills]
- id: async-can-lose-commits
  when: { rpo: [minutes, seconds] }
  then: { warn: { message: "You can lose committed transactions if the leader fails.", change: "If you can't accept this loss, answer “None” for how much data you can lose. Every commit then waits for a standby." } }
  because: Replication is asynchronous, so the latest writes may only exist on the failed leader, up to maximum_lag_on_failover plus the WAL written within one ttl. When the old leader comes back, Patroni rewinds it, which discards those writes. To save them, copy the old leader's data directory before Patroni starts.
  sources: [patroni-replication]
- id: synchronous-commits-wait
  when: { rpo: [zero], host-failures: [one] }
  then: { warn: { message: "Every commit waits for a standby." } }
  because: A commit takes one more round trip and flush. If the standby fails, commits wait until PostgreSQL drops it (wal_sender_timeout). At the latest, Patroni chooses another standby in the first loop after the failed standby's key expires (ttl).
  sources: [patroni-replication]
- id: without-a-standby-one-copy
  when: { rpo: [zero], without-standby: [continue] }
  then: { warn: { message: "If no standby is available, writes continue with a single copy.", change: "Monitor whether there is a synchronous standby (verify.yml checks this). If writes should stop instead, answer “Stop writing” for a missing standby." } }
  because: If the leader then fails, no standby is promoted automatically. If the leader's disk is lost, so are the unreplicated writes. This also applies for a few seconds after each failover, until Patroni's next loop chooses a standby. A commit can also be missing on the standby if the client cancels the wait (query timeout, Ctrl-C) or synchronous_commit is off or local.
  sources: [patroni-replication]
- id: strict-mode-needs-zero-loss
  when: { rpo: [seconds, minutes], without-standby: [stop] }
  then: { warn: { message: "Writes continue without a standby, because you accept some data loss.", change: "Answer “None” for how much data you can lose." } }
  because: Strict mode only works with synchronous replication.
  sources: [patroni-replication]
- id: commits-wait-without-a-standby
  when: { rpo: [zero], without-standby: [stop] }
  then: { warn: { message: "If no standby is available, every commit waits until one is back.", change: "To continue with a single copy, turn off synchronous_mode_strict with hactl edit-config." } }
  because: Strict mode trades availability for durability. A commit can still be missing on the standby if the client cancels the wait or turns synchronous_commit off.
  sources: [patroni-replication]
- id: two-synchronous-standbys-wait-for-the-slower
  when: { rpo: [zero], host-failures: [two] }
  then: { warn: { message: "Every commit waits for the slower of two standbys.", change: "If you only need to survive one failed database host at a time, one synchronous standby is enough." } }
  because: Both standbys must confirm, so the slower one sets the latency, and a failure of either briefly delays commits. While only one standby is available, commits wait for that one alone.
  sources: [patroni-replication]
- id: short-rto-on-slow-storage
  when: { rto: [30s], storage: [hdd] }
  then: { warn: { message: "Hard disks are too slow to guarantee a 30 s failover.", change: "Use SSDs, or accept 60 s." } }
  because: With short timers, slow flushes look like failures, so the ttl stays at 30 s.
  sources: [etcd-hardware, patroni-dynamic]
- id: short-rto-on-busy-san
  when: { rto: [30s], storage: [san], write-load: [heavy] }
  then: { warn: { message: "A SAN with heavy writes can't guarantee a 30 s failover.", change: "Use local SSDs, or accept 60 s." } }
  because: With a shorter ttl, a stall of more than 5 s on the SAN would replace a healthy leader, so the ttl stays at 30 s.
  sources: [patroni-dynamic, judgement]
- id: short-rto-over-sites
  when: { rto: [30s], sites: [two, two-and-witness, three] }
  then: { warn: { message: "A cluster across several sites can't guarantee a 30 s failover.", change: "Keep the cluster in one site, or accept 60 s." } }
  because: Connections between sites sometimes stall for more than 5 s, so the ttl stays at 30 s.
  sources: [patroni-multi-dc, judgement]
- id: short-rto-in-clouds
  when: { rto: [30s], network: [aws, azure, gcp, other-cloud, openstack] }
  then: { warn: { message: "A cluster in a cloud can't guarantee a 30 s failover.", change: "Accept 60 s." } }
  because: Live migration pauses machines for seconds, so the ttl stays at 30 s.
  sources: [judgement]
- id: five-nines-are-not-one-cluster
  when: { availability: ["99.999"] }
  then: { suggest: { message: "One cluster in one region can't guarantee 99.999%.", change: "Promise 99.99%, or plan several regions with an application that supports them." } }
  because: Five minutes a year covers about ten failovers, with no time left for anything else. A single full disk takes longer to fix.
  sources: [judgement]
- id: etcd-on-slow-disks
  when: { design: [simple], hosts: [two-and-witness, three, five], storage: [hdd, san] }
  then: { warn: { message: "etcd shares slow storage with PostgreSQL.", change: "Give etcd its own disk, or three small hosts of its own." } }
  because: If etcd has to wait for PostgreSQL's flushes, a healthy leader can lose its lock.
  sources: [etcd-hardware]
- id: etcd-shares-slow-disks-of-the-full-design
  when: { design: [full], hosts: [two-and-witness, three, five], storage: [hdd, san] }
  then: { warn: { message: "etcd shares slow storage with PostgreSQL.", change: "Give etcd its own disk, or use eight hosts." } }
  because: With fewer than eight hosts, etcd runs on the database hosts. If etcd has to wait for PostgreSQL's flushes, a healthy leader can lose its lock.
  sources: [etcd-hardware]
- id: full-3-shares-its-fate
  when: { design: [full], hosts: [three], sites: [one, two, distant], network: [same-l2, aws, azure, gcp, other-cloud, openstack] }
  then: { warn: { message: "Two more small hosts for HAProxy would separate the layers.", change: "If you can add them, choose “Five” for the number of hosts." } }
  because: On three hosts, HAProxy runs beside PostgreSQL and etcd, so one failed host weakens all three layers.
  sources: [article, judgement]
- id: full-2w-shares-its-fate
  when: { design: [full], hosts: [two-and-witness] }
  then: { warn: { message: HAProxy runs on the database hosts., change: "With five hosts, HAProxy gets two of its own." } }
  because: A failed database host takes an HAProxy and an etcd member with it.
  sources: [judgement]
- id: planned-reads-have-no-way-yet
  when: { design: [simple], read-scaling: [planned], network: [same-l2, openstack, azure], load-balancer: [none, unknown], drivers: [single-host, unknown] }
  then: { warn: { message: "This design can't send reads to replicas.", change: "Answer “Now” if you'll need read replicas, or make sure that your drivers can list every host by then." } }
  because: The entry point follows the leader. You can add a proxy to a running cluster by hand, but the playbooks don't change its design.
  sources: [libpq, judgement]
- id: haproxy-can-wait-for-sla
  when: { design: [full], read-scaling: [none], availability: ["99.95"], criticality: [business, internal, lab], routing: [none, pooling], failover-errors: [retried, tolerated], network: [same-l2, openstack] }
  then: { warn: { message: "You can also start simple and add HAProxy later.", change: "Copy haproxy.cfg from the full design to two new hosts with a shared address. Allow them on ports 5432 and 8008 and in pg_hba, then move the applications." } }
  because: HAProxy only reads Patroni's health checks, so PostgreSQL keeps running. The playbooks don't make this change, and we haven't tested it.
  sources: [article, patroni-rest-api]
- id: haproxy-can-wait-for-reads
  when: { design: [full], read-scaling: [planned], criticality: [business, internal, lab], routing: [none, pooling], failover-errors: [retried, tolerated], network: [same-l2, openstack] }
  then: { warn: { message: "You can also start simple and add HAProxy later.", change: "Copy haproxy.cfg from the full design to two new hosts with a shared address. Allow them on ports 5432 and 8008 and in pg_hba, then move the applications." } }
  because: HAProxy only reads Patroni's health checks, so PostgreSQL keeps running. The playbooks don't make this change, and we haven't tested it.
  sources: [article, patroni-rest-api]
- id: replica-reads-lag
  when: { read-scaling: [planned, now] }
  then: { warn: { message: "Reads from replicas can be out of date.", change: "Send reads that must see the latest write to the leader." } }
  because: Replicas usually replay the leader's commits within milliseconds, but there's no guarantee.
  sources: [patroni-replication]
- id: replica-reads-can-end
  when: { read-scaling: [planned, now] }
  then: { warn: { message: "Queries that delay replay on a replica for too long are cancelled.", change: "Make your application retry cancelled queries (SQLSTATE 40001), and choose a reporting replica for reports that take hours." } }
  because: A replica has to make the same changes as the leader, and only waits max_standby_streaming_delay for conflicting queries. With health checks, a replica that lags too far gets no new sessions. Existing sessions keep reading old data until they end.
  sources: [postgresql-hot-standby, patroni-rest-api]
- id: reports-need-older-reads
  when: { work: [mixed, analytics], read-scaling: [planned, now], read-age: [seconds] }
  then: { warn: { message: "Reports that run for minutes will be cancelled, because you want replicas within seconds of the leader.", change: "Let replicas lag by minutes, or choose a reporting replica." } }
  because: While a report runs, the leader's vacuum removes rows that the report still reads. The replica only waits for max_standby_streaming_delay, which is 5 s if replicas must stay within seconds of the leader.
  sources: [postgresql-hot-standby, postgresql-standby]
- id: reports-need-longer-failovers
  when: { work: [mixed, analytics], read-scaling: [planned, now], read-age: [minute], rto: [30s] }
  then: { warn: { message: "Reports that run for minutes will be cancelled, because you want writes back within 30 s.", change: "Let replicas lag by minutes, allow 60 s for a failover, or choose a reporting replica." } }
  because: While a report runs, the leader's vacuum removes rows that the report still reads. The replica only waits for max_standby_streaming_delay, which is 5 s so that there's little left to replay in a failover.
  sources: [postgresql-hot-standby, postgresql-standby]
- id: analytics-share-their-memory
  when: { work: [analytics], connections: [100-500, over-500] }
  then: { warn: { message: "Each sort and hash gets little memory, because every connection may need some.", change: "Answer “Under 100” connections if that's true, or raise work_mem in the sessions that run reports (SET work_mem)." } }
  because: work_mem is sized for all connections sorting at once. With hundreds of them, each gets a few MB, and anything larger goes to disk.
  sources: [postgresql-memory]
- id: queries-can-hold-up-a-failover
  when: { read-scaling: [planned, now], read-age: [minutes, minute], rto: [minutes, 60s] }
  then: { warn: { message: "A query on a replica can make a failover take longer.", change: "To cancel such queries after 5 s, answer “30 seconds” for the write outage or “Seconds” for the replica lag." } }
  because: Before a replica takes over, it replays the WAL it has received. It waits up to max_standby_streaming_delay for conflicting queries, and our forecasts don't include that.
  sources: [postgresql-hot-standby, judgement]
- id: feedback-lets-the-leader-grow
  when: { read-scaling: [planned, now], read-age: [minutes] }
  then: { warn: { message: "Tables on the leader grow while long reports run on a replica.", change: "Monitor xmin in pg_replication_slots and the dead rows of busy tables, or allow less replica lag." } }
  because: With hot_standby_feedback, vacuum on the leader keeps rows that the oldest query on a replica may still read. If a replica goes away, the leader keeps those rows until the replica's slot is dropped.
  sources: [postgresql-standby]
- id: fallback-loads-the-leader
  when: { read-scaling: [planned, now], read-fallback: [leader] }
  then: { warn: { message: "If no replica is available, reads compete with writes on the leader.", change: "If the leader can't handle the combined load, let reads fail instead." } }
  because: Reads and writes share the leader's connections and CPUs. Sessions that moved to the leader stay there until they end, even when a replica is back.
  sources: [haproxy, judgement]
- id: paused-machine-can-hold-the-address
  when: { design: [simple], rpo: [minutes, seconds] }
  then: { warn: { message: "A leader that was paused and resumed can briefly accept writes that will be lost.", change: "Change how much data you can lose to “None”, or prevent your hypervisor from pausing machines." } }
  because: When the old leader resumes, it still has its open sessions. In a test without synchronous mode, it accepted writes for 0.4 s, and they were lost.
  sources: [drills]
- id: updates-wait-for-somebody
  when: { team: [none, generalist] }
  then: { warn: { message: "Security updates for the cluster's packages aren't automatic. Someone has to install them.", change: "Make someone responsible for installing updates, one host at a time, as described in the bundle's OPERATIONS.md." } }
  because: Updates restart the cluster's services, and a restart on the leader breaks every session. The bundle therefore excludes these packages from unattended upgrades (apt.conf.d/60pg-ha).
  sources: [judgement]
- id: nobody-on-duty
  when: { team: [none] }
  then: { warn: { message: "No one is there to fix what the cluster can't repair itself.", change: "Make someone responsible, and practise failures with them (drill.yml)." } }
  because: A full disk, a lost replica or a lost quorum takes a person to fix. A cluster only buys time.
  sources: [judgement]
# --- what to consider first: shown beside the verdict ---
- id: one-server-may-do
  when: { design: [simple], criticality: [internal, business], availability: [best-effort], team: [generalist, dba-on-call], rpo: [seconds, minutes], rto: [60s, minutes], read-scaling: [none], host-failures: [one], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "You may not need a cluster.", change: "One server with tested backups and the hypervisor's automatic restart is much less to maintain. Add a streaming standby if a restore would take too long." } }
  because: You have no availability target. Automatic failover saves minutes, but adds services that can cause outages of their own.
  sources: [postgresql-warm-standby, judgement]
- id: one-server-may-do-without-staff
  when: { design: [simple], criticality: [internal], availability: [best-effort, "99.9"], team: [none], rpo: [seconds, minutes], rto: [60s, minutes], read-scaling: [none], host-failures: [one], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "You may not need a cluster.", change: "One server with tested backups and the hypervisor's automatic restart is much less to maintain. Add a streaming standby if a restore would take too long." } }
  because: An hour of downtime costs you little, and no one is there to maintain a cluster.
  sources: [postgresql-warm-standby, judgement]
- id: two-servers-need-a-witness
  when: { hosts: [two], etcd: [none], criticality: [revenue, mission-critical], rto: [60s, 30s] }
  then: { suggest: { message: "Add a small witness as the third host.", change: "Any small machine on other hardware will do. Then choose “Two plus witness”. Until then, run a standby that you promote by hand." } }
  because: Your downtime costs money, and a manual failover would exceed your limit.
  sources: [etcd-faq, judgement]
- id: two-servers-promote-manually
  when: { hosts: [two], etcd: [none] }
  then: { suggest: { message: "Run a primary and a standby, and promote by hand.", change: "Clone the standby with pg_basebackup -R -C -S standby. Set max_slot_wal_keep_size, so that its slot can't fill the disk. If the primary fails, switch it off, run SELECT pg_promote() on the standby, and repoint the applications. Rebuild the old primary before you start it again. For zero data loss, set synchronous_standby_names and accept that writes stop while the standby is down." } }
  because: Two servers can't tell a failed partner from a broken link, but a person can.
  sources: [postgresql-warm-standby]
- id: two-servers-use-your-etcd
  when: { hosts: [two], etcd: [existing] }
  then: { suggest: { message: "Run Patroni on both servers, with your existing etcd.", change: "Put your endpoints and certificates into the etcd3 section of Patroni's config.yml. Give this cluster its own scope, and an etcd user that is limited to it. Applications find the leader through a virtual IP, a load balancer or a host list. Never use the etcd of a Kubernetes cluster." } }
  because: Your etcd provides the quorum, so two database hosts can fail over automatically. It must not share hardware with either of them.
  sources: [patroni-faq]
- id: existing-etcd-by-hand
  when: { etcd: [existing], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "Not included: using your existing etcd. These files install their own.", change: "You can share your etcd if you install by hand, and skip any hosts that only run etcd. Put your endpoints and certificates into the etcd3 section of Patroni's config.yml. Give this cluster its own scope, and an etcd user that is limited to it." } }
  because: Several clusters can share one etcd, but none can fail over while it's down. Never use the etcd of a Kubernetes cluster.
  sources: [patroni-faq, judgement]
- id: distant-sites-get-a-standby-cluster
  when: { sites: [distant] }
  then: { suggest: { message: "Keep this cluster in one region, and run a standby cluster in another.", change: "The standby cluster has its own etcd and follows asynchronously (Patroni's standby_cluster). Promote it by hand once you know that the first region is down. These files cover the first region." } }
  because: Over long distances, every synchronous commit and etcd write waits for the round trip. A slow link would also cause needless failovers.
  sources: [patroni-multi-dc, etcd-faq]
- id: routed-needs-two-more-hosts
  when: { design: [full], network: [routed], load-balancer: [none, unknown], drivers: [single-host, unknown], hosts: [three], sites: [one, two, distant] }
  then: { suggest: { message: "You need two small extra hosts in one subnet for HAProxy.", change: "Three hosts are enough if you already run a load balancer, or if your drivers can list several hosts." } }
  because: Two small HAProxy hosts share a virtual IP in one subnet. The database hosts can be in any subnet.
  sources: [keepalived]
- id: two-sites-need-a-witness
  when: { sites: [two], rpo: [zero], hosts: [three, two-and-witness, five, eight-or-more] }
  then: { suggest: { message: "Add a small witness in a third site.", change: "Then choose “Two plus witness” for the sites. Either data centre can fail without losing a commit." } }
  because: The witness only runs etcd and has no copy of the data.
  sources: [patroni-multi-dc]
- id: kubernetes-has-operators
  when: { platform: [kubernetes] }
  then: { suggest: { message: "Use a PostgreSQL operator.", change: "Run three instances on different nodes, each with its own volume. The operator provides failover, backups and a service that follows the leader." } }
  because: CloudNativePG and Zalando's Postgres Operator are the usual choices.
  sources: [cloudnativepg, zalando-operator]
- id: strict-mode-needs-three-copies
  when: { rpo: [zero], without-standby: [stop], hosts: [two-and-witness] }
  then: { suggest: { message: "Strict mode needs a third database host to stay available.", change: "Add a database host, or keep writing without a standby." } }
  because: Writes can stop whenever the leader or its only standby is down.
  sources: [patroni-replication]
- id: strict-sla-needs-people
  when: { availability: ["99.99", "99.999", "99.95"], team: [none] }
  then: { suggest: { message: "No design reaches your target with no one on call.", change: "Make someone responsible, or use a managed service." } }
  because: A full disk, a lost replica or a lost quorum takes a person to fix.
  sources: [judgement]
- id: one-zone-is-one-failure
  when: { network: [aws, azure, gcp], sites: [one] }
  then: { suggest: { message: "Put each database host in its own zone.", change: "Then answer “Three” for the sites." } }
  because: If all hosts are in one zone, they fail with it.
  sources: [judgement]
- id: important-clusters-need-people
  when: { criticality: [business, revenue, mission-critical], team: [none], availability: ["99.9"], network: [same-l2, routed, other-cloud, openstack] }
  then: { suggest: { message: "No design reaches your target with no one on call.", change: "Make someone responsible, or use a managed service." } }
  because: A full disk, a lost replica or a lost quorum takes a person to fix.
  sources: [judgement]
