# Moves an existing server's databases into this cluster, in stages. See IMPORT.md.
#   ansible-playbook import.yml                                    checks the source, and changes nothing
#   ansible-playbook import.yml -e stage=copy                      copies while applications keep using the source
#   ansible-playbook import.yml -e stage=status                    shows the progress and the lag
#   ansible-playbook import.yml -e stage=cutover -e really=yes     stops writes on the source, and opens the cluster
#   ansible-playbook import.yml -e stage=back -e really=yes        undoes the copy, or reopens the source
# If the source is lost, add -e source_lost=yes. Then stage=cutover opens a finished copy, and stage=back puts it aside.
# The copy and the cutover refuse if the source's users couldn't log in afterwards. -e ignore_logins=yes overrides that.
# They also refuse if the source archives WAL and the cluster doesn't. -e ignore_archiving=yes overrides that.
# After an interruption, run the same command again. -e method=physical, logical or dump overrides the check's choice.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: import

- name: Refuse to run on a standby
  ansible.builtin.import_playbook: plays/leading-site.yml

- name: Import a server
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  vars:
    wanted: "{{ stage | default('check') }}"
    without_source: "{{ source_lost | default('no') | string | lower in ['yes', 'true'] }}"
    pg_ha_overrides: >-
      {{ 'ignore-logins' if ignore_logins | default('no') | string | lower in ['yes', 'true'] else '' }}
      {{ 'ignore-archiving' if ignore_archiving | default('no') | string | lower in ['yes', 'true'] else '' }}
    source_file: "{{ inventory_dir }}/secrets/source"
  tasks:
    - name: Check for misspelt variables
      ansible.builtin.import_tasks: tasks/misspelt.yml
      vars:
        pg_ha_own_options: {stage: [step, phase, action], method: [mode, type]}
        pg_ha_state: Nothing was changed.

    - name: Check the arguments
      ansible.builtin.fail:
        msg: "{{ item.problem }} Nothing was changed."
      loop:
        - wrong: "{{ wanted not in ['check', 'copy', 'status', 'cutover', 'back'] or cancel is defined }}"
          problem: The stages are check, copy, status, cutover and back.
        - wrong: "{{ source_lost | default('no') | string | lower not in ['no', 'false'] + (['yes', 'true'] if wanted in ['cutover', 'back'] else []) }}"
          problem: Enter source_lost=yes, and only with stage=cutover or stage=back.
        - wrong: "{{ source_file is not file }}"
          problem: "Save the source's login as secrets/source, for example: host=192.0.2.60 user=postgres password=SECRET."
        - wrong: "{{ ansible_check_mode or ansible_play_hosts | length < groups.postgresql | length }}"
          problem: This playbook doesn't support --check or --limit. Its first stage only reads.
      loop_control:
        label: "{{ item.problem }}"
      when: item.wrong | bool
      run_once: true

    - name: Describe each host
      ansible.builtin.command: /usr/local/sbin/pg-ha-import host
      register: described
      changed_when: false

    - name: Find the host that runs the import, or else the leader
      ansible.builtin.set_fact:
        worker: "{{ (chosen | first | default({})).name | default('') }}"
        phase: "{{ (chosen | first | default({})).import.phase | default('none') }}"
        using: "{{ (chosen | first | default({})).import.method | default('') }}"
        rounds: 0
      vars:
        all: "{{ groups.postgresql | map('extract', hostvars, ['described', 'stdout']) | map('from_json') | list }}"
        over: "{{ ['done', 'reverted'] if wanted in ['check', 'copy'] else [] }}"
        chosen: "{{ all | selectattr('import') | rejectattr('import.phase', 'in', over) | list + all | selectattr('role', 'equalto', 'leader') | list }}"

    # The host that ran the import might have been replaced.
    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: import
      when: phase in ['none', 'done', 'reverted'] and worker != '' and 'import' in pg_ha_guard.unfinished

    - name: Check that this stage is due
      ansible.builtin.fail:
        msg: "{{ item.problem }} Nothing was changed."
      loop:
        - wrong: "{{ worker == '' }}"
          problem: The cluster has no leader.
        - wrong: "{{ wanted in ['cutover', 'back'] and phase == 'none' }}"
          problem: There is no import. Run stage=copy first.
        - wrong: "{{ wanted in ['copy', 'cutover'] and phase == 'abandoned' }}"
          problem: Going back isn't complete. Run stage=back again.
        - wrong: "{{ wanted == 'cutover' and (phase == 'reverted' or phase == 'copying' and not without_source | bool) }}"
          problem: The copy isn't complete. Run stage=copy first.
        - wrong: "{{ wanted == 'copy' and phase == 'cutting-over' or wanted in ['copy', 'back'] and phase in ['committed', 'open'] }}"
          problem: The cutover has begun. Run stage=cutover again.
        - wrong: "{{ wanted == 'copy' and phase in ['copying', 'following'] and method | default(using, true) != using }}"
          problem: A {{ using }} copy has begun. To use another method, run stage=back first.
        - wrong: "{{ wanted == 'back' and without_source | bool and phase in ['done', 'reverted'] }}"
          problem: After the cutover, going back needs the source.
        - wrong: "{{ wanted == 'cutover' and without_source | bool and not confirmed | bool }}"
          problem: >-
            This opens the copy without the source, so make sure that the source stays down. Its last commits can be missing,
            and sequences can repeat values. To go ahead, add -e really=yes.
        - wrong: "{{ wanted == 'cutover' and not without_source | bool and not confirmed | bool }}"
          problem: This stops all writes on the source, and ends its sessions. To go ahead, add -e really=yes.
        - wrong: "{{ wanted == 'back' and not confirmed | bool }}"
          problem: >-
            {{ 'This closes the imported databases and reopens the source, without the writes since the cutover.'
            if phase in ['done', 'reverted'] else 'This ends the import, and keeps the copy under another name.'
            if without_source | bool else 'This deletes the copy, if the source answers and still has its databases.' }} To go ahead, add -e really=yes.
      vars:
        confirmed: "{{ really | default('') | string | lower in ['yes', 'true'] }}"
      loop_control:
        label: "{{ item.problem }}"
      when: item.wrong | bool
      run_once: true

    - name: Give that host the source's login
      ansible.builtin.copy:
        src: "{{ source_file }}"
        dest: /etc/pg-ha/source
        mode: "0600"
      diff: false
      changed_when: false
      when: inventory_hostname == worker

    - name: Check the source
      when: inventory_hostname == worker and wanted in ['check', 'copy'] and phase in ['none', 'done', 'reverted']
      block:
        - name: Compare the source with the cluster
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-import', 'check', method | default('')] + pg_ha_overrides.split() }}"
            # Before 2.19, Ansible converts JSON text unless the last filter is string or to_json (STRING_TYPE_FILTERS).
            stdin: "{{ (groups.postgresql | map('extract', hostvars, ['described', 'stdout']) | list + [pg_ha_fields]) | join('\n') | string }}"
          vars:
            pg_ha_fields: "inventory {{ (lookup('ansible.builtin.file', pg_ha_inputs | select('file') | first) | from_yaml).inventory | to_json }}"
            # interim/ and second/ share the answers of the folder above.
            pg_ha_inputs: ["{{ inventory_dir }}/generated-from.yaml", "{{ inventory_dir | dirname }}/generated-from.yaml"]
          register: checked
          changed_when: false

        - name: Show the findings
          ansible.builtin.debug:
            msg: "{{ (checked.stdout | from_json).lines }}"

        - name: Stop unless the copy can start
          ansible.builtin.fail:
            msg: The copy can't start yet.
          when: not (checked.stdout | from_json).ready

        - name: Record the import
          ansible.builtin.command: /usr/local/sbin/pg-ha-import begin {{ (checked.stdout | from_json).method }}
          changed_when: true
          when: wanted == 'copy'
      rescue:
        - name: Remove the source's login after a refusal
          ansible.builtin.file:
            path: /etc/pg-ha/source
            state: absent
          changed_when: false

        - name: Say why the check has stopped
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.stderr | default('See the findings above.') }} Nothing was changed."

    - name: Forget an earlier import
      ansible.builtin.file:
        path: /var/lib/pg-ha/import.json
        state: absent
      when: wanted == 'copy' and inventory_hostname != worker

    - name: Read the import's record
      ansible.builtin.command: /usr/local/sbin/pg-ha-import host
      delegate_to: "{{ worker }}"
      register: recorded
      changed_when: false
      run_once: true

    - name: Keep the record
      ansible.builtin.set_fact:
        record: "{{ (recorded.stdout | from_json).import }}"
        physical: "{{ (recorded.stdout | from_json).import.method | default('') == 'physical' }}"
        standby: "{{ groups.postgresql | map('extract', hostvars, ['described', 'stdout']) | map('from_json') | selectattr('standby') | list | length > 0 }}"

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: import
        pg_ha_command: import.yml -e stage=copy, then -e stage=cutover
      when: wanted == 'copy'

    - name: Copy
      ansible.builtin.import_tasks: tasks/import-step.yml
      vars:
        import_verb: copy
      when: inventory_hostname == worker and wanted == 'copy'

    - name: Keep site.yml away from the standby cluster
      ansible.builtin.command: /usr/local/sbin/pg-ha-import mark
      changed_when: true
      when: wanted == 'copy' and physical | bool

    - name: Start the members again with other data
      ansible.builtin.import_tasks: tasks/import-restart.yml
      vars:
        import_source: "{{ record.source | to_json }}"
      when: wanted == 'copy' and physical | bool and record.phase == 'copying'

    - name: Wait for the replicas
      ansible.builtin.import_tasks: tasks/import-step.yml
      vars:
        import_verb: follows
      when: inventory_hostname == worker and wanted == 'copy' and physical | bool

    - name: Cut over
      ansible.builtin.import_tasks: tasks/import-step.yml
      vars:
        import_verb: "{{ 'open-copy' if without_source | bool else 'cut-over ' ~ pg_ha_overrides }}"
      when: inventory_hostname == worker and wanted == 'cutover'

    - name: Reopen the source
      ansible.builtin.import_tasks: tasks/import-step.yml
      vars:
        import_verb: revert
      when: inventory_hostname == worker and wanted == 'back' and phase in ['done', 'reverted']

    - name: Undo the copy
      ansible.builtin.import_tasks: tasks/import-step.yml
      vars:
        import_verb: "{{ 'put-aside' if without_source | bool else 'abandon' }}"
      when: inventory_hostname == worker and wanted == 'back' and phase not in ['done', 'reverted']

    - name: Start the members again with other data
      ansible.builtin.import_tasks: tasks/import-restart.yml
      vars:
        import_source: "{{ 'keep' if without_source | bool else 'none' }}"
      when: wanted == 'back' and standby | bool and phase not in ['done', 'reverted']

    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: import
      when: wanted in ['cutover', 'back']

    - name: Return to the bundle's configuration
      ansible.builtin.command: /usr/local/sbin/pg-ha-import end
      changed_when: true
      when: wanted in ['cutover', 'back'] and inventory_hostname != worker

    # This host is last, because it forgets an abandoned import.
    - name: Return to it on the host that runs the import
      ansible.builtin.command: /usr/local/sbin/pg-ha-import end
      changed_when: true
      when: wanted in ['cutover', 'back'] and inventory_hostname == worker

    # The cluster has another system identifier now. The leader keeps its WAL until the repository accepts it.
    - name: Register the data in the backup repository
      ansible.builtin.command: runuser -u postgres -- pgbackrest --stanza={{ topology.cluster }} stanza-upgrade
      delegate_to: "{{ groups.pgbackrest | first | default(worker) }}"
      register: stanza
      until: stanza.rc == 0
      retries: 60
      delay: 2
      changed_when: true
      run_once: true
      when:
        - topology.backups
        - physical | bool and wanted == 'cutover'

    - name: Read the status
      ansible.builtin.command: /usr/local/sbin/pg-ha-import status
      register: status
      changed_when: false
      when: inventory_hostname == worker and (wanted in ['copy', 'status'] or wanted == 'check' and checked is skipped)

    - name: Remove the source's login
      ansible.builtin.file:
        path: /etc/pg-ha/source
        state: absent
      changed_when: false
      when: wanted in ['cutover', 'back'] or record.phase | default('done') in ['done', 'reverted']

    - name: Wait until the cluster is healthy
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      changed_when: false
      when: inventory_hostname == worker and wanted in ['cutover', 'back']

    - name: Take a full backup
      ansible.builtin.command: /usr/local/sbin/pg-ha-backup new-base
      delegate_to: "{{ groups.pgbackrest | first | default(inventory_hostname) }}"
      async: 1000000
      poll: 2
      changed_when: true
      when:
        - topology.backups
        - wanted == 'cutover' and (groups.pgbackrest | length == 0 or inventory_hostname == worker)

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      {{ hostvars[worker].status.stdout | default(hostvars[worker].result | default('The check changed nothing.')) }}
    pg_ha_next: >-
      {{ 'verify.yml' if stage | default('') in ['cutover', 'back'] or stage | default('') == 'status' and phase in ['done', 'reverted']
      else 'import.yml -e stage=back' if phase == 'abandoned'
      else 'import.yml -e stage=copy' if stage | default('') != 'copy' and phase in ['none', 'copying', 'done', 'reverted']
      else 'import.yml -e stage=cutover' }}
