name: Debian
release: 13
suite: trixie
postgresql: 17
packages: { patroni: 4.0, etcd-server: 3.5, haproxy: 3.0, keepalived: 2.3, pgbouncer: 1.24, pgbackrest: 2.55 }
etcd-api: v3
ansible: { oldest: 2.16, supported: 2.18, tested: 2.19 }
