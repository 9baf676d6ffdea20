# Installs the cluster and starts its services in order. Running the playbook again doesn't change or restart
# anything. Clients can connect while a new replica is still being cloned. The remaining steps wait for cloning
# to finish.
#   ansible-playbook site.yml            as root, or: ansible-playbook -u USER -b -K site.yml
# Changes are applied to a running cluster one host at a time: first etcd, then the shared settings, then the
# replicas. The leader is updated last, after a switchover. Nothing is stopped or restarted unless the cluster is
# healthy.
#   ansible-playbook --check --diff --tags files site.yml     shows which files would change, without changing them
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: site

- name: Import files
  ansible.builtin.import_playbook: plays/files.yml
- name: Import start-host
  ansible.builtin.import_playbook: plays/start-host.yml
- name: Import start-tls
  ansible.builtin.import_playbook: plays/start-tls.yml
- name: Import start-backupversions
  ansible.builtin.import_playbook: plays/start-backupversions.yml
- name: Import start-etcd
  ansible.builtin.import_playbook: plays/start-etcd.yml
- name: Import start-backupserver
  ansible.builtin.import_playbook: plays/start-backupserver.yml
- name: Import start-patroni
  ansible.builtin.import_playbook: plays/start-patroni.yml
- name: Import start-logs
  ansible.builtin.import_playbook: plays/start-logs.yml
- name: Import start-backups
  ansible.builtin.import_playbook: plays/start-backups.yml
- name: Import start-haproxy
  ansible.builtin.import_playbook: plays/start-haproxy.yml
- name: Import start-keepalived
  ansible.builtin.import_playbook: plays/start-keepalived.yml
- name: Import apply-patroni
  ansible.builtin.import_playbook: plays/apply-patroni.yml
- name: Import apply-etcdyield
  ansible.builtin.import_playbook: plays/apply-etcdyield.yml
- name: Import apply-divergence
  ansible.builtin.import_playbook: plays/apply-divergence.yml
- name: Import apply-strict
  ansible.builtin.import_playbook: plays/apply-strict.yml
- name: Import apply-monitoring
  ansible.builtin.import_playbook: plays/apply-monitoring.yml
- name: Import apply-backups
  ansible.builtin.import_playbook: plays/apply-backups.yml
- name: Import apply-haproxy
  ansible.builtin.import_playbook: plays/apply-haproxy.yml
- name: Import apply-keepalived
  ansible.builtin.import_playbook: plays/apply-keepalived.yml
- name: Import endpoint
  ansible.builtin.import_playbook: plays/endpoint.yml


- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: The cluster runs with the files in this folder.
    pg_ha_next: verify.yml
