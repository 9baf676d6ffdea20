@import dev.pghaadvisor.bundle.Cluster
@import dev.pghaadvisor.component.addon.Backups
@param Cluster cluster
- name: Check that the repository belongs to this cluster
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tags: repository
  tasks:
    - name: Compare the system identifiers
      ansible.builtin.command: /usr/local/sbin/pg-ha-backup own
      changed_when: false

- name: Make sure that there is a backup
  hosts: ${cluster.addOns().s3() ? "postgresql" : "pgbackrest"}
  any_errors_fatal: true
  gather_facts: false
  tags: repository
  tasks:
    - name: Take a backup if one is due
      ansible.builtin.command: /usr/local/sbin/pg-ha-backup due
      async: 1000000
      poll: 2
      check_mode: false
      register: taken
      changed_when: taken.stdout | default("") != ""
      when: not ansible_check_mode

@template.bundle.serve(title = "Schedule backups and backup checks", hosts = Backups.hosts(cluster), units = "pg-ha-backup")
