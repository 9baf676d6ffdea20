# The input used to generate these files.
answers:
  criticality: revenue
  workload: medium
  write-load: moderate
  work: oltp
  connections: under-100
  extensions: none
  existing-data: none
  availability: '99.9'
  rto: 60s
  rpo: zero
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
  sites: distant
  backups: host
  network: same-l2
  load-balancer: unknown
  etcd: none
  hosts: three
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
  size: full-3
  entry: keepalived
  cluster: tills
  vip: 10.77.5.50/24
  interface: eth0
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
    - pgbouncer
  - name: db-b
    address: 10.77.5.22
    roles:
    - postgresql
    - etcd
    - haproxy
    - keepalived
    - pgbouncer
  - name: db-c
    address: 10.77.5.23
    roles:
    - postgresql
    - etcd
    - haproxy
    - keepalived
    - pgbouncer
  databaseMemoryGb: 4
  databaseCores: 2
  walDiskGb: 20
  databaseLinkMbit: 1000
  backupHostName: backup1
  backupHostAddress: 10.77.5.29
  backupTime: 02:00
  backupRetentionDays: 14
  backupLinkMbit: 1000
  standbyHosts:
  - db-d 10.77.5.31
  - db-e 10.77.5.32
  - db-f 10.77.5.33
  - bk-b 10.77.5.39
  standbyVip: 10.77.5.60/24
rulesVersion: 04795f6aea253c13
