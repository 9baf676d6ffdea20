@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
# Restores a copy of the database on a replica's host and counts its rows. The running cluster isn't
# affected.
#   ansible-playbook rehearse.yml                               the latest state
#   ansible-playbook rehearse.yml -e to=2030-01-31T14:05:00Z    the state at that time
# With -e keep=yes, the copy keeps running, so that you can extract data from it.
- name: Rehearse a restore
  hosts: postgresql
  gather_facts: false
  tasks:
    # The leader might be down. In that case, the next steps show where the archive ends.
    - name: Archive the leader's latest changes
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore flush
      changed_when: false
      failed_when: false

    - name: Find the replicas
      ansible.builtin.stat:
        path: ${cluster.dataDir()}/standby.signal
      register: standby

    - name: Continue on one replica
      ansible.builtin.set_fact:
        chosen: "{{ ([ansible_play_hosts[0]] + replicas) | last }}"
      vars:
        replicas: "{{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['standby', 'stat', 'exists'])) | selectattr('1') | map('first') | list }}"

    - name: Work with a restored copy
      when: inventory_hostname == chosen and not ansible_check_mode
      block:
        - name: Restore the copy and count its rows
          ansible.builtin.command:
            argv: [/usr/local/sbin/pg-ha-restore, rehearse, "{{ to | default('latest') }}"]
          async: 1000000
          poll: 2
          register: copy

        - name: Show the results
          ansible.builtin.debug:
            msg: "{{ copy.stdout_lines | select | list + ([kept] if keep | default(false) | bool else []) }}"
          vars:
            kept: "The copy runs on {{ chosen }} ({{ ansible_host }}), port 5499. To delete it, run pg-ha-restore discard there."
      always:
        - name: Delete the copy
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore discard
          when: not keep | default(false) | bool
