# Breaks the Ansible zip's archive with failovers, and follows its guides and status in emergencies.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  replication: strict
  hosts: three
  backups: host
  workload: medium
  without-standby: continue
  read-age: minute
inventory:
  # The archive's queue then holds 32 files.
  walDiskGb: 1
  postgresqlSettings:
    wal_keep_size: 256MB
  interface: eth0
