# Gives an earlier release's default cluster today's files while a client writes, then switches over and fails over.
answers: {}
inventory:
  cluster: shop
  vip: 10.77.5.50/24
  backupHostName: bk-a
  backupHostAddress: 10.77.5.29
  hosts:
    - { name: db-a, address: 10.77.5.21 }
    - { name: db-b, address: 10.77.5.22 }
    - { name: db-c, address: 10.77.5.23 }
  interface: eth0
