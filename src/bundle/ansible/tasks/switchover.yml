# Moves the leader away from this host. switchover.yml, site.yml and update.yml all use these tasks.
# The steps are asynchronous, so they finish even after Ctrl-C or a lost connection.
# A logical copy doesn't survive a change of leader.
- name: Stop during an import
  ansible.builtin.fail:
    msg: This change needs a switchover, but an import is unfinished. Finish or cancel it, then run this playbook again.
  when: "'import' in pg_ha_guard.unfinished"

- name: Protect unlogged tables
  ansible.builtin.import_tasks: unlogged.yml

# A backup doesn't record which member it read. A check that fails leaves the member's known damage as it was.
- name: Check the replicas' pages if a backup has found damage
  ansible.builtin.command: /usr/local/sbin/pg-ha-backup trace-damage
  delegate_to: "{{ item }}"
  loop: "{{ groups.postgresql | reject('eq', inventory_hostname) | list }}"
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  when: topology.backups

- name: Find a member that can take over, and write a checkpoint
  ansible.builtin.command:
    argv: [/usr/local/sbin/pg-ha-switchover, prepare, "{{ drain | default(5) | string }}", "{{ switch_to | default('') | string }}"]
  register: switch_ready
  changed_when: false
  failed_when: false

- name: Stop unless the cluster is ready for a switchover
  ansible.builtin.fail:
    msg: "{{ switch_ready.stderr or 'This host has older files. Run site.yml first.' }}"
  when: switch_ready.rc != 0

- name: Switch over
  vars:
    switch: "{{ switch_ready.stdout | default('{}') | from_json }}"
  block:
    # pg-ha-pgbackrest reads this file. Without it, the switchover only takes longer.
    - name: Let the members follow the next leader without asking the backup repository
      ansible.builtin.command: touch /var/lib/pg-ha/backup/switchover
      delegate_to: "{{ item }}"
      loop: "{{ groups.postgresql }}"
      changed_when: false
      failed_when: false
      ignore_unreachable: true
      when: topology.backups and topology.replication.synchronous

    - name: Start the switchover
      ansible.builtin.command: >-
        /usr/local/sbin/pg-ha-switchover
        {{ ('give ' ~ switch.to ~ ' ' ~ drain | default(5)) if switch.holds else ('plain ' ~ switch.to) }}
      async: 600
      poll: 0
      register: switch_job
      changed_when: true

    - name: Take over the pooled clients on the next leader
      ansible.builtin.command: /usr/local/sbin/pg-ha-switchover take {{ inventory_hostname }} {{ drain | default(5) }}
      delegate_to: "{{ switch.to | default(inventory_hostname) }}"
      # If that host reboots meanwhile, Ansible waits until this limit.
      async: "{{ 80 + 2 * drain | default(5) | int }}"
      poll: 2
      register: switch_taken
      changed_when: false
      failed_when: false
      when: switch.holds

    - name: Wait for the switchover
      ansible.builtin.async_status:
        jid: "{{ switch_job.ansible_job_id }}"
      register: switch_done
      until: switch_done is finished
      retries: "{{ 65 + drain | default(5) | int }}"
      delay: 2
      changed_when: false
      failed_when: false

    - name: Stop if the switchover was cancelled
      ansible.builtin.fail:
        msg: "{{ switch_taken.stderr | default('') or switch_done.stderr | default('') or 'The switchover was interrupted. See hactl list.' }}"
      when: switch_done.rc | default(1) != 0

    - name: Wait while the member advances
      ansible.builtin.import_tasks: catch-up.yml

    - name: Wait until the candidate is the leader and the cluster is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
      register: switch_leader
      until: switch_leader.rc == 0 and switch_leader.stdout == switch.to
      retries: 60
      delay: 2
      changed_when: false

    - name: Show what clients noticed
      ansible.builtin.debug:
        msg: "{{ [switch.to ~ ' took over from ' ~ inventory_hostname ~ '.'] + switch_done.stdout_lines }}"
