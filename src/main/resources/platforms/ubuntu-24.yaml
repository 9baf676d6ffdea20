name: Ubuntu
release: 24.04
suite: noble
postgresql: 16
# Versions from packages.ubuntu.com. Patroni isn't listed, so it always comes from PGDG.
packages: { etcd-server: 3.4, haproxy: 2.8, keepalived: 2.2.8 }
etcd-api: v3
ansible: { oldest: 2.16, supported: 2.16, tested: 2.19 }
# prometheus-postgres-exporter 0.15
old-checkpoint-collector: stat_bgwriter
notes:
  - etcd and python3-etcd are in the `universe` component. Enable that component with `add-apt-repository universe`.
  - This release has etcd 3.4, which the etcd project stopped supporting in June 2026.
