# The placement and order of the questions in the wizard. A question that isn't listed is treated as a detail
# question.
# Derived answers only prefill the form. Links, files and API requests use the defaults in questionnaire.yaml.
- { question: network, place: first }
- { question: platform, place: follow-up }
- { question: load-balancer, place: follow-up, when: { network: [same-l2, routed, openstack], drivers: [single-host, unknown] }, label: Existing load balancer }
- { question: criticality, place: first }
- { question: rpo, place: first }
- { question: without-standby, place: follow-up, when: { rpo: [zero] } }
- { question: hosts, place: first }
- { question: read-scaling, place: first }
- { question: routing, place: first }
- { question: team, place: first }

- question: rto
  label: Outage limit
  derive: { from: criticality, note: from what an outage costs, options: { lab: minutes, internal: minutes } }
- question: availability
  label: Availability target
  derive: { from: criticality, note: from what an outage costs, options: { lab: best-effort, internal: best-effort, revenue: "99.95", mission-critical: "99.95" } }
- question: failover-errors
  label: Broken connections
  derive: { from: criticality, note: from what an outage costs, options: { lab: tolerated, internal: tolerated } }
- question: pooler
  label: PgBouncer
  when: { routing: [pooling, advanced] }
  derive: { from: routing, note: from your answer on pooling, options: { pooling: transaction } }
- { question: read-age, label: Replica lag, when: { read-scaling: [planned, now] } }
- { question: read-fallback, label: Read fallback, when: { read-scaling: [planned, now] } }
- { question: backups, label: Backups }
- { question: monitoring, label: Monitoring }
- { question: sites, label: Sites }
- { question: host-failures, label: Simultaneous failures, when: { hosts: [five, eight-or-more] } }
- { question: drivers, label: Connection strings }
- { question: etcd, label: Existing etcd }
- { question: postgresql, label: PostgreSQL version }
- { question: packages, label: Packages }
- { question: workload, label: Database size }
- { question: write-load, label: Write load }
- { question: work, label: Queries }
- { question: connections, label: Connections }
- { question: reporting, label: Reporting replica, when: { hosts: [three, five, eight-or-more] } }
- { question: extensions, label: Preloaded extensions }

- { question: storage, place: hosts, label: Storage }
- { question: failure-domains, place: hosts, label: Hardware }
- { question: watchdog, place: hosts, label: Watchdog }
- { question: encryption, place: hosts, label: TLS }
- { question: logging, place: hosts, label: Logging }
