# Runs MediaWiki on the full design through switchovers and power losses.
answers:
  criticality: internal
  replication: by-need
  rto: 60s
  read-scaling: now
  hosts: three
  workload: medium
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  interface: eth0
