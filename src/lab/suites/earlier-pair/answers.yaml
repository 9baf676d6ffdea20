# Gives an earlier release's two sites today's files while a client writes, and recovers a table from the other site's backup host.
answers:
  criticality: revenue
  hosts: three
  rpo: zero
  pooler: transaction
  backups: host
  sites: distant
  connections: under-100
  without-standby: continue
  replication: by-need
  read-age: minute
  watchdog: none
  monitoring: none
inventory:
  cluster: tills
  vip: 10.77.5.50/24
  backupHostAddress: 10.77.5.29
  hosts:
    - { name: db-a, address: 10.77.5.21 }
    - { name: db-b, address: 10.77.5.22 }
    - { name: db-c, address: 10.77.5.23 }
  standbyVip: 10.77.5.60/24
  standbyHosts: [db-d 10.77.5.31, db-e 10.77.5.32, db-f 10.77.5.33, bk-b 10.77.5.39]
  interface: eth0
