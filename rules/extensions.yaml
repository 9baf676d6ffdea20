# Extensions that PostgreSQL loads at startup.
questions:
  - section: workload
    id: extensions
    kind: circumstance
    text: Do you use extensions that must be preloaded?
    why: PostgreSQL doesn't start on a host that lacks one of their libraries.
    options:
      - { id: none, label: "No", meaning: "You don't need shared_preload_libraries." }
      - { id: preloaded, label: "Yes", meaning: "You list them with your hosts, such as TimescaleDB, pg_cron, pgAudit or pg_stat_statements." }
    default: none
    not-sure: { option: none, because: "You can add it to a running cluster later." }
settings:
  - setting: preload
    values: ["off", "on"]
    default: "off"
    because: You don't need shared_preload_libraries.
    sources: [postgresql-preload]
rules:
  - id: extensions-are-preloaded
    when: { extensions: [preloaded] }
    then: { set: { preload: "on" }, warn: { message: "Every database host needs the same version of each extension.", change: "List the libraries with your hosts. Upgrade their packages everywhere before you run ALTER EXTENSION UPDATE. Citus needs its own Patroni setup, which these files don't cover." } }
    because: Replicas load the same libraries as the leader, so Patroni keeps the list in etcd. Changing it restarts each member in turn.
    sources: [postgresql-preload, patroni-dynamic]
