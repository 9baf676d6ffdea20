# Gives release 2027.1.3's Ansible zip today's files, and restores backups from before and after.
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
