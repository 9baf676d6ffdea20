# For each check, a paste that it reports and a similar one that it passes. Its page shows both, and a test runs both.
yaml-invalid:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        work_mem = 8MB
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        work_mem: 8MB
setting-misplaced:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      work_mem: 8MB
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        work_mem: 8MB
setting-ignored-locally:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      parameters:
        max_connections: 400
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      parameters:
        work_mem: 8MB
bootstrap-differs-from-live:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    bootstrap:
      dcs:
        ttl: 20
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
    $ patronictl show-config
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    bootstrap:
      dcs:
        ttl: 30
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
    $ patronictl show-config
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
timers-unsafe:
  fires: |
    ttl: 15
    loop_wait: 5
    retry_timeout: 5
  passes: |
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
member-name-duplicate:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.2:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.2:5432
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    scope: orders
    name: db2
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.2:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.2:5432
cluster-identity-differs:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    scope: order
    name: db2
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.2:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.2:5432
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    scope: orders
    name: db2
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.2:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.2:5432
connect-address-unreachable:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 127.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
failsafe-off:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    failsafe_mode: true
watchdog-off:
  fires: |
    scope: orders
    name: db1
    watchdog:
      mode: off
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    watchdog:
      mode: required
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
rewind-off:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      use_pg_rewind: false
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      use_pg_rewind: true
sync-not-effective:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    synchronous_mode_strict: true
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    synchronous_mode_strict: true
    synchronous_mode: true
sync-strict-no-spare:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    synchronous_mode: true
    synchronous_mode_strict: true
    $ patronictl list
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Sync Standby | streaming |  4 |         0 |
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    synchronous_mode: true
    synchronous_mode_strict: true
    $ patronictl list
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Sync Standby | streaming |  4 |         0 |
    | db3    | 10.0.0.3 | Replica | streaming |  4 |         0 |
failover-lag-extreme:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 0
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 1048576
etcd3-lock-bug:
  versions: { patroni: 3.0.2 }
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    etcd:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
restapi-unprotected:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        superuser: {username: postgres, password: <yours>}
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
      authentication: {username: patroni, password: <yours>}
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        superuser: {username: postgres, password: <yours>}
password-from-sample:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        superuser: {username: postgres, password: postgres}
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        superuser: {username: postgres, password: only-an-example-7Qx}
standby-slot-missing:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    standby_cluster:
      host: 10.1.0.100
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    standby_cluster:
      host: 10.1.0.100
      restore_command: pgbackrest --stanza=orders archive-get %f %p
cluster-paused:
  fires: |
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
     Maintenance mode: on
  passes: |
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
no-failover-candidate:
  fires: |
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | stopped   |  4 |         0 |
  passes: |
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
member-unhealthy:
  fires: |
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  3 |         0 |
  passes: |
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
hba-replication-missing:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      pg_hba:
      - host all replicator 10.0.0.0/24 scram-sha-256
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      pg_hba:
      - host replication replicator 10.0.0.0/24 scram-sha-256
hba-trust-remote:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      pg_hba:
      - host all all 10.0.0.0/24 trust
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      pg_hba:
      - host all all 10.0.0.0/24 scram-sha-256
hba-open-to-all:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      pg_hba:
      - host all all 10.0.0.0/0 scram-sha-256
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      pg_hba:
      - host all all 10.0.0.0/24 scram-sha-256
slot-wal-unlimited:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        max_slot_wal_keep_size: -1
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        max_slot_wal_keep_size: 25GB
archive-unsafe:
  fires: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        archive_mode: "on"
        archive_command: cp %p /archive/%f
  passes: |
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        archive_mode: "on"
        archive_command: pgbackrest --stanza=orders archive-push %p
etcd-too-few-members:
  fires: |
    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380
  passes: |
    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
etcd-single-endpoint:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
etcd-login-unsupported:
  versions: { patroni: 4.1.0, etcd: 3.6.9 }
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
      username: patroni
      password: <hidden>
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
      protocol: https
      cert: /etc/patroni/etcd.crt
      key: /etc/patroni/etcd.key
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
etcd-api-mismatch:
  versions: { etcd: 3.6.0 }
  fires: |
    scope: orders
    name: db1
    etcd:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
etcd-advertises-loopback:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://localhost:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
etcd-bootstrap-inconsistent:
  fires: |
    ETCD_NAME=etcd1
    ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1:2380
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
  passes: |
    ETCD_NAME=e1
    ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1:2380
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
etcd-force-new-cluster:
  fires: |
    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
    ETCD_FORCE_NEW_CLUSTER=true
  passes: |
    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
etcd-no-compaction:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
    ETCD_AUTO_COMPACTION_RETENTION=1h
