# Updates the full design from Debian 12's main archive to its security archive.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  pooler: transaction
  backups: host
  monitoring: prometheus
  platform: debian-12
  read-scaling: now
  hosts: three
  workload: medium
  without-standby: continue
  read-age: minute
inventory:
  interface: eth0
