# The advisor compares your edits of answers.yaml with this copy. Leave it as it is.
# The input used to generate these files.
answers:
  criticality: business
  workload: medium
  write-load: moderate
  work: oltp
  connections: 100-500
  extensions: none
  existing-data: none
  availability: '99.99'
  rto: 30s
  rpo: zero
  without-standby: continue
  replication: by-need
  read-scaling: now
  read-age: minute
  read-fallback: nowhere
  reporting: none
  routing: none
  pooler: none
  drivers: unknown
  failover-errors: retried
  host-failures: one
  failure-domains: unknown
  watchdog: none
  layers: separate
  sites: one
  second-site: by-need
  backups: none
  network: same-l2
  load-balancer: unknown
  etcd: none
  hosts: eight-or-more
  team: generalist
  monitoring: none
  storage: ssd
  platform: debian-13
  postgresql: distribution
  packages: distribution
  encryption: tls
  logging: troubles
inventory:
  design: full
  size: full-8
  entry: keepalived
  cluster: main
  vip: 192.0.2.100/24
  interface: eth0
  virtualRouterId: 100
  applicationCidrs:
  - 192.0.2.0/24
  database: app
  applicationUser: app
  hosts:
  - name: pg1
    address: 192.0.2.11
    roles:
    - postgresql
  - name: pg2
    address: 192.0.2.12
    roles:
    - postgresql
  - name: pg3
    address: 192.0.2.13
    roles:
    - postgresql
  - name: etcd1
    address: 192.0.2.21
    roles:
    - etcd
  - name: etcd2
    address: 192.0.2.22
    roles:
    - etcd
  - name: etcd3
    address: 192.0.2.23
    roles:
    - etcd
  - name: lb1
    address: 192.0.2.31
    roles:
    - haproxy
    - keepalived
  - name: lb2
    address: 192.0.2.32
    roles:
    - haproxy
    - keepalived
  databaseMemoryGb: 12
  databaseCores: 4
  walDiskGb: 50
  databaseLinkMbit: 1000
rulesVersion: any
