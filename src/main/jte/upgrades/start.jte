@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
!{var version = cluster.platform().postgresql();}
@if(cluster.addOns().backupHost())
- name: Point the backup host at PostgreSQL ${version}
  hosts: pgbackrest
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Change the data directory
      ansible.builtin.replace:
        path: /etc/pgbackrest/pgbackrest.conf
        regexp: /var/lib/postgresql/[0-9]+/patroni
        replace: ${cluster.dataDir()}

@endif
- name: Start PostgreSQL ${version}
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  tasks:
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
        @if(cluster.addOns().backedUp())


        # The leader keeps its WAL until the repository accepts it.
        - name: Register this version in the backup repository
          ansible.builtin.command: runuser -u postgres -- pgbackrest --stanza={{ topology.cluster }} stanza-upgrade
          @if(cluster.addOns().backupHost())
          delegate_to: "{{ groups.pgbackrest[0] }}"
          @endif
          register: stanza
          until: stanza.rc == 0
          retries: 12
          delay: 5
        @endif


    - name: Continue only if the leader is running
      ansible.builtin.assert:
        that: upgrade_leader in ansible_play_hosts
        quiet: true

    - name: Mark the version change as complete
      ansible.builtin.command: /usr/local/sbin/pg-ha-upgrade end

    - name: Start the replicas
      ansible.builtin.command: systemctl enable --now patroni.service
