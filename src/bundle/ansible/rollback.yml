# Returns an upgraded cluster to this folder's version, with the data as it was at the time of the upgrade. Read
# UPGRADE.md first.
#   ansible-playbook rollback.yml -e really=yes
#   ansible-playbook rollback.yml -e cancel=yes    restarts the newer version after an interruption
# Changes made since the upgrade are undone, but each host keeps the newer data in a separate folder. If the playbook
# is interrupted, the same command resumes it.
- name: Look for unfinished operations
  ansible.builtin.import_playbook: plays/guard.yml
  vars:
    pg_ha_playbook: rollback

- name: Refuse to run on a standby
  ansible.builtin.import_playbook: plays/leading-site.yml

- name: Check the options and the hosts
  ansible.builtin.import_playbook: plays/upgrade-fits.yml
  vars:
    fits_purpose: upgrade

- name: Check whether the upgrade can be undone
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    - name: Plan the next step
      ansible.builtin.import_tasks: tasks/upgrade-plan.yml
      vars:
        upgrade_playbook: rollback
        upgrade_target: "{{ topology.postgresql.version }}"

    - name: Require confirmation
      ansible.builtin.fail:
        msg: "{{ plan.message }}{{ ' The standby stops following until you run site.yml -e rejoin=copy in its folder.' if topology.paired else '' }} To continue, add -e really=yes. {{ untouched }}"
      when: not really | default(false) | bool
      run_once: true

    - name: Say what happens next
      ansible.builtin.debug:
        msg: "{{ plan.message }}"
      run_once: true

    - name: Remember the former and the current leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ plan.leader }}"
        last_leader: "{{ groups.postgresql | map('extract', hostvars, ['state', 'stdout']) | map('from_json') | selectattr('leads') | map(attribute='name') | first | default('') }}"

    - name: Make sure that the older version is installed
      ansible.builtin.apt:
        name: postgresql-{{ topology.postgresql.version }}
        install_recommends: false
        policy_rc_d: 101
        lock_timeout: 600

    - name: Hold the older version
      ansible.builtin.import_tasks: tasks/hold.yml

- name: Stop the newer version
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling or finishing
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool or plan.step == "finish"

    - name: Record the rollback
      ansible.builtin.command:
        argv: [/usr/local/sbin/pg-ha-upgrade, retreat, "{{ topology.postgresql.version }}", "{{ last_leader }}"]

    - name: Tell other playbooks about this operation
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: upgrade
        pg_ha_command: rollback.yml -e really=yes

    # Stop the replicas first, so that the leader still has every commit if you cancel.
    - name: Stop the replicas
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade halt
      when: inventory_hostname != last_leader
      register: halted
      failed_when: false

    - name: Stop if a replica is still running
      ansible.builtin.fail:
        msg: "{{ halted.stderr }} The leader wasn't stopped, but other members were. Run the playbook again, or add -e cancel=yes."
      when: halted.rc | default(0) != 0

    - name: Stop the leader and set the newer data aside
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade revert {{ topology.postgresql.version }}
      async: 1000000
      poll: 1

- name: Start the cluster
  ansible.builtin.import_playbook: plays/upgrade-start.yml

- name: Wait for the replicas
  ansible.builtin.import_playbook: plays/upgrade-replicas.yml

- name: Apply the remaining files and take any backup that is due, or cancel
  ansible.builtin.import_playbook: "{{ 'tasks/cancel.yml' if cancel | default(false) | bool else 'site.yml' }}"
  vars:
    change: rollback

- name: Finish the rollback
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    - name: Let other playbooks run again
      ansible.builtin.import_tasks: tasks/record.yml
      vars:
        pg_ha_operation: upgrade

    - name: Mark the rollback as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end

- name: Sum up
  ansible.builtin.import_playbook: plays/summary.yml
  vars:
    pg_ha_summary: >-
      The cluster runs PostgreSQL {{ plan.version if cancel | default(false) | bool else topology.postgresql.version }}.
