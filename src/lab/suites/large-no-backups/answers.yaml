# Rewinds a busy leader with over 3 GB, without an archive to fetch WAL from.
answers:
  criticality: business
  backups: none
inventory:
  vip: 10.77.5.50/24
  hosts:
    - { name: db-a, address: 10.77.5.21 }
    - { name: db-b, address: 10.77.5.22 }
    - { name: db-c, address: 10.77.5.23 }
