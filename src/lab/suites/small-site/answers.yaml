# Switches three hosts with the full design to one standby server, 30 ms away in another subnet, and loses the first site.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  without-standby: stop
  replication: quorum
  sites: distant
  hosts: three
  read-scaling: now
  pooler: transaction
  workload: medium
  read-age: minute
  backups: none
inventory:
  walDiskGb: 4
  standbyHosts: [pg1-b 198.51.100.11]
  interface: eth0
