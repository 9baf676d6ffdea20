# Changes a simple cluster five times in one folder, with the printed commands, and compares each preview with what happened.
answers:
  criticality: internal
  replication: by-need
  rto: 30s
  rpo: seconds
  workload: medium
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  locale: en_US.UTF-8
  extensionPackages: [postgis]
  databaseRoles: [app postgres createdb=yes]
  interface: eth0
