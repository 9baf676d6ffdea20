@param String purpose
- name: Check that these files belong to the cluster
  hosts: all
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: The run includes every host
      ansible.builtin.assert:
        that: ansible_play_hosts | length == groups.all | length and not ansible_check_mode
        fail_msg: Run this playbook without --limit or --check.
        quiet: true
      run_once: true

    @if(purpose.equals("update"))
    - name: Update the package lists
      ansible.builtin.apt:
        update_cache: true
      changed_when: false

    @endif
    - name: Run the preflight check
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '/preflight.sh') | quote }} {{ sum }} look ${purpose}"
        executable: /bin/sh
      vars:
        passwords: "{{ root_of_files }}/etc/patroni_env.conf"
        sum: "{{ (lookup('ansible.builtin.file', passwords, rstrip=false) | hash('sha256')) if passwords is file else '-' }}"
      changed_when: false
