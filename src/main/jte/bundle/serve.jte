@param String title
@param String hosts
@param String units
- name: ${title}
  hosts: ${hosts}
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Start the services, or apply their configuration changes
      ansible.builtin.command: /usr/local/sbin/pg-ha-serve {{ item }}
      loop: "{{ here.services | select('match', '${units}') }}"
      register: serve
      changed_when: serve.stdout != ""
