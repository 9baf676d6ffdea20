# Two clones of the Ansible zip take turns. Then every copy of the secrets is lost, and recovered from the hosts.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  replication: strict
  hosts: three
  backups: host
  workload: medium
  without-standby: continue
  read-age: minute
inventory:
  databaseRoles:
  - billing billing=owner
  interface: eth0
