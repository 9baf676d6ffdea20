- name: Find the hosts that leave
  hosts: localhost
  gather_facts: false
  vars:
    former: "{{ playbook_dir | dirname }}/former"
  tasks:
    - name: Add them to the inventory
      ansible.builtin.add_host:
        name: "former-{{ item.name }}"
        groups: former_hosts
        inventory_dir: "{{ playbook_dir | dirname }}"
        ansible_host: "{{ ssh.ansible_host }}"
        ansible_port: "{{ ssh.ansible_port | default(omit) }}"
        ansible_user: "{{ ssh.ansible_user | default(omit) }}"
        ansible_become: "{{ ssh.ansible_become | default(omit) }}"
      vars:
        ssh: "{{ (lookup('ansible.builtin.file', former ~ '/inventory.yml') | from_yaml).all.hosts[item.name] }}"
        new: "{{ (lookup('ansible.builtin.file', playbook_dir | dirname ~ '/topology.json') | from_json).hosts }}"
      loop: "{{ (lookup('ansible.builtin.file', former ~ '/topology.json') | from_json).hosts if (former ~ '/topology.json') is file else [] }}"
      loop_control:
        label: "{{ item.name }}"
      when: item.address not in new | map(attribute='address') and item.roles != ['pgbackrest']
      changed_when: false

# With any_errors_fatal, Ansible would end the playbook at an unreachable host, even if that is ignored.
- name: Look at the running cluster
  hosts: all
  gather_facts: false
  tasks:
    - name: Look at each host
      ansible.builtin.command:
        argv: [python3, "-", survey, "{{ {'cluster': topology.cluster, 'data_dir': topology.postgresql.data_dir, 'config': config} | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/reshape_host.py') }}"
      vars:
        file: "{{ playbook_dir | dirname }}/hosts/{{ inventory_hostname }}/etc/patroni/config.yml"
        config: "{{ lookup('ansible.builtin.file', file) if file is file else '' }}"
      register: survey
      changed_when: false
      check_mode: false
      ignore_unreachable: true
      ignore_errors: true

- name: Compare the running cluster with this folder
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Plan the changes
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/reshape_plan.py", "{{ playbook_dir | dirname }}"]
        stdin: "{{ {'hosts': dict(groups.all | zip(surveys)), 'gone': gone | default('') | string, 'replaced': host | default('') | string} | to_json | b64encode }}"
      vars:
        ansible_become: false
        surveys: "{{ groups.all | map('extract', hostvars) | map(attribute='survey.stdout', default='') | list }}"
      delegate_to: localhost
      become: false
      run_once: true
      register: planned
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Stop if the changes aren't safe
      ansible.builtin.fail:
        msg: "{{ planned.stderr }} Nothing was changed."
      when: planned.rc != 0
      run_once: true

    - name: Keep the plan
      ansible.builtin.set_fact:
        reshaping: "{{ planned.stdout | from_json }}"

    - name: Show the plan
      ansible.builtin.debug:
        msg: "{{ reshaping.preview }}"
      run_once: true

    - name: Stop unless the plan is confirmed
      ansible.builtin.fail:
        msg: Nothing was changed. To continue, add -e really=yes.
      when: ansible_check_mode or not (reshaping.confirmed or really | default('') | string | lower in ['yes', 'true'])
      run_once: true

- name: Check the leader, if it will switch over
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Protect unlogged tables
      ansible.builtin.import_tasks: ../tasks/unlogged.yml
      when:
        - inventory_hostname == reshaping.leader
        - reshaping.to_full or 'patroni.service' in reshaping.stop.get(inventory_hostname, [])
