# Runs the scripts of add-ons on Debian 12, with session pooling, S3 and no VIP.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  platform: debian-12
  network: routed
  drivers: multi-host
  pooler: session
  backups: s3
  monitoring: prometheus
  workload: medium
  without-standby: continue
  read-age: minute
inventory:
  # The WAL queue is limited to half of this space, and one script exceeds that limit.
  walDiskGb: 1
  s3Endpoint: 192.0.2.41:9000
  s3Bucket: backups
  interface: eth0
