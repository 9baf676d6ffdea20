# The input used to generate these files.
answers:
  criticality: business
  workload: medium
  write-load: moderate
  work: oltp
  connections: 100-500
  extensions: none
  existing-data: none
  availability: '99.9'
  rto: 60s
  rpo: seconds
  without-standby: stop
  replication: strict
  read-scaling: none
  read-age: seconds
  read-fallback: nowhere
  reporting: none
  routing: none
  pooler: none
  drivers: unknown
  failover-errors: retried
  host-failures: one
  failure-domains: unknown
  watchdog: softdog
  layers: by-need
  sites: one
  second-site: by-need
  backups: host
  network: same-l2
  load-balancer: unknown
  etcd: none
  hosts: eight-or-more
  team: generalist
  monitoring: prometheus
  storage: ssd
  platform: debian-13
  postgresql: distribution
  packages: distribution
  encryption: tls
  logging: troubles
inventory:
  design: full
  size: full-3
  entry: keepalived
  cluster: main
  vip: 10.77.5.50/24
  interface: auto
  virtualRouterId: 50
  applicationCidrs:
  - 10.77.5.0/24
  database: app
  applicationUser: app
  hosts:
  - name: db-a
    address: 10.77.5.21
    roles:
    - postgresql
    - etcd
    - haproxy
    - keepalived
  - name: db-b
    address: 10.77.5.22
    roles:
    - postgresql
    - etcd
    - haproxy
    - keepalived
  - name: db-c
    address: 10.77.5.23
    roles:
    - postgresql
    - etcd
    - haproxy
    - keepalived
  databaseMemoryGb: 12
  databaseCores: 4
  walDiskGb: 50
  databaseLinkMbit: 1000
  monitoringCidrs:
  - 10.77.5.0/24
  backupHostName: bk-a
  backupHostAddress: 10.77.5.29
  backupTime: 02:00
  backupRetentionDays: 14
  backupLinkMbit: 1000
files: configs
rulesVersion: 3d23d4c4c65ee511
