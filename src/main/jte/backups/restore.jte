@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
# Restores all databases in the cluster from backup, replacing their current data. Applications can't connect
# during the restore.
#   ansible-playbook restore.yml -e to=2030-01-31T14:05:00Z -e really=yes    the state at that time
#   ansible-playbook restore.yml -e to=latest -e really=yes                  the latest state in the repository
#   ansible-playbook restore.yml -e to=reachable -e really=yes               the last recoverable state, even if some WAL is missing
# Without really=yes, the playbook only shows what it would restore. Nothing is deleted: each host keeps its previous
# data next to the restored data.
# If the playbook is interrupted before "Start the new leader", run it again. After that task, continue with
# site.yml, which keeps the new writes.
- name: Check what can be restored
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # A member that kept running would bring the old data back.
    - name: Check that all database hosts are included
      ansible.builtin.assert:
        that: ansible_play_hosts | length == groups.postgresql | length and not ansible_check_mode
        fail_msg: Run this playbook without --limit or --check.
        quiet: true
      run_once: true

    - name: Archive the leader's latest changes
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore flush
      changed_when: false
      failed_when: false
      register: flushed

    - name: Stop if the latest state is not in the repository
      ansible.builtin.assert:
        that: flushed.rc == 0 or to | default('latest') != 'latest'
        fail_msg: "The leader has changes that it can't archive. Fix archiving, or accept losing these changes with -e to=reachable. {{ flushed.stderr }}"
        quiet: true

    - name: Delete copies from earlier attempts
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore discard
      when: really | default(false) | bool

    - name: Find the backup and check the disk space
      ansible.builtin.command:
        argv: [/usr/local/sbin/pg-ha-restore, plan, "{{ to | default('latest') }}"]
      register: plan
      changed_when: false

    - name: Stop unless the restore is confirmed
      ansible.builtin.assert:
        that: really | default(false) | bool
        fail_msg: "{{ plan.stdout }} All later changes in every database would be undone. To continue, add -e really=yes."
        success_msg: "{{ plan.stdout }}"
      run_once: true

- name: Restore the data
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # Stop the replicas first, so that none of them takes over. Disable Patroni, so that a reboot during the restore
    # doesn't start it.
    - name: Stop the replicas
      ansible.builtin.command:
        cmd: systemctl disable --now patroni.service
        removes: ${cluster.dataDir()}/standby.signal

    # In maintenance mode, Patroni leaves PostgreSQL running.
    - name: Stop the leader
      ansible.builtin.shell: |
        control() { runuser -u postgres -- /usr/lib/postgresql/${cluster.platform().postgresql()}/bin/pg_ctl -D ${cluster.dataDir()} "$@"; }
        cd / && systemctl disable --now patroni.service && if control status; then control stop -m fast -t 300; fi

    - name: Recover a copy on the first host
      ansible.builtin.command:
        argv: [/usr/local/sbin/pg-ha-restore, recover, "{{ to | default('latest') }}"]
      async: 1000000
      poll: 2
      run_once: true
      register: recovered
      ignore_errors: true

    - name: Start the cluster with its previous data if the recovery failed
      ansible.builtin.command: systemctl enable --now patroni.service
      when: recovered is failed

    - name: Stop if the recovery failed
      ansible.builtin.assert:
        that: recovered is not failed
        fail_msg: "Nothing was restored, and the cluster is starting with its previous data. {{ recovered.stderr | default('') }}"
        quiet: true
      run_once: true

    - name: Move the previous data aside
      ansible.builtin.command: /usr/local/sbin/pg-ha-restore swap
      register: swapped

    # This task fails until the leader lock has expired.
    - name: Remove the old cluster from etcd
      ansible.builtin.command:
        cmd: /usr/local/sbin/hactl remove {{ topology.cluster }}
        stdin: "{{ topology.cluster }}\nYes I am aware"
      run_once: true
      register: removed
      until: removed.rc == 0
      retries: ${cluster.plan().patroni().ttl()}
      delay: 2

    - name: Start the new leader
      ansible.builtin.command: systemctl enable --now patroni.service
      run_once: true

    # Until the leader is up, a host without data would create an empty cluster.
    - name: Wait until the leader accepts writes
      ansible.builtin.command: ${cluster.view().curlToPatroni()} -fsS -m 3 ${cluster.urls().patroni("{{ here.address }}")}/primary
      run_once: true
      register: leading
      until: leading.rc == 0
      retries: 300
      delay: 1
      changed_when: false

- name: Rebuild the replicas, and bring roles and settings up to date
  ansible.builtin.import_playbook: site.yml

- name: Back up the restored cluster
  hosts: ${cluster.addOns().s3() ? "postgresql" : "pgbackrest"}
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Take a full backup
      ansible.builtin.command: /usr/local/sbin/pg-ha-backup full
      async: 1000000
      poll: 2

- name: Finish the restore
  hosts: postgresql
  gather_facts: false
  tasks:
    - name: Show the results
      ansible.builtin.debug:
        msg: "{{ (recovered.stdout_lines + swapped.stdout_lines) | select | list }}"
