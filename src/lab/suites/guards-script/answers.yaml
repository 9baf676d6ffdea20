# Shows the faults of release 2027.1.4's script zip, installs today's files under a writer, and shows that they are gone.
answers:
  criticality: business
inventory:
  vip: 10.77.5.50/24
  backupHostName: bk-a
  backupHostAddress: 10.77.5.29
  hosts:
    - { name: db-a, address: 10.77.5.21 }
    - { name: db-b, address: 10.77.5.22 }
    - { name: db-c, address: 10.77.5.23 }
