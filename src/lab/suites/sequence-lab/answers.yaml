# Plays a random sequence of failures and chores on the Lab preset.
answers:
  criticality: lab
  workload: small
  write-load: low
  connections: under-100
  availability: best-effort
  rto: minutes
  rpo: minutes
  failover-errors: tolerated
  team: none
inventory:
  walDiskGb: 4
  interface: eth0
