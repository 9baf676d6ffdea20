# PgBouncer on every database host.
questions:
  - section: read-scaling
    after: routing
    id: pooler
    kind: circumstance
    text: Should the files include PgBouncer?
    why: PgBouncer runs on the database hosts and lets thousands of clients share a few PostgreSQL connections.
    options:
      - { id: none, label: "No", meaning: "Each client has its own PostgreSQL connection." }
      - { id: transaction, label: Transaction mode, meaning: "Up to 5000 clients borrow a connection for each transaction." }
      - { id: session, label: Session mode, meaning: "A client keeps its connection until it disconnects, so every SQL feature works." }
    default: none
    not-sure: { option: none, because: "You can add PgBouncer to a running cluster later." }
settings:
  - setting: pool-mode
    values: [none, transaction, session]
    default: none
    because: You didn't ask for PgBouncer.
    sources: [pgbouncer]
rules:
  - id: transactions-share-connections
    when: { pooler: [transaction] }
    then: { set: { pool-mode: transaction }, warn: { message: "SET, LISTEN, temporary tables and session locks don't work across pooled transactions.", change: "Use the direct port for migrations and for clients that need these features." } }
    because: Each transaction can run on a different PostgreSQL connection.
    sources: [pgbouncer]
  - id: sessions-reuse-connections
    when: { pooler: [session] }
    then: { set: { pool-mode: session } }
    because: Each client keeps its PostgreSQL connection until it disconnects. The next client then reuses that connection.
    sources: [pgbouncer]
  - id: old-pooler-loses-prepared-statements
    when: { pooler: [transaction], platform: [debian-12], postgresql: [distribution, "15"], packages: [distribution] }
    then: { warn: { message: "Prepared statements fail in transaction mode on Debian 12.", change: "Choose session mode, or turn off prepared statements in your driver." } }
    because: PgBouncer has supported prepared statements since version 1.21, but Debian 12 ships 1.18.
    sources: [pgbouncer]
  - id: pooling-by-hand
    when: { routing: [pooling], pooler: [none] }
    then: { suggest: { message: "You need pooling, but haven't chosen a pooler.", change: "These files limit PostgreSQL to 200 connections. Choose a PgBouncer mode, unless you run your own pooler." } }
    because: Every connection becomes a PostgreSQL process, and max_connections is sized for use with a pooler.
    sources: [pgbouncer]
  - id: many-connections-by-hand
    when: { connections: [over-500], routing: [none, advanced], pooler: [none, session] }
    then: { suggest: { message: "PostgreSQL slows down above 500 connections.", change: "Choose PgBouncer in transaction mode." } }
    because: Each connection is a process with its own memory. With hundreds of connections, that overhead costs more than the queries.
    sources: [postgresql-connections, pgbouncer]
