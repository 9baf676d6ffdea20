@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
!{var version = cluster.platform().postgresql();}
# Upgrades a cluster from an older major version to PostgreSQL ${version}. Read UPGRADE.md first.
#   ansible-playbook upgrade.yml                  installs the packages and checks the databases, without an outage
#   ansible-playbook upgrade.yml -e really=yes    upgrades the cluster, which is down while the leader copies its data
# The old data stays on every host for rollback.yml. If the playbook is interrupted, run it again.
@template.upgrades.fits(purpose = "upgrade")

- name: Check whether the databases can be upgraded
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Look for an interrupted upgrade
      ansible.builtin.shell: |
        [ -x /usr/local/sbin/pg-ha-upgrade ] || { echo "First regenerate and install the files for the running version. See UPGRADE.md." >&2; exit 1; }
        /usr/local/sbin/pg-ha-upgrade pending ${version}
      register: interrupted
      changed_when: false

    - name: Reuse the leader from the interrupted upgrade
      ansible.builtin.set_fact:
        earlier_leader: "{{ groups.postgresql | map('extract', hostvars, ['interrupted', 'stdout']) | select | list }}"

    - name: Prepare a new upgrade
      when: earlier_leader | length == 0
      block:
        - name: List the packages for the server and its extensions
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade packages ${version}
          register: needed
          changed_when: false

        - name: Install the new packages alongside the old ones
          ansible.builtin.apt:
            name: "{{ needed.stdout_lines | union(here.packages | select('match', 'postgresql-')) }}"
            install_recommends: false
            policy_rc_d: 101
            lock_timeout: 600
            update_cache: true

        - name: Check cluster health and find the leader
          ansible.builtin.command: /usr/local/sbin/pg-ha-cluster leader
          register: found
          run_once: true
          changed_when: false

        - name: Check the disk space and the databases
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade check ${version}
          changed_when: false

        # pg_upgrade --check doesn't restore the schema, so schema errors would otherwise only
        # appear during the outage.
        - name: Test the schema with the new version
          ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade rehearse ${version}
          when: inventory_hostname == found.stdout and try_schema | default(true) | bool
          changed_when: false
        @if(cluster.addOns().backedUp())


        - name: Check the backups
          ansible.builtin.command: /usr/local/sbin/pg-ha-backup status
          run_once: true
          changed_when: false
        @endif


    - name: Require confirmation
      ansible.builtin.assert:
        that: really | default(false) | bool
        fail_msg: The checks passed. Applications can't connect during the upgrade. To start the upgrade, add -e really=yes.
        quiet: true
      run_once: true

    - name: Remember the leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ earlier_leader[0] if earlier_leader else found.stdout }}"

- name: Upgrade the leader's data
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    # Stop the replicas first, so that none of them takes over.
    - name: Stop the replicas
      ansible.builtin.command: systemctl disable --now patroni.service
      when: inventory_hostname != upgrade_leader

    - name: Check that the leader hasn't changed
      ansible.builtin.command: ${cluster.view().curlToPatroni()} -fsS -m 10 ${cluster.urls().patroni("{{ hostvars[upgrade_leader].here.address }}")}/primary
      when: earlier_leader | length == 0
      run_once: true
      register: unchanged
      changed_when: false
      ignore_errors: true

    - name: Record the upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade begin ${version} {{ upgrade_leader }}
      when: unchanged is not failed

    - name: Stop the leader and run pg_upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade convert ${version}
      when: unchanged is not failed and inventory_hostname == upgrade_leader
      async: 1000000
      poll: 1
      register: converted
      ignore_errors: true

    - name: Return to the old version if the upgrade failed
      when: unchanged is failed or hostvars[upgrade_leader].converted is failed
      block:
        # Start the leader before the replicas, because only the leader has the last commits.
        - name: Start the old leader
          ansible.builtin.shell: >-
            [ ! -e ${cluster.dataDir()} ] && /usr/local/sbin/pg-ha-upgrade end && systemctl enable --now patroni.service &&
            ${cluster.view().curlToPatroni()} -fsS -m 3 ${cluster.urls().patroni("{{ here.address }}")}/primary
          when: converted is failed
          register: back
          until: back.rc == 0
          retries: 150
          delay: 2

        - name: Start the other members
          ansible.builtin.shell: /usr/local/sbin/pg-ha-upgrade end && systemctl enable --now patroni.service

        - name: Report the failure
          ansible.builtin.fail:
            msg: "Nothing was upgraded, and the old version is running again. {{ hostvars[upgrade_leader].converted.stderr | default('The leader changed.') }}"
          run_once: true

@template.upgrades.start(cluster = cluster)

    # pg_upgrade ${version >= 18 ? "doesn't copy extended" : "doesn't copy the planner's"} statistics.
    - name: Collect statistics
      ansible.builtin.command: runuser -u postgres -- vacuumdb --all --analyze-in-stages${version >= 18 ? " --missing-stats-only" : ""}
      when: inventory_hostname == upgrade_leader
      async: 1000000
      poll: 2

    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

- name: Apply the remaining files${cluster.addOns().backedUp() ? " and take a full backup" : ""}
  ansible.builtin.import_playbook: site.yml
