# Patroni on pg1. The passwords are in /etc/patroni_env.conf, which prepare.sh creates.
scope: "main"
namespace: /service/
name: "pg1"

restapi:
  # Requests that change the cluster need the password in /etc/patroni_env.conf and a certificate from this CA. Reading needs neither.
  listen: 192.0.2.11:8008
  connect_address: 192.0.2.11:8008
  certfile: /etc/pg-ha/tls/host.pem
  cafile: /etc/pg-ha/tls/ca.crt
  verify_client: optional

# This member and patronictl use this certificate and CA to connect to the other members' APIs.
ctl:
  cacert: /etc/pg-ha/tls/ca.crt
  certfile: /etc/pg-ha/tls/host.pem

# Patroni 4.0.7 can mistake an election in etcd for a lost leader lock and then restarts PostgreSQL on a healthy leader. Fixed in
# 4.0.9 and 4.1.3: see TROUBLESHOOTING.md.
etcd3:
  hosts:
  - 192.0.2.21:2379
  - 192.0.2.22:2379
  - 192.0.2.23:2379
  protocol: https
  cacert: /etc/pg-ha/tls/etcd-ca.crt
  cert: /etc/pg-ha/tls/etcd.pem

# Settings that all members share. Patroni keeps them in etcd, and site.yml updates them there from this file.
bootstrap:
  dcs:
    # From your answers: rto = 30s, storage = ssd, sites = one, network = same-l2. Patroni replaces a dead leader
    # after 20 s, its shortest ttl. Local storage in one site rarely stalls for as long as the 5 s retry timeout.
    ttl: 20
    # From your answers: rto = 30s, storage = ssd, sites = one, network = same-l2. Patroni replaces a dead leader
    # after 20 s, its shortest ttl. Local storage in one site rarely stalls for as long as the 5 s retry timeout.
    loop_wait: 5
    # From your answers: rto = 30s, storage = ssd, sites = one, network = same-l2. Patroni replaces a dead leader
    # after 20 s, its shortest ttl. Local storage in one site rarely stalls for as long as the 5 s retry timeout.
    retry_timeout: 5
    # From your answers: rpo = zero, rto = 30s. A synchronous standby has every committed transaction, so Patroni
    # fails over at once instead of restarting a crashed leader in place.
    primary_start_timeout: 0
    # From your answers: rpo = zero. In synchronous mode, Patroni only promotes a standby that has every committed
    # transaction. It still checks this lag limit, which also counts WAL that no commit waits for, such as a large
    # data load. With a limit of 1 GiB, such WAL doesn't rule out the only candidate.
    maximum_lag_on_failover: 1073741824
    # If etcd can't be reached, the leader stays the leader while every other member confirms it.
    failsafe_mode: true
    # From your answers: rpo = zero, host-failures = one. Each commit waits until a standby has it too, as long as one
    # is connected. Patroni only promotes a standby that has every commit.
    synchronous_mode: true
    # From your answers: rpo = zero, host-failures = one. Each commit waits until a standby has it too, as long as one
    # is connected. Patroni only promotes a standby that has every commit.
    synchronous_node_count: 1
    # PostgreSQL only stops after every logical reader has confirmed all changes. After 20 s, Patroni kills it so that
    # a switchover can continue. The synchronous standby has every committed transaction.
    primary_stop_timeout: 20
    # Keep the slot of an absent member for a day, within max_slot_wal_keep_size. Patroni's default of half an hour
    # would never use the space reserved for it.
    member_slots_ttl: 86400
    postgresql:
      # A former leader rejoins by a rewind instead of a full copy. That needs the data checksums set in initdb below.
      use_pg_rewind: true
      use_slots: true
      parameters:
        # Enough for your peak, including the connections that PostgreSQL reserves for superusers.
        max_connections: 500
        # One per core, and at least PostgreSQL's default of 8. A standby can't have fewer than its leader.
        max_worker_processes: 8
        # PostgreSQL's default. A standby can't have a lower value than its leader.
        max_locks_per_transaction: 64
        # Off, because a forgotten prepared transaction holds up vacuum.
        max_prepared_transactions: 0
        # A forgotten open transaction holds up vacuum and keeps its locks. Its session ends after an hour without a
        # statement.
        idle_in_transaction_session_timeout: "1h"
        # Not needed. It must be the same on every host.
        track_commit_timestamp: "off"
        # Enough for streaming replication.
        wal_level: "replica"
        # pg_rewind needs this or data checksums. With both, it still works if one is turned off.
        wal_log_hints: "on"
        # Two for each of two replicas, plus spare ones for backups and a new replica.
        max_wal_senders: 10
        # One per member, plus spare ones for backups and a new replica.
        max_replication_slots: 10
        # A replica that lost its slot can still catch up within this much WAL.
        wal_keep_size: "1GB"
        # On from the first start, because turning it on later requires a restart.
        archive_mode: "on"
        # Discards WAL, because there is no backup repository. If you have set your own command, site.yml keeps it.
        archive_command: "/bin/true"
        # From your answers: rto = 30s. Before a replica takes over, it replays the WAL it has received, and queries
        # can delay that. A 30 s failover leaves hardly any time for that delay.
        max_standby_streaming_delay: "5s"
        # Before a replica takes over, it replays the WAL it has received. Queries can't delay that for longer than
        # this.
        max_standby_archive_delay: "5s"
        # PostgreSQL's default: the leader removes dead rows even if a query on a replica still needs them, so its
        # tables don't bloat.
        hot_standby_feedback: "off"
        # With the kernel's default of two hours, sessions of a dead client would stay open.
        tcp_keepalives_idle: 10
        # Probe a silent client every 5 s.
        tcp_keepalives_interval: 5
        # Close the session after three unanswered probes, 25 s in all.
        tcp_keepalives_count: 3
        # Off, because it would also end the session of a live client that pauses while reading. If a dead client
        # leaves data unacknowledged, the kernel gives up after about 25 s too (tcp_retries2).
        tcp_user_timeout: 0
        # Cancel a running query if its client is gone.
        client_connection_check_interval: "10s"
        # The leader drops a replica after 10 s without a reply, so commits don't wait for it any longer. On fast
        # storage in one site, a working replica always replies sooner.
        wal_sender_timeout: "10s"
        # Same as wal_sender_timeout.
        wal_receiver_timeout: "10s"
        # Every line with a password in pg_hba.conf requires it.
        password_encryption: "scram-sha-256"
        # Less WAL to write, send and replay, for little CPU time.
        wal_compression: "lz4"
        # For short queries, compiling takes longer than it saves.
        jit: "off"
        # PostgreSQL's default.
        default_statistics_target: 100
        # Time and process ID on every line, and for sessions also user, database, address and program.
        log_line_prefix: "%m [%p] %q%u@%d from %h (%a) "
        # Statements that take 1 s or longer are logged with their text. Transactions usually take milliseconds.
        log_min_duration_statement: "1s"
        # Don't log parameter values. They can contain passwords.
        log_parameter_max_length: 0
        # Log a session that waits more than a second for a lock, and who holds the lock.
        log_lock_waits: "on"
        # A query that writes more temporary data than this needs more work_mem or another plan.
        log_temp_files: "100MB"
        # PostgreSQL's default of 10 minutes would hide most autovacuum runs, and with them dead rows that can't be
        # removed yet.
        log_autovacuum_min_duration: "10s"
        # You didn't ask for a log of sessions.
        log_connections: "off"
        # Same as log_connections.
        log_disconnections: "off"
  initdb:
  - encoding: UTF8
  - locale: C.UTF-8
  - data-checksums
  # Creates the application's role and database, once.
  post_bootstrap: /etc/patroni/post_bootstrap.sh

