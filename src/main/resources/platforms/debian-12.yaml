name: Debian
release: 12
suite: bookworm
postgresql: 15
# Require exactly Patroni 3.0.2, because 3.0.4 reports replicas differently.
packages: { patroni: 3.0.2, etcd-server: 3.4, haproxy: 2.6, keepalived: 2.2, pgbouncer: 1.18, pgbackrest: 2.45 }
# With the v3 API, this Patroni version can lose committed transactions (patroni/patroni#2693). PGDG's Patroni also
# uses v2 here, because a running cluster can't change its API.
etcd-api: v2
ansible: { oldest: 2.14, supported: 2.14, tested: 2.14 }
# prometheus-postgres-exporter 0.11
old-checkpoint-collector: bgwriter
