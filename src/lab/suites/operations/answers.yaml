# Reads status.yml during faults, and runs playbooks beside unfinished ones and from an outdated folder.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  read-scaling: now
  hosts: three
  pooler: transaction
  backups: host
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