postgresql:
  listen: 192.0.2.11,127.0.0.1:5432
  connect_address: 192.0.2.11:5432
  data_dir: /var/lib/postgresql/17/patroni
  bin_dir: /usr/lib/postgresql/17/bin
  # Start copying to a new replica at once. Otherwise it waits for a spread checkpoint, which takes minutes.
  basebackup:
  - checkpoint: fast
  # Half of the 1 Gbit/s between these hosts. The other half is left for etcd, replication and applications.
  - max-rate: 60M
  pgpass: /var/lib/postgresql/.pgpass-patroni
  # The superuser only connects through the socket, so it needs no password.
  use_unix_socket: true
  authentication:
    superuser:
      username: postgres
    replication:
      username: replicator
      # Verify the leader's certificate before sending the password.
      sslmode: verify-full
      sslrootcert: /etc/pg-ha/tls/ca.crt
    rewind:
      username: rewind_user
      sslmode: verify-full
      sslrootcert: /etc/pg-ha/tls/ca.crt
  # If a second failover interrupts a rewind, PostgreSQL can't start with that data, and the next rewind may lack WAL. Without this
  # setting the member would stay in "starting". With it, Patroni rebuilds the member after a failed rewind, even if the rewind only
  # failed because you stopped Patroni (patroni, rewind.py, execute). So don't stop it while its log says "running pg_rewind".
  remove_data_directory_on_rewind_failure: true
  parameters:
    unix_socket_directories: /var/run/postgresql
    # Connections over the network must use TLS, see pg_hba.
    ssl: "on"
    # Valid for this host and for the names and addresses that applications use.
    ssl_cert_file: "/etc/pg-ha/tls/host.pem"
    # In the same file, so that key and certificate always match.
    ssl_key_file: "/etc/pg-ha/tls/host.pem"
    # A quarter of PostgreSQL's RAM (12 GB).
    shared_buffers: "3GB"
    # Only worth it with 4 GB of shared buffers or more.
    huge_pages: "off"
    # Three quarters of that RAM. The planner assumes that this much data is cached.
    effective_cache_size: "9GB"
    # A sixteenth of that RAM, at most 2 GB.
    maintenance_work_mem: "768MB"
    # A 64th of that RAM, at most 2 GB. Every autovacuum worker can use this much at the same time.
    autovacuum_work_mem: "192MB"
    # The RAM that remains after all of that and 10 MB per connection, divided among three times the connections and
    # workers, at least 4 MB.
    work_mem: "4MB"
    # Depends on the write load, at most a quarter of the WAL space.
    max_wal_size: "4GB"
    # A quarter of max_wal_size, kept for reuse.
    min_wal_size: "1GB"
    # Half of the WAL space. A replica that stays down loses its slot before it fills the leader's disk. You then have
    # to rebuild it.
    max_slot_wal_keep_size: "25GB"
    # On flash storage, reading a random page costs hardly more than reading the next one.
    random_page_cost: "1.1"
    # An SSD handles many requests at the same time.
    effective_io_concurrency: 200
    # Prefetching during WAL replay, on a replica and after a crash. At least PostgreSQL's default of 10.
    maintenance_io_concurrency: 200
    # One per core.
    max_parallel_workers: 4
    # Half of the cores for one query, at most 4.
    max_parallel_workers_per_gather: 2
    # Half of the cores for one index, at most 4.
    max_parallel_maintenance_workers: 2
  # The first match wins. Connections that match no line are refused.
  pg_hba:
  # The superuser connects only through the socket, as the system user postgres.
  - local all postgres peer
  # For Debian's PostgreSQL exporter, which runs as this system user. It can connect once you create the role.
  - local postgres prometheus peer
  # Patroni uses this to read a replica's WAL position.
  - hostssl replication replicator 127.0.0.1/32 scram-sha-256
  # pg1 replicates from this host when it is the leader.
  - hostssl replication replicator 192.0.2.11/32 scram-sha-256
  # pg2 replicates from this host when it is the leader.
  - hostssl replication replicator 192.0.2.12/32 scram-sha-256
  # pg3 replicates from this host when it is the leader.
  - hostssl replication replicator 192.0.2.13/32 scram-sha-256
  # pg1 uses pg_rewind on this host after losing leadership.
  - hostssl postgres rewind_user 192.0.2.11/32 scram-sha-256
  # pg2 uses pg_rewind on this host after losing leadership.
  - hostssl postgres rewind_user 192.0.2.12/32 scram-sha-256
  # pg3 uses pg_rewind on this host after losing leadership.
  - hostssl postgres rewind_user 192.0.2.13/32 scram-sha-256
  # Applications connect through HAProxy on lb1.
  - hostssl app app 192.0.2.31/32 scram-sha-256
  # Applications connect through HAProxy on lb2.
  - hostssl app app 192.0.2.32/32 scram-sha-256

watchdog:
  # Used if the host has a watchdog that the user postgres can open. This bundle doesn't load a driver.
  mode: "automatic"
  device: /dev/watchdog
  safety_margin: 5

tags:
  nofailover: false
  noloadbalance: false
  clonefrom: false
  nosync: false
