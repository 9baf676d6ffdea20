# Runs two database hosts and a witness that keeps the backups, and takes a full backup under load.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  hosts: two-and-witness
  backups: witness
  workload: medium
  read-age: minute
  read-fallback: nowhere
inventory:
  walDiskGb: 8
  interface: eth0