etcd-unprotected:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        superuser: {username: postgres, password: <yours>}
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
      protocol: https
      cert: /etc/patroni/etcd.pem
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        superuser: {username: postgres, password: <yours>}
haproxy-role-blind:
  fires: |
    listen write
        bind *:5000
        option httpchk GET /health
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    listen write
        bind *:5000
        option httpchk GET /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
haproxy-check-cannot-pass:
  fires: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check
        server db2 10.0.0.2:5432 check

    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008

    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
haproxy-keeps-sessions:
  fires: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
haproxy-slow-checks:
  fires: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 3s fall 3 rise 2
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fastinter 150ms fall 4 rise 1
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
haproxy-idle-timeout-short:
  fires: |
    defaults
        timeout client 50s
        timeout server 50s
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    defaults
        timeout client 24h
        timeout server 24h
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
haproxy-member-missing:
  fires: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
    $ patronictl list
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
    | db3    | 10.0.0.3 | Replica | streaming |  4 |         0 |
  passes: |
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
        server db3 10.0.0.3:5432 check port 8008
    $ patronictl list
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
    | db3    | 10.0.0.3 | Replica | streaming |  4 |         0 |
haproxy-stats-open:
  fires: |
    listen stats
        mode http
        bind *:7000
        stats enable
        stats admin if TRUE
  passes: |
    listen stats
        mode http
        bind 127.0.0.1:7000
        stats enable
        stats admin if TRUE
connection-limits-mismatch:
  fires: |
    global
        maxconn 100
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
    $ patronictl show-config
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        max_connections: 500
  passes: |
    global
        maxconn 1000
    listen write
        bind *:5000
        option httpchk OPTIONS /primary
        default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
    $ patronictl show-config
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      parameters:
        max_connections: 500
