# Holds the script zip's status and operations to the truth, with release 2027.1.5's files and with today's.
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
