# Keeps a running server as a database host, first with two new hosts and then with one spare.
answers:
  derive: all
  existing-data: same
inventory:
  walDiskGb: 4
  keptHost: pg1
  importedRoles: [shop shop]
  postgresqlSettings: { timezone: Europe/Berlin }
