# Installs each zip on hosts with a German locale, Berlin's time zone, umask 077, a dead proxy and no shell for postgres.
answers:
  criticality: business
inventory:
  walDiskGb: 4
  vip: 192.0.2.100/24
  backupHostName: backup1
  backupHostAddress: 192.0.2.41
  hosts:
    - { name: pg1, address: 192.0.2.11 }
    - { name: pg2, address: 192.0.2.12 }
    - { name: pg3, address: 192.0.2.13 }
