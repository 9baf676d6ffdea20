# Extensions that PostgreSQL loads at startup.
questions:
  - section: workload
    id: extensions
    kind: circumstance
    later: restart
    text: Do you use extensions that must be preloaded?
    why: PostgreSQL won't start if a preloaded library is missing from the host.
    options:
      - { id: none, label: "No", meaning: "You don't need shared_preload_libraries." }
      - { id: preloaded, label: "Yes", meaning: "List TimescaleDB, pg_cron, pgAudit, pg_stat_statements or others when you enter your hosts." }
    default: none
    not-sure: { option: none, because: "You can add extensions to a running cluster later." }
settings:
  - setting: preload
    values: ["off", "on"]
    default: "off"
    because: You don't need shared_preload_libraries.
    sources: [postgresql-preload]
rules:
  - id: extensions-are-preloaded
    only-with-playbooks: true
    when: { extensions: [preloaded] }
    then: { set: { preload: "on" }, warn: { message: "Every database host needs the same version of each extension.", change: "List the libraries in the hosts form. Update extensions only with `update.yml` -e extensions=yes. Citus needs its own Patroni setup, which these files don't cover.", harm: note } }
    because: Replicas load the same libraries as the leader, so Patroni keeps the library list in etcd. Changing the list triggers a rolling restart.
    sources: [postgresql-preload, patroni-dynamic]
