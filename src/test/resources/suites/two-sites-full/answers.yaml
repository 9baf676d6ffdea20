# Switches between two sites with the full design, 30 ms apart in separate subnets, and loses one of them.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  sites: distant
  hosts: three
  second-site: three
  read-scaling: now
inventory:
  walDiskGb: 6
  standbyVip: 198.51.100.100/24
  standbyHosts: [pg1-b 198.51.100.11, pg2-b 198.51.100.12, pg3-b 198.51.100.13]
