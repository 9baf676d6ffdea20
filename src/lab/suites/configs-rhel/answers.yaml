# Installs RHEL's files on Debian hosts that imitate RHEL, fails over, and applies manual changes.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  read-scaling: now
  hosts: three
  pooler: transaction
  extensions: preloaded
  workload: medium
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  preloadLibraries: [pg_cron]
  interface: eth0
