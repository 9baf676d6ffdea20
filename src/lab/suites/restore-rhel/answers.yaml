# Repairs an archive in S3, and restores with RHEL's files on Debian hosts that imitate RHEL.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  replication: strict
  hosts: three
  backups: s3
  workload: medium
  without-standby: continue
  read-age: minute
inventory:
  # The archive's queue then holds 32 files.
  walDiskGb: 1
  postgresqlSettings:
    wal_keep_size: 256MB
  s3Endpoint: 192.0.2.41:9000
  s3Bucket: backups
  interface: eth0
