@param String version
    - name: Point the backup host at the data directory
      ansible.builtin.replace:
        path: /etc/pgbackrest/pgbackrest.conf
        regexp: /var/lib/postgresql/[0-9]+/patroni
        replace: /var/lib/postgresql/${version}/patroni
      delegate_to: "{{ groups.pgbackrest[0] }}"
      run_once: true
