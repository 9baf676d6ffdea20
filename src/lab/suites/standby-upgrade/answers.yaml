# Upgrades two servers from PostgreSQL 17 to 18, rebuilds the standby, and then loses both.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  hosts: two
  backups: host
  platform: debian-14
  packages: mirror
  postgresql: "18"
  workload: medium
  read-age: minute
  read-fallback: nowhere
inventory:
  walDiskGb: 4
  size: simple-1
