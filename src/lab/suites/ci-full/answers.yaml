# Installs the full design with strict quorum commit, a pooler and backups, switches over, fails over and restores.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: strict
  read-scaling: now
  hosts: three
  pooler: transaction
  backups: host
inventory:
  walDiskGb: 4
