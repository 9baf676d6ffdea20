# Adds and removes the hosts and roles of a running cluster, until it matches this folder. Run prepare.sh --from OLD_DIR first.
#   ansible-playbook reshape.yml                     shows what would stop, restart or switch over
#   ansible-playbook reshape.yml -e really=yes       makes the changes. After an interruption, run it again
#   -e gone=NAME[,NAME]                              for removed hosts that are dead and will never start again
- name: Find the hosts that leave
  hosts: localhost
  gather_facts: false
  vars:
    former: "{{ playbook_dir }}/former"
  tasks:
    - name: Add them to the inventory
      ansible.builtin.add_host:
        name: "former-{{ item.name }}"
        groups: former_hosts
        inventory_dir: "{{ playbook_dir }}"
        ansible_host: "{{ ssh.ansible_host }}"
        ansible_port: "{{ ssh.ansible_port | default(omit) }}"
        ansible_user: "{{ ssh.ansible_user | default(omit) }}"
        ansible_become: "{{ ssh.ansible_become | default(omit) }}"
      vars:
        ssh: "{{ (lookup('ansible.builtin.file', former ~ '/inventory.yml') | from_yaml).all.hosts[item.name] }}"
        new: "{{ (lookup('ansible.builtin.file', playbook_dir ~ '/topology.json') | from_json).hosts }}"
      loop: "{{ (lookup('ansible.builtin.file', former ~ '/topology.json') | from_json).hosts if (former ~ '/topology.json') is file else [] }}"
      loop_control:
        label: "{{ item.name }}"
      when: item.address not in new | map(attribute='address') and 'pgbackrest' not in item.roles
      changed_when: false

# With any_errors_fatal, Ansible would end the playbook at an unreachable host, even if that is ignored.
- name: Look at the running cluster
  hosts: all
  gather_facts: false
  tasks:
    - name: Look at each host
      ansible.builtin.command:
        argv: [python3, "-", survey, "{{ {'cluster': topology.cluster, 'data_dir': '/var/lib/postgresql/17/patroni', 'config': config} | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      vars:
        file: "{{ playbook_dir }}/hosts/{{ inventory_hostname }}/etc/patroni/config.yml"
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
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/plays/reshape_plan.py", "{{ playbook_dir }}"]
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
        msg: Nothing was changed. To make these changes, run ansible-playbook reshape.yml -e really=yes.
      when: ansible_check_mode or not (reshaping.confirmed or really | default('') | string | lower in ['yes', 'true'])
      run_once: true

- name: Import files
  ansible.builtin.import_playbook: plays/files.yml
- name: Import start-tls
  ansible.builtin.import_playbook: plays/start-tls.yml


- name: Take the hosts and roles that leave out of service
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Stop the services, except on the leader
      ansible.builtin.command:
        argv: [python3, "-", retire, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: inventory_hostname in reshaping.stop and inventory_hostname != reshaping.leader


    - name: Switch over if the leader leaves, and stop its services
      ansible.builtin.command:
        argv: [python3, "-", retire, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: inventory_hostname in reshaping.stop and inventory_hostname == reshaping.leader


    - name: Remove members from etcd
      ansible.builtin.command:
        argv: [python3, "-", trim-etcd, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: inventory_hostname == reshaping.etcd_host


    - name: Stop the removed etcd members
      ansible.builtin.command:
        argv: [python3, "-", retire-etcd, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: inventory_hostname in reshaping.stop_etcd


    - name: Release the WAL that the removed replicas would have needed
      ansible.builtin.command:
        argv: [python3, "-", drop-slots, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: inventory_hostname == reshaping.database_host and reshaping.removed | length > 0


- name: Import start-host
  ansible.builtin.import_playbook: plays/start-host.yml


- name: Let the new hosts in
  hosts: all:!former_hosts
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Add etcd members, one at a time
      ansible.builtin.command:
        argv: [python3, "-", join-etcd, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: inventory_hostname in groups.etcd
      throttle: 1

    - name: Tell Patroni and Keepalived about the other hosts
      ansible.builtin.command:
        argv: [python3, "-", admit, "{{ reshaping | to_json | b64encode }}", "{{ inventory_hostname }}"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/plays/reshape_host.py') }}"
      register: step
      changed_when: step.stdout != ""
      when: not reshaping.to_full


- name: Import start-patroni
  ansible.builtin.import_playbook: plays/start-patroni.yml
- name: Import start-logs
  ansible.builtin.import_playbook: plays/start-logs.yml
- name: Import start-haproxy
  ansible.builtin.import_playbook: plays/start-haproxy.yml
- name: Import start-keepalived
  ansible.builtin.import_playbook: plays/start-keepalived.yml
- name: Import apply-patroni
  ansible.builtin.import_playbook: plays/apply-patroni.yml
- name: Import apply-divergence
  ansible.builtin.import_playbook: plays/apply-divergence.yml
- name: Import apply-haproxy
  ansible.builtin.import_playbook: plays/apply-haproxy.yml
- name: Import apply-keepalived
  ansible.builtin.import_playbook: plays/apply-keepalived.yml

# etcd only restarts in a healthy cluster, so it comes after the new replicas.
- name: Import start-etcd
  ansible.builtin.import_playbook: plays/start-etcd.yml
- name: Import endpoint
  ansible.builtin.import_playbook: plays/endpoint.yml

