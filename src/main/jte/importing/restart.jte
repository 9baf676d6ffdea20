@param String source
@param String when
    - name: Start the members again with other data
      when: ${when}
      block:
        - name: Stop the other members
          ansible.builtin.command:
            argv: [/usr/local/sbin/pg-ha-import, stop, "${source}"]
          when: inventory_hostname != worker
          changed_when: true

        - name: Stop the member that runs the import
          ansible.builtin.command:
            argv: [/usr/local/sbin/pg-ha-import, stop, "${source}"]
          when: inventory_hostname == worker
          changed_when: true

        - name: Start that member first
          ansible.builtin.command: /usr/local/sbin/pg-ha-import lead
          when: inventory_hostname == worker
          changed_when: true

        - name: Start the other members, which clone it
          ansible.builtin.command: systemctl enable --now patroni.service
          changed_when: true
