# Patroni on pg1. The passwords are in /etc/patroni_env.conf, which prepare.sh creates.
scope: "main"
namespace: /service/
name: "pg1"

# Settings that all members share. Patroni stores these settings in etcd, and site.yml updates them from this
# file.
bootstrap:
  dcs:
    # By default, Patroni replaces a leader that is unresponsive for 30 s.
    ttl: 30
    # Patroni's default allows one loop and two retries within the ttl.
    loop_wait: 10
    # With Patroni's default, etcd or PostgreSQL can stall for 10 s without causing a failover.
    retry_timeout: 10
    # From answers.yaml: replication = strict. The replicas have the commits, so Patroni fails over after a crash or a
    # full disk. After a restart in place, no replica could take over until Patroni had rebuilt the quorum.
    # pg-ha-strict.service sets 60 while commits don't wait or fewer than two replicas stream, and 0 afterwards.
    primary_start_timeout: 0
    # From answers.yaml: replication = strict. Patroni applies this limit in every mode, so a bulk write could prevent
    # a failover. In strict mode, the next leader has every commit, however far it lags. 1 TiB turns the limit off.
    # pg-ha-strict.service sets 10485760 while commits don't wait, and restores this value afterwards.
    maximum_lag_on_failover: 1099511627776
    # If etcd is unreachable, the leader keeps its role as long as every other member acknowledges
    # it.
    failsafe_mode: true
    # Never promote a member on an earlier timeline. A former leader that isn't rewound yet can have the most WAL,
    # although it lacks every commit since the failover.
    check_timeline: true
    # From answers.yaml: replication = strict. Any replica can confirm a commit, so a spare replica takes a failed
    # one's place at once. A failover compares enough replicas to find every committed transaction.
    synchronous_mode: quorum
    # From answers.yaml: replication = strict, rpo = seconds. Each commit waits for one replica to confirm it.
    synchronous_node_count: 1
    # PostgreSQL only stops after every logical replication client has confirmed all changes. After 30 s, Patroni
    # kills PostgreSQL so that a switchover can continue. The synchronous replica has every committed transaction.
    primary_stop_timeout: 30
    # From answers.yaml: replication = strict. Only strict mode can fail over during any bulk write without risking a
    # commit. With a spare replica, one failed host doesn't stop writes. If three hosts also run etcd, two failed
    # hosts stop writes in every mode.
    synchronous_mode_strict: true
    # Keep an offline member's slot for a day, subject to max_slot_wal_keep_size. With Patroni's default of half an
    # hour, the disk space reserved for the slot would go unused.
    member_slots_ttl: 86400
    postgresql:
      # A former leader rejoins using pg_rewind instead of a full clone. pg_rewind needs the data checksums that are
      # enabled under initdb below.
      use_pg_rewind: true
      use_slots: true
      parameters:
        # This limit covers your peak usage, including the connections that PostgreSQL reserves for superusers.
        max_connections: 500
        # One worker per core, but no fewer than PostgreSQL's default of 8. A replica can't have fewer workers than
        # its leader.
        max_worker_processes: 8
        # PostgreSQL's default. A replica can't have a lower value than its leader.
        max_locks_per_transaction: 64
        # Off, because a forgotten prepared transaction holds up vacuum.
        max_prepared_transactions: 0
        # A forgotten open transaction holds up vacuum and keeps its locks. PostgreSQL terminates any session that is
        # idle in a transaction for an hour.
        idle_in_transaction_session_timeout: "1h"
        # The cluster doesn't need this feature. The value must be the same on every host.
        track_commit_timestamp: "off"
        # This level is sufficient for streaming replication.
        wal_level: "replica"
        # pg_rewind needs either this setting or data checksums. Both are enabled, so pg_rewind still works if you
        # turn one off.
        wal_log_hints: "on"
        # One WAL sender per replica, plus spares for backups and a new replica.
        max_wal_senders: 10
        # One slot per member, plus spares for backups and a new replica.
        max_replication_slots: 10
        # A replica that lost its slot can still catch up if it is no more than this far behind.
        wal_keep_size: "1GB"
        # Archiving is enabled from the start, because turning it on later requires a restart.
        archive_mode: "on"
        # By default, PostgreSQL cancels queries that delay replay on a replica for 30 s. A failover to that replica
        # can take up to 30 s longer.
        max_standby_streaming_delay: "30s"
        # Before a replica takes over, it replays the WAL it has received. This setting limits how long queries can
        # delay that replay.
        max_standby_archive_delay: "5s"
        # By default, the leader prevents table bloat by removing dead rows, even if a query on a replica still needs
        # them.
        hot_standby_feedback: "off"
        # With the kernel's default of two hours, a dead client's sessions would stay open.
        tcp_keepalives_idle: 10
        # Probe an idle client every 5 s.
        tcp_keepalives_interval: 5
        # Close the session after three unanswered probes (25 s in total).
        tcp_keepalives_count: 3
        # Off, because this timeout would also disconnect a live client that pauses while reading. If a dead client
        # leaves data unacknowledged, the kernel also gives up after about 25 s (tcp_retries2).
        tcp_user_timeout: 0
        # Cancel a running query if its client has disconnected.
        client_connection_check_interval: "10s"
        # The leader disconnects a replica after 10 s without a reply, so commits stop waiting for that replica. With
        # fast storage at one site, a healthy replica always replies sooner.
        wal_sender_timeout: "10s"
        # Same as wal_sender_timeout.
        wal_receiver_timeout: "10s"
        # All password rules in pg_hba.conf require SCRAM.
        password_encryption: "scram-sha-256"
        # Compression uses little CPU and leaves less WAL to write, send and replay.
        wal_compression: "lz4"
        # For short queries, JIT compilation takes more time than it saves.
        jit: "off"
        # PostgreSQL's default.
        default_statistics_target: 100
        # Start each line with the time and process ID. For sessions, add the user, database, client address and
        # application name.
        log_line_prefix: "%m [%p] %q%u@%d from %h (%a) "
        # Statements that take 1 s or longer are logged with their text. Transactions usually take milliseconds.
        log_min_duration_statement: "1s"
        # Don't log parameter values. The values can contain passwords.
        log_parameter_max_length: 0
        # Log lock waits that last more than a second, along with the process that holds the lock.
        log_lock_waits: "on"
        # A query that writes more temporary data than this needs more work_mem or a better plan.
        log_temp_files: "100MB"
        # PostgreSQL's default of 10 minutes would hide most autovacuum runs, along with their reports of dead rows
        # that can't be removed yet.
        log_autovacuum_min_duration: "10s"
        # You didn't ask for session logging.
        log_connections: "off"
        # Same as log_connections.
        log_disconnections: "off"
        # Sends each WAL file to the backup repository.
        archive_command: "/usr/local/sbin/pg-ha-pgbackrest push %p"
        # Archives a WAL file after this time even if it isn't full. The timeout limits data loss in a disaster.
        archive_timeout: "60s"
        # Temporary files share the disk with WAL, and this limit ends most queries that would fill it. The value is
        # half of the planned space beside the data, divided among a query's processes. Parallel joins can use more, and
        # temporary tables don't count. Only a new cluster gets this value. To set another, add it to your own settings
        # in answers.yaml.
        temp_file_limit: 133GB
  initdb:
  - encoding: UTF8
  - locale: C.UTF-8
  - data-checksums
  # Runs once to create the application's role and database.
  post_bootstrap: /etc/patroni/post_bootstrap.sh

