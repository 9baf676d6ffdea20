# Installs the full design with quorum commit, a pooler and backups, switches over, fails over and restores.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  read-scaling: now
  hosts: three
  pooler: transaction
  backups: host
inventory:
  walDiskGb: 4
