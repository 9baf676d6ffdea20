# Installs the simple design from the small zip with its README's commands, fails over, and applies manual changes.
answers:
  criticality: internal
  rto: 30s
  rpo: seconds
  replication: quorum
  watchdog: softdog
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
