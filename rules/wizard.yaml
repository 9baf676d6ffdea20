# Where the wizard asks each question. A question appears under its section in questionnaire.yaml, in the order
# of this list, and a follow-up under the question before it. A question without a place is one of its topic's
# assumptions. "assume" completes "We assume that" for each option, and "open" lists the answers that unfold them.
# "derive" suggests an omitted answer, in place of its default in questionnaire.yaml.
# List a question after the one that it is derived from. The first of its "cases" that matches wins over its "options".
- { question: criticality, place: first }
- question: workload
  place: first
  label: Database size
  derive:
    from: criticality
    note: from what the database is for, or its size in GB
    options: {}
    # Running clusters skip this case.
    cases: [{ id: a-lab-is-small, when: { criticality: [lab, internal] }, then: small }]
- { question: existing-data, place: first, label: Existing database }
- question: write-load
  label: Write load
  assume:
    low: writes stay under 1 MB/s
    moderate: writes peak at 1–10 MB/s
    heavy: writes peak at over 10 MB/s
  derive: { from: workload, note: from the database's size, options: { small: low } }
- question: work
  label: Queries
  assume:
    oltp: queries are short
    mixed: long reports run beside short queries
    analytics: queries are few and long
- question: connections
  label: Connections
  assume:
    under-100: under 100 connections are open
    100-500: up to 500 connections are open
    over-500: over 500 connections are open
  derive:
    from: workload
    note: from the database's size
    options: { small: under-100 }
    cases: [{ when: { routing: [pooling] }, then: 100-500 }]
- question: extensions
  label: Preloaded extensions
  assume:
    none: no extension must be preloaded
    preloaded: some extensions must be preloaded

- { question: availability, place: first }
- question: rto
  place: first
  label: Outage limit
  derive:
    from: criticality
    note: from how critical the database is
    options: { lab: minutes, internal: minutes }
    # Only an hour that the user chose can decide the design.
    cases:
      - { when: { criticality: [lab, internal], failover-errors: [retried, not-tolerated] }, then: hour }
      - { when: { criticality: [lab, internal], availability: [best-effort, "99.9"], read-scaling: [none, now] }, then: hour }
- { question: rpo, place: first }
- question: without-standby
  place: follow-up
  when: { rpo: [zero] }
  label: Without a replica
  derive:
    from: rpo
    note: from your limit for data loss, your hosts and the replication mode
    options: { zero: stop }
    # Strict mode needs three hosts that can lead, or a single failure stops writes.
    cases:
      - { when: { replication: [strict] }, then: stop }
      - { when: { hosts: [one, two, two-and-witness] }, then: continue }
      - { when: { hosts: [three], sites: [two-and-witness] }, then: continue }
      - { when: { hosts: [three], reporting: [replica] }, then: continue }
- question: replication
  label: Replication
  assume:
    by-need: commits only wait for a replica if you allow no data loss
    sync: each commit waits until one chosen replica has it
    quorum: each commit waits until the fastest replica has it
    strict: each commit waits until a replica has it, so writes stop without one
  derive:
    from: criticality
    note: from your limit for data loss, how critical the database is, your hosts and your platform
    options: { internal: strict, business: strict, revenue: strict, mission-critical: strict }
    # Quorum commit needs Patroni 4, and strict mode a spare replica.
    # With zero loss, commits wait in any case, and the question above decides on strict mode.
    cases:
      - { when: { rpo: [minutes] }, then: by-need }
      - { when: { hosts: [one] }, then: by-need }
      - { when: { hosts: [two], etcd: [none] }, then: by-need }
      - { when: { criticality: [internal, business, revenue, mission-critical], rpo: [seconds], platform: [debian-12], postgresql: [distribution, "15"], packages: [distribution] }, then: sync }
      - { when: { criticality: [internal, business, revenue, mission-critical], rpo: [seconds], hosts: [two, two-and-witness] }, then: sync }
      - { when: { criticality: [internal, business, revenue, mission-critical], rpo: [seconds], hosts: [three], sites: [two-and-witness] }, then: sync }
      - { when: { criticality: [internal, business, revenue, mission-critical], rpo: [seconds], reporting: [replica] }, then: sync }
      # Strict mode would need a second database host in each site.
      - { when: { criticality: [internal], rpo: [seconds], sites: [two-and-witness] }, then: sync }
      - { when: { platform: [debian-12], postgresql: [distribution, "15"], packages: [distribution] }, then: by-need }
      - { when: { hosts: [two, two-and-witness] }, then: by-need }
      - { when: { rpo: [zero], without-standby: [stop] }, then: quorum }
      - { when: { sites: [two-and-witness], rpo: [zero] }, then: by-need }
      - { when: { reporting: [replica] }, then: by-need }
      - { when: { rpo: [zero] }, then: quorum }

- { question: read-scaling, place: first }
- { question: drivers, place: first, label: Connection strings }
- { question: routing, place: first, label: Pooling }
- question: pooler
  label: PgBouncer
  assume:
    none: each client has its own connection
    transaction: PgBouncer lends a connection for each transaction
    session: PgBouncer lends a connection for each session
  when: { routing: [pooling, advanced] }
  derive: { from: routing, note: from your answer on pooling, options: { pooling: transaction } }
- question: read-age
  label: Replica lag
  assume:
    minutes: replicas can lag by minutes
    reports: replicas can wait for long reports
    minute: replicas can lag by a minute
    seconds: replicas can only lag by seconds
  when: { read-scaling: [planned, now] }
  derive:
    from: rto
    note: from your outage limit
    options: { 60s: seconds, 45s: seconds, 30s: seconds }
    cases:
      - { when: { work: [mixed, analytics], read-scaling: [planned, now], reporting: [none], rto: [hour, minutes] }, then: minutes }
      - { when: { work: [mixed, analytics], read-scaling: [planned, now], reporting: [none] }, then: reports }
- question: read-fallback
  label: Read fallback
  assume:
    nowhere: reads fail without a replica
    leader: reads go to the leader without a replica
  when: { read-scaling: [planned, now] }
  derive: { from: hosts, note: from your number of hosts, options: { two-and-witness: leader } }
- question: reporting
  label: Reporting replica
  when: { hosts: [three, five, eight-or-more] }
  assume:
    none: long reports need no replica of their own
    replica: long reports have their own replica

- { question: sites, place: first, label: Sites }
- question: second-site
  place: follow-up
  when: { sites: [two, distant], hosts: [two-and-witness, three, five, eight-or-more] }
  label: Second site
  # One server keeps a copy, which is all that a second site needs.
  derive: { from: sites, note: from your number of sites, options: {}, cases: [{ when: { sites: [two, distant], hosts: [eight-or-more] }, then: one }] }
- { question: failover-errors, place: first }
- { question: host-failures, place: first, label: Simultaneous failures }
- question: failure-domains
  label: Hardware
  assume:
    separate: each host has its own hardware
    unknown: hosts might share hardware
    shared: some hosts share hardware
- question: layers
  label: Layers
  assume:
    by-need: one host can run several of the cluster's programs
    separate: the database has its hosts to itself
- question: watchdog
  label: Watchdog
  assume:
    none: nothing needs to reboot a leader that hangs
    by-need: Linux reboots a leader that hangs if every minute costs money
    softdog: Linux reboots a leader that hangs
    device: a device reboots a leader that hangs
  derive:
    from: criticality
    note: from how critical the database is
    options: { business: softdog, revenue: by-need, mission-critical: by-need }
    # No host takes over automatically.
    cases:
      - { when: { criticality: [business], hosts: [one] }, then: none }
      - { when: { criticality: [business], hosts: [two], etcd: [none] }, then: none }

- { question: hosts, place: first }
- question: backups
  place: follow-up
  label: Backups
  derive:
    from: criticality
    note: from how critical the database is
    options: { internal: host, business: host, revenue: host, mission-critical: host }
    cases:
      - { when: { criticality: [internal, business, revenue, mission-critical], network: [aws] }, then: s3 }
      - { when: { criticality: [internal, business, revenue, mission-critical], hosts: [two-and-witness], sites: [one, three], etcd: [none] }, then: witness }
- { question: network, place: first }
- { question: load-balancer, place: first, label: Existing load balancer }
- { question: platform, place: first }
- { question: team, place: first }
- question: etcd
  label: Existing etcd
  open: { hosts: [two] }
  assume:
    none: you have no etcd to share
    existing: your own etcd elects the leader
- question: monitoring
  label: Monitoring
  assume:
    none: you set up your own alerts
    prometheus: you want alerts for Prometheus
  derive: { from: criticality, note: from how critical the database is, options: { business: prometheus, revenue: prometheus, mission-critical: prometheus } }
- question: postgresql
  label: PostgreSQL version
  assume:
    distribution: your distribution's PostgreSQL version fits
    "15": you run PostgreSQL 15
    "16": you run PostgreSQL 16
    "17": you run PostgreSQL 17
    "18": you run PostgreSQL 18
    "19": you run PostgreSQL 19
- question: packages
  label: Packages
  assume:
    distribution: packages come from the distribution if possible
    pgdg: packages come from postgresql.org
    mirror: packages come from your mirror

- { question: storage, place: hosts, label: Storage }
- { question: encryption, place: hosts, label: TLS }
- { question: logging, place: hosts, label: Logging }
