@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
!{var version = cluster.platform().postgresql();}
- name: Start the leader with PostgreSQL ${version}
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - *only_while_stopped
    @if(cluster.addOns().backupHost())


@template.upgrades.repoint(version = String.valueOf(version))
    @endif


    - name: Point the files at this version
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade switch ${version}

    - name: Start the leader
      when: inventory_hostname == upgrade_leader
      block:
        # etcd still stores the other version's system identifier. This task fails until the leader
        # lock has expired.
        - name: Remove the stopped cluster from etcd
          ansible.builtin.shell:
            cmd: systemctl is-enabled --quiet patroni.service || /usr/local/sbin/hactl remove {{ topology.cluster }}
            stdin: "{{ topology.cluster }}\nYes I am aware"
          register: removed
          until: removed.rc == 0
          retries: ${cluster.plan().patroni().ttl()}
          delay: 2

        - name: Start Patroni
          ansible.builtin.command: systemctl enable --now patroni.service

        # Until the leader is up, a host without data would create an empty cluster.
        - name: Wait until the leader accepts writes
          ansible.builtin.command: ${cluster.view().curlToPatroni()} -fsS -m 3 ${cluster.urls().patroni("{{ here.address }}")}/primary
          register: leading
          until: leading.rc == 0
          retries: 300
          delay: 1
          changed_when: false

        # Data from before a password change still has the old passwords.
        - name: Apply the current passwords
          ansible.builtin.command: /usr/local/sbin/pg-ha-logins repair
          register: repaired
          until: repaired.rc == 0
          retries: 30
          delay: 1
        @if(cluster.addOns().backedUp())


        # The leader keeps its WAL until the repository accepts it.
        - name: Register this version in the backup repository
          ansible.builtin.command: runuser -u postgres -- pgbackrest --stanza={{ topology.cluster }} stanza-upgrade
          @if(cluster.addOns().backupHost())
          delegate_to: "{{ groups.pgbackrest[0] }}"
          @endif
          register: stanza
          until: stanza.rc == 0
          retries: 60
          delay: 2
        @endif


    - name: Continue only if the leader is running
      ansible.builtin.assert:
        that: upgrade_leader in ansible_play_hosts
        quiet: true

- name: Start the replicas
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - &unless_cancelled
      name: Skip these steps when cancelling
      ansible.builtin.meta: end_play
      when: cancel | default(false) | bool

    # From here on, a rerun stops nothing.
    - name: Record that the cluster is up
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade unblock

    - name: Start Patroni
      ansible.builtin.command: systemctl enable --now patroni.service
