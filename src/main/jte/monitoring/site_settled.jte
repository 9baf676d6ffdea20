- name: Let the PostgreSQL exporter read statistics
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Create the exporter role on the leader
      ansible.builtin.command: /usr/local/sbin/pg-ha-metrics setup
      register: created
      changed_when: created.stdout != ""

@template.bundle.serve(title = "Start the exporters", hosts = "all", units = "prometheus|pg-ha-metrics")
