# Runs the three replication modes through the same six failures, and strict mode through its emergencies.
answers:
  monitoring: none
  replication: by-need
inventory:
  walDiskGb: 4
  interface: eth0