vip-weight-ineffective:
  fires: |
    vrrp_script service {
        script "/usr/bin/pgrep -x haproxy"
        weight 2
    }
    vrrp_instance orders {
        virtual_router_id 7
        nopreempt
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    vrrp_script service {
        script "/usr/bin/pgrep -x haproxy"
    }
    vrrp_instance orders {
        virtual_router_id 7
        nopreempt
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
vip-not-tied-to-leader:
  fires: |
    vrrp_script service {
        script "/usr/bin/pg_isready"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
vip-check-ineffective:
  fires: |
    vrrp_script service {
        script "/usr/bin/curl -s http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
vip-check-reads-json:
  fires: |
    #!/bin/sh
    curl -s http://127.0.0.1:8008/ | grep -q '"role": "master"'
  passes: |
    #!/bin/sh
    curl -fs -o /dev/null http://127.0.0.1:8008/primary
vip-unreachable:
  fires: |
    global_defs {
        vrrp_strict
    }
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    scope: orders
    postgresql:
      listen: 0.0.0.0:5432

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
vrrp-peers-differ:
  fires: |
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 8
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
pgbouncer-login-retry:
  fires: |
    [pgbouncer]
    listen_port = 6432
  passes: |
    [pgbouncer]
    listen_port = 6432
    server_login_retry = 1
pgbouncer-fixed-host:
  fires: |
    [databases]
    orders = host=10.0.0.1,10.0.0.2
    $ patronictl list
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
  passes: |
    [databases]
    orders = host=10.0.0.100
    $ patronictl list
    | Member | Host     | Role    | State     | TL | Lag in MB |
    | db1    | 10.0.0.1 | Leader  | running   |  4 |           |
    | db2    | 10.0.0.2 | Replica | streaming |  4 |         0 |
haproxy-http-mode:
  fires: |
    listen writes
        mode http
        option httpchk GET /primary
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    listen writes
        mode tcp
        option httpchk GET /primary
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
haproxy-sync-path:
  fires: |
    ttl: 30
    synchronous_mode: quorum
    listen reads
        option httpchk GET /sync
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    ttl: 30
    synchronous_mode: quorum
    listen reads
        option httpchk GET /quorum
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
member-version-differs:
  fires: |
    scope: orders
    name: db1
    postgresql:
      bin_dir: /usr/lib/postgresql/17/bin

    scope: orders
    name: db2
    postgresql:
      bin_dir: /usr/lib/postgresql/16/bin
  passes: |
    scope: orders
    name: db1
    postgresql:
      bin_dir: /usr/lib/postgresql/17/bin

    scope: orders
    name: db2
    postgresql:
      bin_dir: /usr/lib/postgresql/17/bin
dcs-single-endpoint:
  fires: |
    scope: orders
    consul:
      host: 10.0.0.9:8500
  passes: |
    scope: orders
    consul:
      host: 127.0.0.1:8500
data-not-persistent:
  fires: |
    services:
      db1:
        environment:
          PATRONI_NAME: db1
          PATRONI_POSTGRESQL_DATA_DIR: /data/orders
        volumes:
          - db1:/var/lib/postgresql
  passes: |
    services:
      db1:
        environment:
          PATRONI_NAME: db1
          PATRONI_POSTGRESQL_DATA_DIR: /data/orders
        volumes:
          - db1:/data
archiver-failing:
  fires: |
    ttl: 30
    postgresql:
      parameters:
        archive_mode: "on"
        archive_command: pgbackrest --stanza=orders archive-push %p
    [collected]
    archiver = failing
  passes: |
    ttl: 30
    postgresql:
      parameters:
        archive_mode: "on"
        archive_command: pgbackrest --stanza=orders archive-push %p
    [collected]
    archiver = working
backup-missing:
  fires: |
    ttl: 30
    postgresql:
      parameters:
        archive_mode: "off"
        archive_command: pgbackrest --stanza=orders archive-push %p
    [collected]
    backups = 3
  passes: |
    ttl: 30
    postgresql:
      parameters:
        archive_mode: "on"
        archive_command: pgbackrest --stanza=orders archive-push %p
    [collected]
    backups = 3
backup-config-mismatch:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
    [orders]
    pg1-path=/var/lib/postgresql/17/main
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
    [orders]
    pg1-path=/srv/orders
backup-on-member:
  fires: |
    [global]
    repo1-path=/var/lib/pgbackrest
  passes: |
    [global]
    repo1-host=10.0.0.41
    repo1-path=/var/lib/pgbackrest
durability-off:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
      parameters:
        fsync: "off"
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
      parameters:
        fsync: "on"
replica-stops-replay:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
      recovery_conf:
        recovery_target: immediate
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
      recovery_conf:
        recovery_target_timeline: latest
slot-abandoned:
  fires: |
    [collected]
    leader_slots = 1
    slot.reports = inactive 5120 MB extended
  passes: |
    [collected]
    leader_slots = 1
    slot.reports = active 0 MB reserved
hba-absent:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
      pg_hba:
      - host replication replicator 10.0.0.0/24 scram-sha-256
standby-source-unsafe:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
    ---
    scope: dr
    name: dr1
    bootstrap:
      dcs:
        standby_cluster:
          host: 10.0.0.1
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
    ---
    scope: dr
    name: dr1
    bootstrap:
      dcs:
        standby_cluster:
          host: 10.0.0.1,10.0.0.2,10.0.0.3
config-rejected:
  fires: |
    ttl: 30
    postgresql:
      parameters:
        max_connections: 20
  passes: |
    ttl: 30
    postgresql:
      parameters:
        max_connections: 100
vip-manager-mismatch:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
    ---
    ip: 10.0.0.100
    trigger-key: /service/pgcluster/leader
    trigger-value: db1
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    bootstrap:
      dcs:
        ttl: 30
    postgresql:
      listen: 10.0.0.1:5432
      data_dir: /srv/orders
    ---
    ip: 10.0.0.100
    trigger-key: /service/orders/leader
    trigger-value: db1
pgbouncer-no-password:
  fires: |
    [pgbouncer]
    listen_addr = *
    auth_type = trust
  passes: |
    [pgbouncer]
    listen_addr = *
    auth_type = scram-sha-256
patroni-not-started:
  fires: |
    services:
      db1:
        image: postgres:17
        environment: {PATRONI_NAME: db1}
  passes: |
    services:
      db1:
        build: ./patroni
        environment: {PATRONI_NAME: db1}
members-share-host:
  fires: |
    services:
      db1:
        environment: {PATRONI_NAME: db1}
        deploy:
          placement:
            constraints: [node.hostname == node2]
      db2:
        environment: {PATRONI_NAME: db2}
        deploy:
          placement:
            constraints: [node.hostname == node2]
  passes: |
    services:
      db1:
        environment: {PATRONI_NAME: db1}
        deploy:
          placement:
            constraints: [node.hostname == node1]
      db2:
        environment: {PATRONI_NAME: db2}
        deploy:
          placement:
            constraints: [node.hostname == node2]
haproxy-server-unreachable:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    listen write
        bind *:5000
        option httpchk GET /primary
        server db1 10.0.0.1:5433 check port 8008
        server db2 10.0.0.2:5432 check port 8008
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    listen write
        bind *:5000
        option httpchk GET /primary
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008
pgbouncer-target-unreachable:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }

    [databases]
    * = host=127.0.0.1 port=5433
    [pgbouncer]
    listen_addr = *
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }

    [databases]
    * = host=127.0.0.1 port=5432
    [pgbouncer]
    listen_addr = *
vip-check-cannot-pass:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 10.0.0.1:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
hba-clients-rejected:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      pg_hba:
      - host replication repl 10.0.0.0/24 md5
      - host all all 0.0.0.0/0 reject
      - host all all 10.0.0.0/24 md5
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      pg_hba:
      - host replication repl 10.0.0.0/24 md5
      - host all all 10.0.0.0/24 md5
address-conflict:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    listen write
        bind *:5000
        option httpchk GET /primary
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.2 }
        track_script { service }
    }
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    listen write
        bind *:5000
        option httpchk GET /primary
        server db1 10.0.0.1:5432 check port 8008
        server db2 10.0.0.2:5432 check port 8008

    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
