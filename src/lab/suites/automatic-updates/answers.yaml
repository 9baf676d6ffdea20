# Updates OpenSSL during a backup, on Debian hosts that are set up like Ubuntu Server.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  read-scaling: now
  hosts: three
  backups: host
  workload: medium
  read-age: minute
inventory:
  walDiskGb: 4
  interface: eth0
