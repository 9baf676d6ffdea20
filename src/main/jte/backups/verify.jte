@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.component.addon.Backups
@param Cluster cluster
- name: Check the backups
  hosts: ${Backups.hosts(cluster)}
  gather_facts: false
  tasks:
    - name: There is a recent backup with all its WAL
      ansible.builtin.command: /usr/local/sbin/pg-ha-backup status
      changed_when: false
