# Switches between two sites with the full design.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  sites: two
  read-scaling: now
inventory:
  walDiskGb: 6
