# Installs the full design with a pooler and backups from the small zip with its README's commands, fails over, and applies manual changes.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: strict
  read-scaling: now
  hosts: three
  pooler: transaction
  backups: host
  workload: medium
  without-standby: continue
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