restapi:
  # Requests that change the cluster need the password in
  # /etc/patroni_env.conf and a certificate from this CA. Read-only requests need
  # no credentials.
  listen: 192.0.2.11:8008
  connect_address: 192.0.2.11:8008
  certfile: /etc/pg-ha/tls/host.pem
  cafile: /etc/pg-ha/tls/ca.crt
  verify_client: optional

# This member and patronictl use this certificate and CA to connect to the other members' APIs.
ctl:
  cacert: /etc/pg-ha/tls/ca.crt
  certfile: /etc/pg-ha/tls/host.pem

# Patroni 4.0.7 can mistake an etcd election for a lost leader lock and restart PostgreSQL on a healthy leader. The
# bug is fixed in 4.0.9 and 4.1.3 (see TROUBLESHOOTING.md).
etcd3:
  hosts:
  - 192.0.2.11:2379
  - 192.0.2.12:2379
  - 192.0.2.13:2379
  protocol: https
  cacert: /etc/pg-ha/tls/etcd-ca.crt
  cert: /etc/pg-ha/tls/etcd.pem

postgresql:
  listen: 192.0.2.11,127.0.0.1:5432
  connect_address: 192.0.2.11:5432
  data_dir: /var/lib/postgresql/17/patroni
  bin_dir: /usr/lib/postgresql/17/bin
  # Start cloning a new replica immediately. Otherwise pg_basebackup waits for a spread checkpoint,
  # which takes minutes.
  basebackup:
  - checkpoint: fast
  # Use half of the 1 Gbit/s between these hosts. The other half is left for etcd, replication and
  # applications.
  - max-rate: 60M
  # With a slot, pg_basebackup would confirm commits while no replica streams, although an unfinished clone can't take
  # over (PostgreSQL, receivelog.c, ReceiveXlogStream). The slot that Patroni keeps for this member retains the WAL.
  - no-slot
  # pg_basebackup fails at a damaged page, which would leave a restored leader without replicas.
  # pg-ha-backup.service checks the pages of each clone instead.
  - no-verify-checksums
  pgpass: /var/lib/postgresql/.pgpass-patroni
  # The superuser only connects through the socket, so it needs no password.
  use_unix_socket: true
  # An election reads this member's timeline, which must also work if its data has an earlier password.
  use_unix_socket_repl: true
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
  # If a second failover interrupts a rewind, PostgreSQL can't start from the partly rewound data. The WAL needed
  # for another rewind might also be gone. Without this setting, the member would be stuck in "starting". With
  # this setting, Patroni rebuilds the member after any failed rewind, even one caused by stopping Patroni
  # (patroni, rewind.py, execute). Don't stop Patroni while its log shows "running pg_rewind".
  remove_data_directory_on_rewind_failure: true
  # A replica sometimes skips the backup repository, but the next leader needs it to choose an unused timeline.
  pre_promote: /bin/sh -c "rm -f /var/lib/pg-ha/backup/down /var/lib/pg-ha/backup/switchover || true"
  # Keeps /etc/patroni/strict_mode.conf in effect, so that a new leader's first commits wait for a replica too.
  # Patroni would remove that setting from the parameters below. These callbacks replace any that are stored in etcd.
  callbacks:
    on_start: /etc/patroni/strict_mode.sh /var/lib/postgresql/17/patroni
    on_restart: /etc/patroni/strict_mode.sh /var/lib/postgresql/17/patroni
    on_reload: /etc/patroni/strict_mode.sh /var/lib/postgresql/17/patroni
    on_role_change: /etc/patroni/strict_mode.sh /var/lib/postgresql/17/patroni
  parameters:
    unix_socket_directories: /var/run/postgresql
    # Connections over the network must use TLS (see pg_hba).
    ssl: "on"
    # The certificate is valid for this host and for the names and addresses that applications use.
    ssl_cert_file: "/etc/pg-ha/tls/host.pem"
    # The key is in the same file as the certificate, so the two always match.
    ssl_key_file: "/etc/pg-ha/tls/host.pem"
    # Commits and failovers depend on the replicas, so they must reconnect at once. With the default of 5 s, Patroni
    # finds no replica after a restart of the leader.
    wal_retrieve_retry_interval: "500ms"
    # A quarter of PostgreSQL's RAM (12 GB minus 1024 MB for etcd).
    shared_buffers: "2816MB"
    # Huge pages only pay off with at least 4 GB of shared buffers.
    huge_pages: "off"
    # Three quarters of PostgreSQL's RAM. The planner assumes that this much data is cached.
    effective_cache_size: "8448MB"
    # A sixteenth of PostgreSQL's RAM, up to 2 GB.
    maintenance_work_mem: "704MB"
    # Set to 1/64 of PostgreSQL's RAM, up to 2 GB. Every autovacuum worker can use this much at the same time.
    autovacuum_work_mem: "176MB"
    # Based on the RAM left after shared buffers, maintenance, autovacuum and 10 MB per connection. Allows three sorts
    # per connection and worker, with at least 4 MB each.
    work_mem: "4MB"
    # Sized for the write load, up to a quarter of the WAL disk space.
    max_wal_size: "4GB"
    # A quarter of max_wal_size, kept for reuse.
    min_wal_size: "1GB"
    # Half of the WAL disk space. A replica that stays down loses its slot before retained WAL fills the leader's
    # disk. You then have to rebuild the replica.
    max_slot_wal_keep_size: "25GB"
    # On flash storage, a random read costs barely more than a sequential read.
    random_page_cost: "1.1"
    # An SSD handles many requests at the same time.
    effective_io_concurrency: 200
    # Controls prefetching during WAL replay on replicas and in crash recovery. The value is never lower than
    # PostgreSQL's default of 10.
    maintenance_io_concurrency: 200
  # Build replicas from the backup repository, which keeps load off the leader. If there is no usable backup, clone
  # from the leader.
  create_replica_methods: [pgbackrest, basebackup]
  pgbackrest:
    command: /usr/local/sbin/pg-ha-restore replica
  # Fetch WAL that the leader no longer has.
  recovery_conf:
    restore_command: /usr/local/sbin/pg-ha-pgbackrest get %f %p
  pg_ident:
  # Patroni runs as the system user postgres.
  - patroni postgres replicator
  # The first match wins. Connections that match no line are rejected.
  pg_hba:
  # The superuser connects only through the socket, as the system user postgres.
  - local all postgres peer
  # Debian's PostgreSQL exporter runs as this system user. The exporter can connect once you create the role.
  - local postgres prometheus peer
  # Patroni uses this connection to read a replica's timeline and WAL position.
  - local replication replicator peer map=patroni
  # pg1 replicates from this host whenever this host is the leader.
  - hostssl replication replicator 192.0.2.11/32 scram-sha-256
  # pg2 replicates from this host whenever this host is the leader.
  - hostssl replication replicator 192.0.2.12/32 scram-sha-256
  # pg3 replicates from this host whenever this host is the leader.
  - hostssl replication replicator 192.0.2.13/32 scram-sha-256
  # pg1 runs pg_rewind against this host after losing leadership.
  - hostssl postgres rewind_user 192.0.2.11/32 scram-sha-256
  # pg2 runs pg_rewind against this host after losing leadership.
  - hostssl postgres rewind_user 192.0.2.12/32 scram-sha-256
  # pg3 runs pg_rewind against this host after losing leadership.
  - hostssl postgres rewind_user 192.0.2.13/32 scram-sha-256
  # Applications connect through HAProxy on pg1.
  - hostssl app app 192.0.2.11/32 scram-sha-256
  # Applications connect through HAProxy on pg2.
  - hostssl app app 192.0.2.12/32 scram-sha-256
  # Applications connect through HAProxy on pg3.
  - hostssl app app 192.0.2.13/32 scram-sha-256

watchdog:
  # From answers.yaml: watchdog = softdog. softdog resets the host if Patroni stops responding, as long as the kernel
  # is still running. A host that can't load softdog can still become leader.
  mode: "automatic"
  device: /dev/watchdog
  safety_margin: 5

tags:
  nofailover: false
  noloadbalance: false
  clonefrom: false
  nosync: false