dcs-unreachable:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.1:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432

    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.1:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
dcs-no-majority:
  fires: |
    scope: orders
    name: db1
    zookeeper:
      hosts: 10.0.0.1:2181,10.0.0.2:2181
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
  passes: |
    scope: orders
    name: db1
    zookeeper:
      hosts: 10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
etcd-peer-unreachable:
  fires: |
    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.1:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380

    ETCD_NAME=e2
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.2:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.2:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380

    ETCD_NAME=e3
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.3:2379
    ETCD_LISTEN_PEER_URLS=http://127.0.0.1:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
  passes: |
    ETCD_NAME=e1
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.1:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380

    ETCD_NAME=e2
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.2:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.2:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380

    ETCD_NAME=e3
    ETCD_LISTEN_CLIENT_URLS=http://10.0.0.3:2379
    ETCD_LISTEN_PEER_URLS=http://10.0.0.3:2380
    ETCD_INITIAL_CLUSTER=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380
replication-login-fails:
  fires: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        replication: {username: repl}
      pg_hba:
      - host replication all 10.0.0.0/24 md5
      - host all all 10.0.0.0/24 md5

    scope: orders
    name: db2
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.2:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.2:5432
      authentication:
        replication: {username: replicator}
      pg_hba:
      - host replication all 10.0.0.0/24 md5
      - host all all 10.0.0.0/24 md5
  passes: |
    scope: orders
    name: db1
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.1:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.1:5432
      authentication:
        replication: {username: repl}
      pg_hba:
      - host replication all 10.0.0.0/24 md5
      - host all all 10.0.0.0/24 md5

    scope: orders
    name: db2
    etcd3:
      hosts: 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.2:8008
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.2:5432
      authentication:
        replication: {username: repl}
      pg_hba:
      - host replication all 10.0.0.0/24 md5
      - host all all 10.0.0.0/24 md5
vip-script-user:
  fires: |
    global_defs {
        enable_script_security
    }
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
  passes: |
    global_defs {
        enable_script_security
        script_user nobody
    }
    vrrp_script service {
        script "/usr/bin/curl -fs http://127.0.0.1:8008/primary"
    }
    vrrp_instance orders {
        virtual_router_id 7
        virtual_ipaddress { 10.0.0.100 }
        track_script { service }
    }
unit-unsafe:
  fires: |
    [Unit]
    Description=Patroni
    [Service]
    User=postgres
    ExecStart=/usr/bin/patroni /etc/patroni.yml
  passes: |
    [Unit]
    Description=Patroni
    [Service]
    User=postgres
    ExecStart=/usr/bin/patroni /etc/patroni.yml
    KillMode=process
patroni-login-fails:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    postgresql:
      listen: 10.0.0.1:5432
      pg_hba:
      - host replication repl 10.0.0.0/24 scram-sha-256
      - host shop shop 10.0.0.0/24 scram-sha-256
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    postgresql:
      listen: 10.0.0.1:5432
      pg_hba:
      - host replication repl 10.0.0.0/24 scram-sha-256
      - host shop shop 10.0.0.0/24 scram-sha-256
      - host postgres postgres 10.0.0.1/32 scram-sha-256
postgresql-tls-off:
  fires: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    postgresql:
      listen: 10.0.0.1:5432
      parameters:
        ssl: "off"
      pg_hba:
      - hostssl replication repl 10.0.0.0/24 scram-sha-256
      - hostssl all all 10.0.0.0/24 scram-sha-256
  passes: |
    scope: orders
    name: db1
    restapi:
      listen: 10.0.0.1:8008
    postgresql:
      listen: 10.0.0.1:5432
      parameters:
        ssl: "on"
      pg_hba:
      - hostssl replication repl 10.0.0.0/24 scram-sha-256
      - hostssl all all 10.0.0.0/24 scram-sha-256
