@param String reason
- name: Explain why this playbook can't run
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Stop, because the cluster has one member
      ansible.builtin.fail:
        msg: >-
          ${reason}
          Nothing was changed.
