# Upgrades PostgreSQL 18 to Debian's release candidate of 19. Then installs 19 on new hosts, fails over and restores.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  pooler: transaction
  backups: host
  monitoring: prometheus
  platform: debian-14
  packages: mirror
  postgresql: "19"
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
inventory:
  interface: eth0
