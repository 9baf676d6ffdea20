# Upgrades PostgreSQL 17 to 18 on Debian 14, rolls back, and upgrades again.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  pooler: transaction
  backups: host
  monitoring: prometheus
  platform: debian-14
  packages: mirror
  postgresql: "18"
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
inventory:
  interface: eth0
