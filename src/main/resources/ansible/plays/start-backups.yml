- name: Start pgBackRest
  hosts: pgbackrest:postgresql:!pg_ha_unchanged
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Start the services
      ansible.builtin.import_tasks: ../tasks/serve.yml
      vars:
        serve_units: pgbackrest

- name: Check the backup repository
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tags: repository
  tasks:
    - name: Read the repository from every database host
      ansible.builtin.command: /usr/local/sbin/pg-ha-backup reach
      changed_when: false
