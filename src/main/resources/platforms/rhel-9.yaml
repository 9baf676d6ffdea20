name: RHEL
release: 9
suite: rhel9
enterprise-linux: true
postgresql: 17
# HAProxy and Keepalived come from AppStream, and etcd from PGDG's extras. Patroni isn't listed, so it comes from PGDG.
packages: { etcd-server: 3.7, haproxy: "2.8", keepalived: 2.2.8 }
etcd-api: v3
# Not used, because there are no playbooks.
ansible: { oldest: 2.16, supported: 2.16, tested: 2.19 }
