# The input used to generate these files.
answers:
  criticality: internal
  workload: medium
  write-load: moderate
  work: oltp
  connections: 100-500
  extensions: none
  availability: '99.9'
  rto: 30s
  rpo: seconds
  without-standby: continue
  read-scaling: none
  read-age: minute
  read-fallback: nowhere
  reporting: none
  routing: none
  pooler: transaction
  drivers: unknown
  failover-errors: retried
  host-failures: one
  failure-domains: unknown
  watchdog: none
  sites: one
  backups: s3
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
  design: simple
  size: simple-3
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
  - name: pg2
    address: 192.0.2.12
  - name: pg3
    address: 192.0.2.13
  databaseMemoryGb: 12
  databaseCores: 4
  walDiskGb: 8
  databaseLinkMbit: 1000
  s3Endpoint: 192.0.2.41:9000
  s3Bucket: backups
  s3Region: us-east-1
  backupTime: 02:00
  backupRetentionDays: 14
  backupLinkMbit: 1000
rulesVersion: 8264e31983a17d12
