# Installs the simple design from the small zip with its README's commands, fails over, and applies manual changes.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  watchdog: softdog
inventory:
  walDiskGb: 4
