# Adds a pooler, a backup host and monitoring to a running cluster, and breaks each of them.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  pooler: transaction
  backups: host
  monitoring: prometheus
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
inventory:
  # The WAL queue is limited to half of this space, and one script exceeds that limit.
  walDiskGb: 1
  interface: eth0
