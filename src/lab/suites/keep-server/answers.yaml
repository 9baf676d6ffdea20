# Keeps a running server as a database host, first with two new hosts and then with one spare.
answers:
  existing-data: same
  extensions: preloaded
inventory:
  walDiskGb: 4
  preloadLibraries: [pg_stat_statements]
  keptHost: pg1
  importedRoles: [shop shop]
  postgresqlSettings: { timezone: Europe/Berlin }
  interface: eth0
