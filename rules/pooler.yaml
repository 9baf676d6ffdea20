# PgBouncer on every database host.
questions:
  - section: read-scaling
    after: routing
    id: pooler
    kind: circumstance
    text: Should the files include PgBouncer?
    why: It runs on the database hosts and lets thousands of clients share a few PostgreSQL connections.
    options:
      - { id: none, label: "No", meaning: "Each client has its own PostgreSQL connection." }
      - { id: transaction, label: Transaction mode, meaning: "Up to 5000 clients borrow a connection for each transaction." }
      - { id: session, label: Session mode, meaning: "A client keeps its connection until it disconnects, so every SQL feature works." }
    default: none
    not-sure: { option: none, because: "You can add it to a running cluster later." }
settings:
  - setting: pool-mode
    values: [none, transaction, session]
    default: none
    because: You didn't ask for PgBouncer.
    sources: [pgbouncer]
rules:
  - id: transactions-share-connections
    when: { pooler: [transaction] }
    then: { set: { pool-mode: transaction }, warn: { message: "SET, LISTEN, temporary tables and session locks don't work across pooled transactions.", change: "Use the direct port for migrations and for clients that need these." } }
    because: Each transaction can get a different PostgreSQL connection.
    sources: [pgbouncer]
  - id: sessions-reuse-connections
    when: { pooler: [session] }
    then: { set: { pool-mode: session } }
    because: Each client keeps its PostgreSQL connection, and the next client reuses it.
    sources: [pgbouncer]
  - id: old-pooler-loses-prepared-statements
    when: { pooler: [transaction], platform: [debian-12], postgresql: [distribution, "15"], packages: [distribution] }
    then: { warn: { message: "Prepared statements fail in transaction mode on Debian 12.", change: "Choose session mode, or turn off prepared statements in your driver." } }
    because: PgBouncer has supported prepared statements since version 1.21, and Debian 12 has 1.18.
    sources: [pgbouncer]
  - id: pooling-by-hand
    when: { routing: [pooling], pooler: [none] }
    then: { suggest: { message: "You need pooling, but haven't chosen a pooler.", change: "Without one, these files accept at most 200 connections. Choose a mode for PgBouncer, unless you run your own pooler." } }
    because: Every connection becomes a PostgreSQL process, and max_connections is sized for use with a pooler.
    sources: [pgbouncer]
  - id: many-connections-by-hand
    when: { connections: [over-500], routing: [none, advanced], pooler: [none, session] }
    then: { suggest: { message: "More than 500 connections slow PostgreSQL down.", change: "Choose PgBouncer in transaction mode." } }
    because: Each connection is a process with its own memory, and hundreds of them cost more than the queries they run.
    sources: [postgresql-connections, pgbouncer]
