name: Ubuntu
release: 26.04
suite: resolute
postgresql: 18
# Versions from packages.ubuntu.com. Patroni isn't listed, so it always comes from PGDG.
packages: { etcd-server: 3.5, haproxy: 3.2, keepalived: 2.3 }
etcd-api: v3
ansible: { oldest: 2.20, supported: 2.20, tested: 2.22 }
# Early releases of ansible-core 2.20 don't recognise the password prompt of sudo-rs (ansible/ansible#85837).
sudo: sudo.ws
notes:
  - etcd and python3-etcd are in the `universe` component. Enable that component with `add-apt-repository universe`.
  - This release uses Rust versions of sudo and coreutils. The scripts were only tested with the traditional versions.
  - With `-b`, the playbooks use the traditional sudo, `sudo.ws`, from the `sudo` package. To use sudo-rs instead, set `ANSIBLE_BECOME_EXE=sudo`.
