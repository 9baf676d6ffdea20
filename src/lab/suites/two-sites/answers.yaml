# Switches between two sites with three hosts each and all add-ons, and loses one of them.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  sites: distant
  pooler: transaction
  backups: host
  monitoring: prometheus
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
  second-site: by-need
inventory:
  walDiskGb: 6
  interface: eth0
