# Restores all databases in the cluster from backup, replacing their current data.
#   ansible-playbook restore.yml -e to=2030-01-31T14:05:00Z -e really=yes    the state at that time
#   ansible-playbook restore.yml -e to=latest -e really=yes                  the latest state in the repository
#   ansible-playbook restore.yml -e to=reachable -e really=yes               the last recoverable state, even if some WAL is missing
# If the backup has damaged pages, the playbook stops. -e from_backup=LABEL then chooses a clean backup, or accepts that one.
# Without really=yes, the playbook only shows what it would do. The cluster keeps serving while the backup is fetched.
# No data is deleted: each host keeps its previous data next to the restored data.
# If the playbook is interrupted, the same command continues and keeps any commits made on the restored data.
# To cancel instead, run ansible-playbook cancel-restore.yml.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: restore

- name: Refuse to run on a standby
  ansible.builtin.import_playbook: plays/leading-site.yml

- name: Check what can be restored
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  vars:
    strict_wait: >-
      {{ ' In strict mode, ' ~ groups.postgresql[1] ~ ' prepares a second copy. Commits resume once it has replayed the WAL
      since its last checkpoint, which takes about as long as a crash recovery.' if topology.replication.strict else '' }}
  tasks:
    - name: Survey the members
      ansible.builtin.import_tasks: tasks/restore-survey.yml
      vars:
        survey_playbook: restore.yml
        survey_needs_all: true

    - name: Check the options
      ansible.builtin.import_tasks: tasks/restore-options.yml
      vars:
        pg_ha_own_options: {}

    # A member that kept running would bring the old data back.
    - name: Check that all database hosts are included
      ansible.builtin.fail:
        msg: Run this playbook without --limit or --check. Nothing was changed.
      when: ansible_play_hosts | length != groups.postgresql | length or ansible_check_mode
      run_once: true

    - name: Check the target and look for an unfinished restore
      ansible.builtin.command:
        cmd: /usr/local/sbin/pg-ha-restore step decide
        stdin: "{{ {'members': members, 'to': to | default('') | string, 'again': again | default(false) | bool} | to_json }}"
      register: decided
      changed_when: false
      failed_when: false
      run_once: true

    - name: Stop if the restore can't begin
      ansible.builtin.fail:
        msg: "{{ decided.stderr_lines | join(' ') }} Nothing was changed. {{ cluster_is }}"
      when: decided.rc | default(0) != 0
      run_once: true

    - name: Note where to begin
      ansible.builtin.set_fact:
        restoring: "{{ decided.stdout | from_json }}"
      run_once: true

    - name: Check the repository
      when: restoring.phase in ['new', 'copying', 'stopping']
      block:
        - name: Archive the leader's latest changes
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore flush
          changed_when: false
          failed_when: false
          register: flushed

        - name: Stop if the latest state is not in the repository
          ansible.builtin.fail:
            msg: >-
              The leader has changes that it can't archive. Fix archiving, or accept losing these changes with
              -e to=reachable. {{ flushed.stderr_lines | join(' ') }} Nothing was changed. {{ cluster_is }}
          when: flushed.rc != 0 and to == 'latest'

        - name: Find the backup and check the disk space
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-restore', 'plan', to | string] + ([from_backup | string] if from_backup is defined else []) }}"
          register: plan
          changed_when: false
          failed_when: false

        - name: Stop if a host can't restore the backup
          ansible.builtin.fail:
            msg: "{{ plan.stderr_lines | join(' ') }} Nothing was changed. {{ cluster_is }}"
          when: plan.rc != 0 and (inventory_hostname == groups.postgresql[0] or 'too small' not in plan.stderr)

        - name: Say that a replica must give up its previous data
          ansible.builtin.debug:
            msg: >-
              This host has no room for a second copy. Once the restored leader runs, the playbook will stop, so that
              you can check the data and delete the previous data here. The host is cloned after that.{{
              ' Commits wait until one replica streams.' if topology.replication.strict else '' }}
          when: plan.rc != 0

        # A leader that has crashed still archives its last commits, in a later step.
        - name: Look for commits that a lost leader didn't archive
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore step unarchived
          register: unarchived
          changed_when: false
          failed_when: false
          when: to == 'latest' and members | map(attribute='primary', default=true) | select | list | length == 0

        - name: Stop if this host has such commits
          ansible.builtin.fail:
            msg: >-
              The repository lacks this host's last commits, up to {{ unarchived.stdout }}. To archive them, first let a
              member lead: status.yml says how. To restore without them, use -e to=reachable. Nothing was changed. {{ cluster_is }}
          when: unarchived.stdout | default('') != ''

    - name: Stop unless the restore is confirmed
      ansible.builtin.fail:
        msg: "{{ plan.stdout | default('') }} {{ restoring.says }}{{ strict_wait }} To continue, add -e really=yes. Nothing was changed. {{ cluster_is }}"
      when: not really | default(false) | bool
      run_once: true

    - name: Show what will happen
      ansible.builtin.debug:
        msg: "{{ cluster_is }} {{ plan.stdout | default('') }} {{ restoring.says }}{{ strict_wait }}"
      run_once: true

- name: Restore the data
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  vars:
    worker: "{{ groups.postgresql[0] }}"
    kind: cluster
    head_start: "{{ topology.replication.strict and inventory_hostname in groups.postgresql[1:2] and restoring.phase in ['new', 'copying'] }}"
    # Status 75 means that the step is still running. The tasks that wait for it inherit their block's condition.
    failed_job: "{{ job.rc is defined and job.rc not in [0, 75] }}"
  tasks:
    - name: Record the restore on every host
      ansible.builtin.command:
        argv: [/usr/local/sbin/pg-ha-restore, step, begin, "{{ to }}", "{{ restoring.began }}"]
      changed_when: true
      when: restoring.phase in ['new', 'copying']

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: restore
        pg_ha_command: >-
          restore.yml -e to={{ to | string | quote }}{{ ' -e from_backup=' ~ from_backup | quote if from_backup is defined else '' }} -e really=yes

    - name: Start a replica's copy, without which strict mode can't commit
      ansible.builtin.command:
        argv: "{{ ['/usr/local/sbin/pg-ha-restore', 'step', 'launch-replica', to | string] + ([from_backup | string] if from_backup is defined else []) }}"
      changed_when: true
      when: head_start | bool

    - name: Prepare a copy while the cluster keeps running
      ansible.builtin.include_tasks: tasks/follow.yml
      vars:
        request: { members: "{{ members }}", to: "{{ to | string }}", label: "{{ from_backup | default('') | string }}", stopped: false }
      when: restoring.phase in ['new', 'copying']

    - name: Wait for the replica's copy
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore step wait cluster
      register: prepared
      until: prepared.rc != 75
      retries: 1000
      delay: 1
      changed_when: false
      failed_when: false
      when: head_start | bool and not failed_job | bool

    - name: Say that commits will wait for longer
      ansible.builtin.debug:
        msg: "{{ prepared.stderr_lines | join(' ') }} Commits will wait until a replica is rebuilt from the start."
      when: prepared.rc | default(0) != 0

    - name: Stop the cluster and complete the copy
      when: restoring.phase in ['new', 'copying', 'stopping'] and not failed_job | bool
      block:
        - name: Write a checkpoint, which shortens the shutdown
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore step checkpoint
          changed_when: false
          failed_when: false

        # The replicas stop first, so that none of them takes over.
        - name: Stop the replicas
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore step stop replica
          changed_when: true

        - name: Stop the leader
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore step stop leader
          register: halted
          changed_when: true

        # If this fails, the copy's job names the loss.
        - name: Archive the WAL that the shutdown left behind
          ansible.builtin.command: >-
            /usr/local/sbin/pg-ha-restore step archive-rest
            {{ ansible_play_hosts | map('extract', hostvars, ['halted', 'stdout']) | map('from_json') | map(attribute='timeline') | max }}
          changed_when: false
          failed_when: false
          when: to == 'latest'

        - name: Look for commits that the archive still lacks
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore step unarchived
          register: unarchived
          changed_when: false
          failed_when: false
          when: to == 'latest'

        - name: Read the state of the stopped members
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore step status
          register: halted
          changed_when: false

        # A point-in-time copy is already complete, unless a failover happened in the meantime.
        - name: Complete the copy
          ansible.builtin.include_tasks: tasks/follow.yml
          vars:
            request:
              members: "{{ ansible_play_hosts | map('extract', hostvars, ['halted', 'stdout']) | map('from_json') | list }}"
              to: "{{ to | string }}"
              label: "{{ from_backup | default('') | string }}"
              stopped: true
              lacks: "{{ ansible_play_hosts | map('extract', hostvars, 'unarchived') | map(attribute='stdout', default='') | select | list }}"

    - name: Return to the previous data if the recovery failed
      ansible.builtin.include_tasks: tasks/undo-restore.yml
      when: failed_job | bool

    - name: Stop if the recovery failed
      ansible.builtin.fail:
        msg: >-
          Nothing was restored, and the cluster has its previous data.
          {{ 'The cluster is up.' if leaders else 'The cluster had no leader before this run: see hactl list.' }}
          {{ job.stderr_lines | join(' ') }}
      when: failed_job | bool
      run_once: true

    - name: Replace the data
      when: restoring.phase != 'starting'
      block:
        - name: Move the previous data aside
          ansible.builtin.command: /usr/local/sbin/pg-ha-restore swap
          changed_when: true

        # This task fails until the leader lock has expired.
        - name: Remove the old cluster from etcd
          ansible.builtin.command:
            cmd: /usr/local/sbin/hactl remove {{ topology.cluster }}
            stdin: "{{ topology.cluster }}\nYes I am aware"
          run_once: true
          register: removed
          changed_when: true
          until: removed.rc == 0
          retries: "{{ topology.patroni.ttl }}"
          delay: 2

    - name: Record that the restore can no longer be cancelled
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore step commit
      changed_when: true

    # Until the leader is up, a host without data would create an empty cluster.
    - name: Start the new leader
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore step lead
      register: leading
      changed_when: true
      failed_when: false
      run_once: true

    - name: Stop if the new leader didn't start
      ansible.builtin.fail:
        msg: "{{ leading.stderr_lines | join(' ') }} The cluster is down. Fix the problem, then run the same command again."
      when: leading.rc != 0
      run_once: true

    - name: Start the replicas
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore step start
      environment:
        PG_HA_BYTES: "{{ leading.stdout }}"
      changed_when: true

    - name: Wait while the member advances
      ansible.builtin.import_tasks: tasks/catch-up.yml

    - name: Wait until the replicas are rebuilt
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 5
      changed_when: false
      run_once: true

- name: Bring roles and settings up to date
  ansible.builtin.import_playbook: site.yml

- name: Back up the restored cluster
  hosts: "{{ 'pgbackrest' if groups.get('pgbackrest') else 'postgresql' }}"
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Take a full backup
      ansible.builtin.import_tasks: tasks/back-up.yml
      vars:
        backup_command: new-base

- name: Finish the restore
  hosts: postgresql
  gather_facts: false
  tasks:
    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: restore

    - name: Record that the restore is complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore step finish
      register: finished
      changed_when: true

    - name: Show the results
      ansible.builtin.debug:
        msg: "{{ (job.stdout_lines | default([]) + finished.stdout_lines) | select | list }}"

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      The cluster is restored to {{ to }}, and has a new full backup.
      {{ finished.stdout_lines | default(['']) | last }}
