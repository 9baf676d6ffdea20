# Restarts, updates and restores one server.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  hosts: one
  pooler: transaction
  backups: host
  monitoring: prometheus
  workload: medium
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
