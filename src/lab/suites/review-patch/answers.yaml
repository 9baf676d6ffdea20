# Collects, reviews and patches a cluster that was set up by hand, as tutorials do it.
answers:
  criticality: internal
  backups: none
  workload: medium
  rto: 60s
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
