# Installs the simple design, and fails over.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  # These give etcd its own disk, which the lab mounts.
  storage: san
  hosts: three
inventory:
  walDiskGb: 4
