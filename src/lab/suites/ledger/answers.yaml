# Tests strict synchronous mode, the reporting replica and preloaded libraries.
answers:
  criticality: revenue
  rto: 30s
  rpo: zero
  hosts: three
  without-standby: stop
  reporting: replica
  extensions: preloaded
  replication: by-need
  read-age: minute
  watchdog: none
  backups: none
  monitoring: none
inventory:
  preloadLibraries: [pg_stat_statements, auto_explain]
  interface: eth0
