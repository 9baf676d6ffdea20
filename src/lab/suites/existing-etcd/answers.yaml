# Changes the design and hosts of a cluster whose existing etcd needs a certificate and a password.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  workload: medium
  read-age: minute
  read-fallback: nowhere
  backups: none
inventory:
  hosts:
    - { name: pg1, address: 192.0.2.11, roles: [postgresql] }
    - { name: pg2, address: 192.0.2.12, roles: [postgresql] }
  etcdEndpoints: https://192.0.2.51:2379
  etcdNamespace: patroni
  interface: eth0
