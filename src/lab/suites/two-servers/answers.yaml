# Switches between two servers, and loses one of them.
answers:
  criticality: internal
  rto: minutes
  rpo: seconds
  hosts: two
  workload: medium
  read-fallback: nowhere
  backups: none
inventory:
  walDiskGb: 6
  interface: eth0
