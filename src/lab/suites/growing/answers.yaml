# Changes the settings, design and hosts of an earlier release's cluster.
answers:
  criticality: internal
  replication: by-need
  rto: 30s
  rpo: seconds
  pooler: transaction
  backups: s3
  monitoring: none
  workload: medium
  read-age: minute
inventory:
  walDiskGb: 8
  s3Endpoint: 192.0.2.41:9000
  s3Bucket: backups
  interface: eth0
