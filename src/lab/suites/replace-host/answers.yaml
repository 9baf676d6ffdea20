# Replaces the leader's destroyed host, and adds another host.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  interface: eth0
