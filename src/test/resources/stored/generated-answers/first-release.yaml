# What these files were made from.
answers:
  criticality: lab
  workload: medium
  write-load: moderate
  connections: 100-500
  availability: '99.9'
  rto: 60s
  rpo: seconds
  read-scaling: none
  routing: none
  drivers: unknown
  failover-errors: retried
  host-failures: one
  failure-domains: unknown
  sites: one
  network: same-l2
  hosts: eight-or-more
  team: generalist
  storage: ssd
  platform: debian-13
inventory:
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
  databaseMemoryGb: 8
  databaseCores: 4
  walDiskGb: 50
rulesVersion: ee46639e30328091
