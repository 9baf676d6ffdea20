# Follows one cluster from an import to a restore in its second site, and reads status.yml after each step.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  read-scaling: now
  existing-data: other
  pooler: transaction
  backups: host
  platform: debian-14
  packages: mirror
  postgresql: "18"
  workload: medium
  read-age: minute
inventory:
  walDiskGb: 4
  importedRoles: [shop shop]
  postgresqlSettings: { timezone: Europe/Berlin }
  hosts:
    - { name: pg1, address: 192.0.2.11, roles: [postgresql, etcd, haproxy] }
    - { name: pg2, address: 192.0.2.12, roles: [postgresql, etcd, haproxy] }
    - { name: pg3, address: 192.0.2.13, roles: [postgresql, etcd, haproxy] }
  interface: eth0
