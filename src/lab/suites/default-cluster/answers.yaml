# Fails the default cluster over under load, and holds status.yml to what happens.
answers: {}
inventory:
  walDiskGb: 4
  interface: eth0
