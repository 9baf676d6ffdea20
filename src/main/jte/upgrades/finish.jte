@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
@param String playbook
    - name: Follow the replicas' progress
      ansible.builtin.include_tasks: tasks/progress.yml
      when: inventory_hostname == upgrade_leader

    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

- name: Apply the remaining files${cluster.addOns().backedUp() ? " and take a full backup" : ""}, or cancel
  ansible.builtin.import_playbook: "{{ 'tasks/cancel.yml' if cancel | default(false) | bool else 'site.yml' }}"
  vars:
    change: ${playbook}

- name: Finish the ${playbook}
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - *unless_cancelled

    - name: Mark the ${playbook} as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end
