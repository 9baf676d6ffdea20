# Runs a migration and a query behind PgBouncer with each framework's snippet from CONNECT.md.
answers:
  criticality: internal
  platform: debian-14
  hosts: one
  pooler: transaction
  workload: medium
  rto: 60s
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  databaseRoles: [solid cache=owner queue=owner cable=owner]
  interface: eth0
