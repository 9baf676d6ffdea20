# Runs the snippets of CONNECT.md with the real frameworks and drivers, while hosts fail and the VIP moves in both designs.
answers:
  criticality: internal
  replication: by-need
  hosts: three
  workload: medium
  rto: 60s
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  interface: eth0
  probeIntervalSeconds: 5
