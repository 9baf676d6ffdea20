# Cuts the power of the leader and another database host at once, on five hosts with strict quorum commit.
answers:
  criticality: mission-critical
  availability: "99.99"
  rto: 45s
  rpo: zero
  without-standby: stop
  replication: quorum
  failover-errors: not-tolerated
  host-failures: two
  failure-domains: separate
  storage: nvme
  team: dba-on-call
  hosts: five
  read-age: minute
  watchdog: none
  backups: none
  monitoring: none
inventory:
  walDiskGb: 4
  interface: eth0
