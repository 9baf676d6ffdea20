# Plays a random sequence of failures and chores on the default cluster.
answers: {}
inventory:
  walDiskGb: 4
  interface: eth0
