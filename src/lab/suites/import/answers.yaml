# Imports standalone servers with each method while a client writes to them.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  without-standby: stop
  replication: quorum
  read-scaling: now
  hosts: three
  existing-data: other
  backups: host
  pooler: transaction
  workload: medium
  read-age: minute
inventory:
  walDiskGb: 4
  importedRoles: [shop shop]
  postgresqlSettings: { timezone: Europe/Berlin }
  interface: eth0
