# Restores a copy of the database on a replica's host and counts its rows. The running cluster isn't
# affected.
#   ansible-playbook rehearse.yml                               the latest state
#   ansible-playbook rehearse.yml -e to=2030-01-31T14:05:00Z    the state at that time
# With -e keep=yes, the copy keeps running, so that you can extract data from it. -e copy_on=HOST chooses its host.
# -e from_backup=LABEL starts from that backup instead of the newest one.
# If the playbook is interrupted, the same command waits for the running rehearsal. To cancel instead, run
# ansible-playbook cancel-restore.yml.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: rehearse

- name: Rehearse a restore
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  vars:
    target: "{{ to | default('latest') | string }}"
    keeping: "{{ keep | default('no') | string | lower in ['yes', 'true', 'on', '1'] }}"
    usual: "{{ ([members[0]] + members | selectattr('runs') | rejectattr('leads') | list) | map(attribute='name') | last }}"
    worker: "{{ copy_on | default(usual) }}"
  tasks:
    - name: Survey the members
      ansible.builtin.import_tasks: tasks/restore-survey.yml
      vars:
        survey_playbook: rehearse.yml
        survey_needs_all: false

    - name: Check the options
      ansible.builtin.import_tasks: tasks/restore-options.yml
      vars:
        pg_ha_own_options: {to: [time, timestamp, target, at, until, date], keep: [], copy_on: []}

    - name: Check the value of keep
      ansible.builtin.fail:
        msg: "Enter keep=yes or keep=no. Nothing was changed. {{ cluster_is }}"
      when: not keeping | bool and keep | default('no') | string | lower not in ['no', 'false', 'off', '0']
      run_once: true

    - name: Check the chosen host
      ansible.builtin.fail:
        msg: "For copy_on, enter {{ members | map(attribute='name') | join(' or ') }}. Nothing was changed. {{ cluster_is }}"
      when: worker not in members | map(attribute='name') | list
      run_once: true

    # The leader might be down. In that case, the next step shows where the archive ends.
    - name: Archive the leader's latest changes
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore flush
      changed_when: false
      failed_when: false
      register: flushed
      when: inventory_hostname in leaders

    - name: Say that the archive might be behind
      ansible.builtin.debug:
        msg: No leader could archive its latest changes, so the copy lacks any commits after the archive's end.
      when: target == 'latest' and not ansible_check_mode and (leaders | length == 0 or hostvars[leaders[0]].flushed.rc != 0)
      run_once: true

    - name: Find the backup and check the disk space
      ansible.builtin.command:
        argv: "{{ ['/usr/local/sbin/pg-ha-restore', 'step', 'check-rehearsal', target] + ([from_backup | string] if from_backup is defined else []) }}"
      delegate_to: "{{ worker }}"
      register: plan
      changed_when: false
      failed_when: false
      check_mode: false
      run_once: true

    - name: Stop if the backup can't be restored
      ansible.builtin.fail:
        msg: "{{ plan.stderr_lines | join(' ') }} Nothing was changed. {{ cluster_is }}"
      when: plan.rc | default(0) != 0
      run_once: true

    - name: Show what will happen
      ansible.builtin.debug:
        msg: >-
          {{ plan.stdout }} The copy replaces any earlier rehearsal's copy on {{ worker }}, and is
          {{ 'kept' if keeping | bool else 'deleted' }} afterwards.
      run_once: true

    - name: Work with a restored copy
      when: not ansible_check_mode
      block:
        - name: Restore the copy and count its rows
          ansible.builtin.include_tasks: tasks/follow.yml
          vars:
            kind: rehearsal
            request: { to: "{{ target }}", label: "{{ from_backup | default('') | string }}" }

        # Status 3 means that the copy belongs to another run.
        - name: Delete the copy
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore discard
          changed_when: true
          when: inventory_hostname == worker and job.rc != 3 and (job.rc != 0 or not keeping | bool)

        - name: Stop if the rehearsal failed
          ansible.builtin.fail:
            msg: "{{ job.stderr_lines | join(' ') }} The cluster's data is unchanged. {{ cluster_is }}"
          when: job.rc != 0
          run_once: true

        - name: Show the results
          ansible.builtin.debug:
            msg: "{{ job.stdout_lines | select | list + ([kept] if keeping | bool else []) }}"
          vars:
            kept: "The copy runs on {{ worker }} ({{ hostvars[worker].ansible_host }}), port 5499. To delete it, run pg-ha-restore discard there."
          run_once: true

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      The backups can be restored{{ ', except for the damaged files that are named above' if 'damaged pages' in plan.stdout | default('') else '' }}.
      The cluster's data is unchanged.
