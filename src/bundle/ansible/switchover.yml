# Makes another member the leader. With HAProxy and the transaction pooler, pooled clients only wait. All other
# connections to the leader drop, and writes stop for a few seconds.
#   ansible-playbook switchover.yml                the best replica takes over
#   ansible-playbook switchover.yml -e to=HOST     that host takes over, unless it is the leader already
#   ansible-playbook switchover.yml -e drain=10    pooled transactions get 10 s instead of 5 s. 0 closes all sessions
# A switchover empties unlogged tables. If any has rows, the playbook stops until you add -e empty_unlogged=yes.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: switchover

- name: Switch over
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Check for misspelt variables
      ansible.builtin.import_tasks: tasks/misspelt.yml
      vars:
        pg_ha_own_options: {to: [candidate, host, target, leader], drain: []}
        pg_ha_state: Nothing was changed.

    # Other playbooks have this option. Ignoring it would move the leader.
    - name: There is nothing to cancel
      ansible.builtin.fail:
        msg: A switchover can't be cancelled. One that has begun finishes by itself, so check hactl list. Nothing was changed.
      when: cancel is defined
      run_once: true

    - name: The run includes every database host
      ansible.builtin.fail:
        msg: Run this playbook without --limit or --check, and choose the next leader with -e to=HOST. Nothing was changed.
      when: ansible_play_hosts | length != groups.postgresql | length or ansible_check_mode
      run_once: true

    - name: Check cluster health and find the leader
      ansible.builtin.shell: /usr/local/sbin/pg-ha-cluster settled 30 && /usr/local/sbin/pg-ha-cluster leader
      register: old_leader
      run_once: true
      changed_when: false
      failed_when: false

    - name: Stop unless the cluster is healthy
      ansible.builtin.fail:
        msg: "The cluster isn't healthy: {{ old_leader.stderr }}. Nothing was changed."
      when: old_leader.rc != 0
      run_once: true

    - name: Say that there is nothing to do
      ansible.builtin.debug:
        msg: "{{ to }} is the leader already."
      when: to | default('') | string == old_leader.stdout
      run_once: true

    - name: Move the leader to another host
      ansible.builtin.include_tasks: tasks/switchover.yml
      vars:
        switch_to: "{{ to | default('') }}"
      when: inventory_hostname == old_leader.stdout and switch_to | string != old_leader.stdout

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      {{ hostvars[old_leader.stdout].switch_leader.stdout | default(old_leader.stdout) }} is the leader.
