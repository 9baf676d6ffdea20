# Each rule has example answers that trigger it and example answers that don't. Any answer that
# isn't listed keeps its default.
- rule: cloud-balancer-is-not-proven
  fires: { network: gcp }
  does-not-fire: { network: same-l2 }
- rule: balancer-is-not-proven
  fires: { network: same-l2, load-balancer: existing, drivers: single-host }
  does-not-fire: { network: same-l2, load-balancer: none, drivers: single-host }
- rule: debian-12-needs-the-old-api
  fires: { platform: debian-12 }
  does-not-fire: { platform: debian-13 }
- rule: traffic-control-by-hand
  fires: { routing: advanced }
  does-not-fire: { routing: pooling }
- rule: two-sites-fail-over-by-decision
  fires: { sites: two }
  does-not-fire: { sites: one }
- rule: shared-hardware-is-one-failure
  fires: { failure-domains: shared }
  does-not-fire: { failure-domains: unknown }
- rule: unknown-hardware-may-be-shared
  fires: { failure-domains: unknown }
  does-not-fire: { failure-domains: separate }
- rule: clients-have-to-retry
  fires: { failover-errors: not-tolerated }
  does-not-fire: { failover-errors: retried }
- rule: async-can-lose-commits
  fires: { rpo: seconds }
  does-not-fire: { rpo: zero }
- rule: synchronous-commits-wait
  fires: { rpo: zero, host-failures: one }
  does-not-fire: { rpo: zero, host-failures: two }
- rule: new-leader-commits-alone
  fires: { rpo: zero }
  does-not-fire: { rpo: zero, without-standby: stop }
- rule: without-a-standby-one-copy
  fires: { rpo: zero }
  does-not-fire: { rpo: minutes }
- rule: two-synchronous-standbys-wait-for-the-slower
  fires: { rpo: zero, host-failures: two }
  does-not-fire: { rpo: zero, host-failures: one }
- rule: short-rto-on-slow-storage
  fires: { rto: 30s, storage: hdd }
  does-not-fire: { rto: 30s, storage: san }
- rule: short-rto-on-busy-san
  fires: { rto: 30s, storage: san, write-load: heavy }
  does-not-fire: { rto: 30s, storage: san, write-load: moderate }
- rule: short-rto-over-sites
  fires: { rto: 30s, sites: three }
  does-not-fire: { rto: 30s, sites: one }
- rule: short-rto-in-clouds
  fires: { rto: 30s, network: gcp }
  does-not-fire: { rto: 30s, network: routed }
- rule: five-nines-are-not-one-cluster
  fires: { availability: "99.999" }
  does-not-fire: { availability: "99.99" }
- rule: etcd-on-slow-disks
  fires: { criticality: internal, hosts: three, storage: san }
  does-not-fire: { storage: nvme }
- rule: sites-share-their-layer-2
  fires: { sites: three }
  does-not-fire: { sites: two }
- rule: replica-reads-lag
  fires: { read-scaling: now }
  does-not-fire: { read-scaling: none }
- rule: replica-reads-can-end
  fires: { criticality: revenue, read-scaling: planned }
  does-not-fire: { criticality: revenue, read-scaling: none }
- rule: queries-can-hold-up-a-failover
  fires: { read-scaling: now, rto: 60s }
  does-not-fire: { read-scaling: now, rto: 30s }
- rule: feedback-lets-the-leader-grow
  fires: { read-scaling: now, read-age: minutes }
  does-not-fire: { criticality: revenue, read-scaling: none, read-age: minutes }
- rule: fallback-loads-the-leader
  fires: { read-scaling: now, read-fallback: leader }
  does-not-fire: { criticality: revenue, read-scaling: none, read-fallback: leader }
- rule: paused-machine-can-hold-the-address
  fires: { criticality: lab, failover-errors: tolerated, availability: best-effort, rpo: seconds }
  does-not-fire: { criticality: lab, failover-errors: tolerated, availability: best-effort, rpo: zero }
- rule: updates-wait-for-somebody
  fires: { team: generalist }
  does-not-fire: { team: dba-on-call }
- rule: nobody-on-duty
  fires: { team: none }
  does-not-fire: { team: generalist }
- rule: second-site-by-hand
  fires: { sites: two }
  does-not-fire: { sites: three }
- rule: hosts-spread-over-sites
  fires: { sites: three }
  does-not-fire: { sites: two }
- rule: managed-service-first
  fires: { network: azure, team: none }
  does-not-fire: { network: azure }
- rule: managed-service-in-clouds
  fires: { network: aws }
  does-not-fire: { network: aws, team: none }
- rule: other-cloud-has-to-allow-the-address
  fires: { network: openstack, load-balancer: none, drivers: single-host }
  does-not-fire: { network: other-cloud, load-balancer: none, drivers: single-host }
