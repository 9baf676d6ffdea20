# Runs Zabbix on the simple design through switchovers and power losses.
answers:
  criticality: internal
  replication: by-need
  workload: small
  connections: under-100
  rto: minutes
  write-load: moderate
  backups: none
inventory:
  walDiskGb: 4
  interface: eth0
  databaseMemoryGb: 12
  databaseCores: 4
