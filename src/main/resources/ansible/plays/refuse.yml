# Stands in for a playbook that this folder can't run.
- name: Explain why this playbook can't run
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Say what to do instead
      ansible.builtin.fail:
        msg: "{{ pg_ha_refusal }} Nothing was changed."
