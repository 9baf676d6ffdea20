# Breaks five links of a cluster from tutorials, and compares the review's answer with what the real programs do.
answers:
  criticality: internal
  backups: none
  workload: medium
  rto: 60s
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
