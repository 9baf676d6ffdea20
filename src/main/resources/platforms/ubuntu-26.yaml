name: Ubuntu
release: 26.04
suite: resolute
postgresql: 18
# Versions from packages.ubuntu.com. Patroni isn't listed, so it always comes from PGDG.
packages: { etcd-server: 3.5, haproxy: 3.2, keepalived: 2.3 }
etcd-api: v3
ansible: { oldest: 2.20, supported: 2.20, tested: 2.22 }
notes:
  - etcd and python3-etcd are in the `universe` component. Enable that component with `add-apt-repository universe`.
  - This release uses Rust versions of sudo and coreutils. The scripts were only tested with the traditional versions.
