@import java.util.List
@param dev.pghaadvisor.bundle.Cluster cluster
!{var plays = cluster.plays().keySet();}
!{var early = List.of("files", "start-tls", "start-host", "start-etcd", "endpoint");}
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
        argv: [python3, "-", survey, "{{ {'cluster': topology.cluster, 'data_dir': '${cluster.dataDir()}', 'config': config} | to_json | b64encode }}", "{{ inventory_hostname }}"]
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

@template.bundle.imports(plays = plays.stream().filter(List.of("files", "start-tls")::contains).toList())

- name: Take the hosts and roles that leave out of service
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
@template.reshape.step(name = "Stop the services, except on the leader", verb = "retire", when = "inventory_hostname in reshaping.stop and inventory_hostname != reshaping.leader")

@template.reshape.step(name = "Switch over if the leader leaves, and stop its services", verb = "retire", when = "inventory_hostname in reshaping.stop and inventory_hostname == reshaping.leader")

@template.reshape.step(name = "Remove members from etcd", verb = "trim-etcd", when = "inventory_hostname == reshaping.etcd_host")

@template.reshape.step(name = "Stop the removed etcd members", verb = "retire-etcd", when = "inventory_hostname in reshaping.stop_etcd")

@template.reshape.step(name = "Release the WAL that the removed replicas would have needed", verb = "drop-slots", when = "inventory_hostname == reshaping.database_host and reshaping.removed | length > 0")
@if(cluster.plan().inventory().wasSimple())


- name: Prepare the replicas and start HAProxy
  hosts: postgresql:haproxy
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks: &prepare
@template.reshape.step(name = "Free the VIP's ports for HAProxy, except on the leader", verb = "convert", when = "reshaping.to_full")

- name: Move the VIP to HAProxy
  hosts: postgresql:haproxy
  any_errors_fatal: true
  gather_facts: false
  tasks:
@template.reshape.step(name = "Write a checkpoint, which shortens the switchover", verb = "get-ready", when = "reshaping.to_full")

@template.reshape.step(name = "Switch over while Keepalived restarts", verb = "cut-over", when = "reshaping.to_full")

- name: Prepare the old leader
  hosts: postgresql:haproxy
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks: *prepare
@endif


@template.bundle.imports(plays = List.of("start-host"))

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

@template.reshape.step(name = "Tell Patroni and Keepalived about the other hosts", verb = "admit", when = "not reshaping.to_full")

@template.bundle.imports(plays = plays.stream().filter((play) -> !early.contains(play)).toList())
@if(!cluster.existingEtcd())
# etcd only restarts in a healthy cluster, so it comes after the new replicas.
@endif
@template.bundle.imports(plays = plays.stream().filter(List.of("start-etcd", "endpoint")::contains).toList())
