@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
!{var version = cluster.platform().postgresql();}
# Returns an upgraded cluster to PostgreSQL ${version}, with the data as it was at the time of the upgrade. Read
# UPGRADE.md first.
#   ansible-playbook rollback.yml -e really=yes
# Changes made since the upgrade are undone, but each host keeps the newer data in a separate folder. If the playbook
# is interrupted, run it again.
@template.upgrades.fits(purpose = "upgrade")

- name: Stop the newer version
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Look for the data from before the upgrade
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade previous ${version}
      register: previous
      changed_when: false

    - name: Read the upgrade records
      ansible.builtin.set_fact:
        records: "{{ groups.postgresql | map('extract', hostvars, ['previous', 'stdout']) | select | map('from_json') | list }}"

    # The replicas stopped first, so they might be missing the last commits.
    - name: The former leader must still have its pre-upgrade data
      ansible.builtin.assert:
        that: records | length > 0 and hostvars[records[0].leader].previous.stdout != ""
        fail_msg: There is no upgrade from PostgreSQL ${version} to roll back, or the former leader's old data is gone. See UPGRADE.md.
        quiet: true
      run_once: true

    - name: Require confirmation
      ansible.builtin.assert:
        that: really | default(false) | bool
        fail_msg: "All changes since the upgrade at {{ records[0].at }} would be undone. To continue, add -e really=yes."
        quiet: true
      run_once: true

    - name: Remember the former leader
      ansible.builtin.set_fact:
        upgrade_leader: "{{ records[0].leader }}"

    - name: Make sure that PostgreSQL ${version} is installed
      ansible.builtin.apt:
        name: postgresql-${version}
        install_recommends: false
        policy_rc_d: 101

    - name: Stop every member and set its newer data aside
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade revert ${version}

@template.upgrades.start(cluster = cluster)

    - name: Wait until the replicas are streaming
      ansible.builtin.command: /usr/local/sbin/pg-ha-cluster settled 300
      async: 1000000
      poll: 2
      run_once: true
      changed_when: false

- name: Apply the remaining files${cluster.addOns().backedUp() ? " and take a full backup" : ""}
  ansible.builtin.import_playbook: site.yml
