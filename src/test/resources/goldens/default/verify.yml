# Checks the running cluster. This playbook writes one row to a temporary table and changes
# nothing else.
#   ansible-playbook verify.yml
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: verify

- name: Import verify-host
  ansible.builtin.import_playbook: plays/verify-host.yml
- name: Import verify-tls
  ansible.builtin.import_playbook: plays/verify-tls.yml
- name: Import verify-etcd
  ansible.builtin.import_playbook: plays/verify-etcd.yml
- name: Import verify-patroni
  ansible.builtin.import_playbook: plays/verify-patroni.yml
- name: Import verify-watchdog
  ansible.builtin.import_playbook: plays/verify-watchdog.yml
- name: Import verify-monitoring
  ansible.builtin.import_playbook: plays/verify-monitoring.yml
- name: Import verify-backups
  ansible.builtin.import_playbook: plays/verify-backups.yml
- name: Import verify-upgrades
  ansible.builtin.import_playbook: plays/verify-upgrades.yml
- name: Import verify-haproxy
  ansible.builtin.import_playbook: plays/verify-haproxy.yml
- name: Import verify-keepalived
  ansible.builtin.import_playbook: plays/verify-keepalived.yml
- name: Import use-endpoint
  ansible.builtin.import_playbook: plays/use-endpoint.yml
- name: Import use-haproxy
  ansible.builtin.import_playbook: plays/use-haproxy.yml


- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: Every check passed.
