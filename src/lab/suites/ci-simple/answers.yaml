# Installs the simple design, and fails over.
answers:
  criticality: internal
  rto: 30s
  rpo: zero
  replication: by-need
  without-standby: continue
  backups: none
  # These give etcd its own disk, which the lab mounts.
  storage: san
  hosts: three
# Only the form's starred fields. Without an interface, the lab names each host's differently and adds a second card.
inventory:
  vip: 192.0.2.100
  hosts:
  - address: 192.0.2.11
  - address: 192.0.2.12
  - address: 192.0.2.13
