# Plays a random sequence of failures and chores on two hosts with a witness.
answers:
  hosts: two-and-witness
inventory:
  walDiskGb: 4
  interface: eth0