- rule: one-replica-only
  fires: { hosts: two-and-witness }
  does-not-fire: { hosts: three }
- rule: etcd-beside-heavy-writes
  fires: { write-load: heavy, hosts: three, criticality: internal }
  does-not-fire: { hosts: three, criticality: internal }
- rule: planned-reads-have-no-way-yet
  fires: { read-scaling: planned, criticality: internal, network: azure }
  does-not-fire: { read-scaling: planned, criticality: internal, network: azure, drivers: multi-host }
- rule: reports-need-longer-failovers
  fires: { work: mixed, read-scaling: now, rto: 30s }
  does-not-fire: { work: mixed, read-scaling: now, rto: 60s }
- rule: analytics-share-their-memory
  fires: { work: analytics, connections: 100-500 }
  does-not-fire: { work: analytics, connections: under-100 }
- rule: drivers-read-from-late-replicas
  fires: { read-scaling: now, drivers: multi-host }
  does-not-fire: { read-scaling: now }
- rule: commits-cross-sites
  fires: { sites: three, rpo: zero }
  does-not-fire: { sites: three }
- rule: reports-need-older-reads
  fires: { work: analytics, read-scaling: now, read-age: seconds }
  does-not-fire: { work: analytics, read-scaling: now, read-age: minutes }
- rule: routed-sites-share-no-address
  fires: { network: routed, load-balancer: none, drivers: single-host, sites: three }
  does-not-fire: { network: routed, load-balancer: none, drivers: single-host, sites: one }
- rule: routed-pairs-share-no-address
  fires: { network: routed, load-balancer: none, drivers: single-host, hosts: two-and-witness, sites: one }
  does-not-fire: { network: routed, load-balancer: none, drivers: single-host, hosts: three, sites: one }
- rule: routed-five-hosts-share-no-address
  fires: { network: routed, load-balancer: none, drivers: single-host, hosts: five, host-failures: two, sites: one }
  does-not-fire: { network: routed, load-balancer: none, drivers: single-host, hosts: five, host-failures: one, sites: one }
- rule: provider-balancer-is-not-proven
  fires: { network: other-cloud, drivers: single-host }
  does-not-fire: { network: aws, drivers: single-host }
- rule: managed-service-elsewhere
  fires: { network: other-cloud }
  does-not-fire: { network: aws }
- rule: witness-site-only-votes
  fires: { sites: two-and-witness }
  does-not-fire: { sites: three }
- rule: one-replica-in-the-other-site
  fires: { sites: two-and-witness, hosts: three }
  does-not-fire: { sites: two-and-witness, hosts: five }
- rule: zero-loss-ends-at-the-region
  fires: { sites: distant, rpo: zero }
  does-not-fire: { sites: distant, rpo: seconds }
- rule: commits-wait-without-a-standby
  fires: { rpo: zero, without-standby: stop }
  does-not-fire: { rpo: seconds, without-standby: stop }
- rule: commits-wait-without-a-replica
  fires: { replication: strict }
  does-not-fire: { replication: quorum }
- rule: strict-mode-needs-zero-loss
  fires: { rpo: seconds, without-standby: stop }
  does-not-fire: { rpo: zero, without-standby: stop }
- rule: haproxy-can-wait-for-reads
  fires: { read-scaling: planned, criticality: business, routing: none, failover-errors: retried, network: same-l2 }
  does-not-fire: { read-scaling: now, criticality: business, routing: none, failover-errors: retried, network: same-l2 }
- rule: haproxy-can-wait-for-sla
  fires: { read-scaling: none, availability: "99.95", criticality: business, routing: none, failover-errors: retried, network: same-l2 }
  does-not-fire: { read-scaling: none, availability: "99.95", criticality: revenue, routing: none, failover-errors: retried, network: same-l2 }
- rule: one-server-may-do
  fires: { criticality: internal, availability: best-effort, rpo: seconds, rto: 60s, read-scaling: none, host-failures: one, hosts: three }
  does-not-fire: { criticality: internal, availability: "99.9", rpo: seconds, rto: 60s, read-scaling: none, host-failures: one, hosts: three }
- rule: one-server-may-do-without-staff
  fires: { criticality: internal, availability: "99.9", team: none, rpo: seconds, rto: 60s, read-scaling: none, host-failures: one, hosts: three }
  does-not-fire: { criticality: internal, availability: "99.9", team: generalist, rpo: seconds, rto: 60s, read-scaling: none, host-failures: one, hosts: three }
- rule: two-servers-promote-manually
  fires: { hosts: two, etcd: none }
  does-not-fire: { hosts: three, etcd: none }
- rule: two-servers-use-your-etcd
  fires: { hosts: two, etcd: existing }
  does-not-fire: { hosts: two, etcd: none }
