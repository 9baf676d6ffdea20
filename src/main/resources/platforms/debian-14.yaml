name: Debian
release: 14
suite: forky
testing: true
postgresql: 18
packages: { patroni: 4.1, etcd-server: 3.5, haproxy: 3.2, keepalived: 2.3, pgbouncer: 1.26, pgbackrest: 2.60 }
etcd-api: v3
ansible: { oldest: 2.20, supported: 2.20, tested: 2.22 }
