# Switches over under pgbench, with interruptions and power losses.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  read-scaling: now
  hosts: three
  pooler: transaction
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  interface: eth0
