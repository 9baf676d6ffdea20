# Updates an extension that has one library per version, and breaks what verify.yml must notice.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  pooler: transaction
  backups: host
  monitoring: prometheus
  workload: medium
  without-standby: continue
  replication: by-need
  read-age: minute
inventory:
  interface: eth0
