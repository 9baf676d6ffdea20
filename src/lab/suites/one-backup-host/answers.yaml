# Takes and restores the backups of two servers with one backup host, whichever server leads.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  hosts: two
  backups: host
  workload: medium
  read-age: minute
  read-fallback: nowhere
inventory:
  walDiskGb: 4
  size: simple-1
