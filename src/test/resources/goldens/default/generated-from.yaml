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
  vip: 192.0.2.100/24
  interface: auto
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
    - etcd
    - haproxy
    - keepalived
  - name: pg2
    address: 192.0.2.12
    roles:
    - postgresql
    - etcd
    - haproxy
    - keepalived
  - name: pg3
    address: 192.0.2.13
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
  - 192.0.2.9/32
  backupHostName: backup1
  backupHostAddress: 192.0.2.41
  backupTime: 02:00
  backupRetentionDays: 14
  backupLinkMbit: 1000
rulesVersion: any
