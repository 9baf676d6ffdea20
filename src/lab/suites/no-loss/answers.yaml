# Tries to lose a commit with quorum commit in strict mode, and measures what quorum commit costs.
answers:
  criticality: internal
  rto: 45s
  rpo: zero
  without-standby: stop
  replication: quorum
  hosts: three
  backups: host
  workload: medium
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
