# Adds and removes the hosts and roles of a running cluster, until it matches this folder. Run prepare.sh --from OLD_DIR first.
#   ansible-playbook reshape.yml                     shows what would stop, restart or switch over
#   ansible-playbook reshape.yml -e really=yes       makes the changes. After an interruption, run it again
#   -e gone=NAME[,NAME]                              for removed hosts that are dead and will never start again
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: >-
      {{ 'replace' if host is defined else 'reshape' }}

- name: Import reshape-plan
  ansible.builtin.import_playbook: plays/reshape-plan.yml
- name: Import files
  ansible.builtin.import_playbook: plays/files.yml
- name: Import start-tls
  ansible.builtin.import_playbook: plays/start-tls.yml
- name: Import reshape-retire
  ansible.builtin.import_playbook: plays/reshape-retire.yml
- name: Import start-host
  ansible.builtin.import_playbook: plays/start-host.yml
- name: Import reshape-admit
  ansible.builtin.import_playbook: plays/reshape-admit.yml
- name: Import start-backupversions
  ansible.builtin.import_playbook: plays/start-backupversions.yml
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
- name: Import start-etcd
  ansible.builtin.import_playbook: plays/start-etcd.yml
- name: Import endpoint
  ansible.builtin.import_playbook: plays/endpoint.yml


- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: The cluster has the hosts and roles in this folder.
    pg_ha_next: verify.yml
