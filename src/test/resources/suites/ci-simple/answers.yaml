# Installs the simple design, and fails over.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
inventory:
  walDiskGb: 4
