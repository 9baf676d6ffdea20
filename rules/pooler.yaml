# PgBouncer on every database host.
questions:
  - section: read-scaling
    after: routing
    id: pooler
    kind: circumstance
    later: install
    helps: [{ with: [routing], options: [session], cost: 1 }]
    text: Should the files include PgBouncer?
    why: PgBouncer runs on the database hosts and lets thousands of clients share a few PostgreSQL connections.
    options:
      - { id: none, label: "No", meaning: "Without this connection pooler, each client has its own PostgreSQL connection." }
      - { id: transaction, label: Transaction mode, meaning: "Up to 5000 clients borrow a connection for each transaction, which can lose writes from PHP's PDO." }
      - { id: session, label: Session mode, meaning: "A client keeps its connection until it disconnects, so every SQL feature and PHP's PDO work." }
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
    then: { set: { pool-mode: transaction }, warn: { message: "SET, LISTEN, temporary tables and session locks don't work across pooled transactions.", change: "Use the direct port for migrations and for clients that need these features.", fix: { pooler: session } } }
    because: Each transaction can run on a different PostgreSQL connection.
    sources: [pgbouncer]
  - id: pdo-loses-pooled-writes
    when: { pooler: [transaction] }
    then: { warn: { message: "Some older drivers lose writes in transaction mode, without an error.", change: "If you use PDO, choose session mode or set PDO::PGSQL_ATTR_DISABLE_PREPARES.", fix: { pooler: session } } }
    because: Before PHP 8.4 with libpq 17, PDO frees prepared statements with SQL. That statement fails behind PgBouncer, so the following COMMIT rolls back.
    sources: [pgbouncer]
  - id: sessions-reuse-connections
    when: { pooler: [session] }
    then: { set: { pool-mode: session } }
    because: Each client keeps its PostgreSQL connection until it disconnects. The next client then reuses that connection.
    sources: [pgbouncer]
  - id: old-pooler-loses-prepared-statements
    when: { pooler: [transaction], platform: [debian-12], postgresql: [distribution, "15"], packages: [distribution] }
    then: { warn: { message: "Prepared statements fail in transaction mode on Debian 12.", change: "Choose session mode, or turn off prepared statements in your driver.", harm: serious, fix: { pooler: session } } }
    because: PgBouncer has supported prepared statements since version 1.21, but Debian 12 ships 1.18.
    sources: [pgbouncer]
  - id: pooling-by-hand
    when: { design: [simple, full], routing: [pooling], pooler: [none] }
    then: { suggest: { message: "You need pooling, but haven't chosen a pooler.", change: "These files limit PostgreSQL to 200 connections. Choose a PgBouncer mode, unless you run your own pooler.", fix: { pooler: session } } }
    because: Every connection becomes a PostgreSQL process, and max_connections is sized for use with a pooler.
    sources: [pgbouncer]
  - id: many-connections-need-a-pool
    when: { connections: [over-500], routing: [none], pooler: [none, session] }
    then: { suggest: { message: "Pool transactions before you buy RAM for over 500 connections.", change: "In transaction mode, your clients share 200 PostgreSQL connections.", fix: { routing: pooling, pooler: transaction } } }
    because: Each connection is a process with its own memory. With hundreds of connections, that overhead costs more than the queries.
    sources: [judgement]
  - id: many-connections-by-hand
    when: { connections: [over-500], routing: [advanced], pooler: [none, session] }
    then: { suggest: { message: "PostgreSQL slows down above 500 connections.", change: "Choose PgBouncer in transaction mode.", fix: { pooler: transaction } } }
    because: Each connection is a process with its own memory. With hundreds of connections, that overhead costs more than the queries.
    sources: [postgresql-connections, pgbouncer]
