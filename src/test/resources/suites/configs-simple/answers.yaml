# Installs the simple design from the small zip with its README's commands, fails over, and applies manual changes.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  watchdog: softdog
  # These give etcd its own disk, which the lab mounts.
  storage: san
  hosts: three
inventory:
  walDiskGb: 4
