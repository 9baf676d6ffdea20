# Replaces the leader's destroyed host, and adds a host that takes over, with en_US.UTF-8 and PostGIS.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
inventory:
  walDiskGb: 4
  locale: en_US.UTF-8
  extensionPackages: [postgis]
  databaseRoles: [app postgres createdb=yes]
