# Installs the simple design from the small zip with its README's commands, and fails over.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
inventory:
  walDiskGb: 4