- rule: existing-etcd-by-hand
  fires: { etcd: existing, hosts: three }
  does-not-fire: { etcd: none, hosts: three }
- rule: distant-sites-get-a-standby-cluster
  fires: { sites: distant }
  does-not-fire: { sites: three }
- rule: two-sites-need-a-witness
  fires: { sites: two, rpo: zero, hosts: three }
  does-not-fire: { sites: two, rpo: seconds, hosts: three }
- rule: kubernetes-has-operators
  fires: { platform: kubernetes }
  does-not-fire: { platform: debian-13 }
- rule: two-servers-need-a-witness
  fires: { hosts: two, etcd: none, criticality: revenue, rto: 60s }
  does-not-fire: { hosts: two, etcd: none, criticality: lab, rto: 60s }
- rule: strict-mode-needs-three-copies
  fires: { rpo: zero, without-standby: stop, hosts: two-and-witness }
  does-not-fire: { rpo: zero, without-standby: stop, hosts: three }
- rule: strict-sla-needs-people
  fires: { availability: "99.99", team: none }
  does-not-fire: { availability: "99.99", team: generalist }
- rule: one-zone-is-one-failure
  fires: { network: aws, sites: one }
  does-not-fire: { network: aws, sites: three }
- rule: important-clusters-need-people
  fires: { criticality: business, team: none, availability: "99.9", network: same-l2 }
  does-not-fire: { criticality: business, team: generalist, availability: "99.9", network: same-l2 }
- rule: reads-stop-with-the-only-replica
  fires: { read-scaling: now, hosts: two-and-witness }
  does-not-fire: { read-scaling: now, hosts: two-and-witness, read-fallback: leader }
- rule: two-hosts-stay-at-one-site
  fires: { hosts: two, etcd: existing, sites: two }
  does-not-fire: { hosts: two, sites: two }
- rule: one-server-has-no-failover
  fires: { hosts: one }
  does-not-fire: { hosts: two }
- rule: one-member-has-no-read-replica
  fires: { hosts: two, read-scaling: now }
  does-not-fire: { hosts: two, etcd: existing, read-scaling: now }
- rule: one-member-has-no-reporting-replica
  fires: { hosts: one, reporting: replica }
  does-not-fire: { reporting: replica }
- rule: one-member-has-no-proxy
  fires: { hosts: one, routing: advanced }
  does-not-fire: { routing: advanced }
- rule: one-member-breaks-connections
  fires: { hosts: one, failover-errors: not-tolerated }
  does-not-fire: { hosts: one }
- rule: one-member-needs-no-watchdog
  fires: { hosts: one, watchdog: device }
  does-not-fire: { watchdog: device }
- rule: one-member-needs-people
  fires: { hosts: two, team: none }
  does-not-fire: { team: none }
- rule: one-server-is-at-one-site
  fires: { hosts: one, sites: two }
  does-not-fire: { hosts: two, sites: two }
- rule: one-server-keeps-its-own-etcd
  fires: { hosts: one, etcd: existing }
  does-not-fire: { hosts: two, etcd: existing }
- rule: two-servers-may-share-hardware
  fires: { hosts: two }
  does-not-fire: { hosts: two, failure-domains: separate }
- rule: quorum-commits-wait
  fires: { replication: quorum }
  does-not-fire: { rpo: zero }
- rule: quorum-without-strict-mode
  fires: { replication: quorum }
  does-not-fire: { replication: quorum, without-standby: stop }
- rule: zero-loss-ends-at-the-site
  fires: { sites: two, rpo: zero }
  does-not-fire: { sites: two }
- rule: standby-site-can-lack-commits
  fires: { sites: two }
  does-not-fire: { sites: three }
- rule: standby-server-can-lack-commits
  fires: { hosts: two }
  does-not-fire: { hosts: one }
- rule: provider-has-no-balancer
  fires: { network: other-cloud, load-balancer: none }
  does-not-fire: { network: other-cloud, load-balancer: existing }
- rule: sync-continues-alone
  fires: { replication: sync }
  does-not-fire: { replication: strict }
- rule: one-server-has-the-only-copy
  fires: { hosts: one }
  does-not-fire: { hosts: three }
- rule: confirmed-commits-cross-sites
  fires: { sites: three, replication: strict }
  does-not-fire: { sites: three }
- rule: one-replica-beside-your-etcd
  fires: { hosts: two, etcd: existing }
  does-not-fire: { hosts: two }
- rule: each-region-has-zones
  fires: { network: aws, sites: distant }
  does-not-fire: { sites: distant }
- rule: pair-continues-alone
  fires: { replication: sync, hosts: two-and-witness }
  does-not-fire: { replication: sync, hosts: three }
- rule: two-sites-can-get-a-witness
  fires: { hosts: two, sites: two }
  does-not-fire: { hosts: two, sites: distant }
