@param dev.pghaadvisor.bundle.Cluster cluster
# The playbook with this name in the folder above covers both sites.
- name: Refuse to run in this folder
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Point to the other folder
      ansible.builtin.fail:
        msg: Run this playbook in the folder above. See STANDBY.md there. Nothing was changed.
