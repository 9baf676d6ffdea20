- name: Give new members the cluster's locales and extensions
  hosts: postgresql
  any_errors_fatal: true
  gather_facts: false
  vars:
    with_data: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('born.stat.exists') | map(attribute='inventory_hostname') | list }}"
  tasks:
    - name: Check that the chosen locale exists
      ansible.builtin.command:
        argv: "{{ ['/usr/local/sbin/pg-ha-admission', 'locales'] + topology.locales }}"
      changed_when: false
      when: topology.locales | length > 0 and not born.stat.exists

    - name: Keep a new member from serving reads and leading
      ansible.builtin.command: /usr/local/sbin/pg-ha-admission hold
      register: held
      changed_when: false
      when: inventory_hostname not in groups.pg_ha_unchanged and with_data | length > 0

    - name: Skip these steps unless a new member joins a running cluster
      ansible.builtin.meta: end_play
      when: ansible_check_mode or with_data | length in [0, ansible_play_hosts | length]

    - name: Match a member that has data
      when: not born.stat.exists
      block:
        - name: List the locales that the databases use
          ansible.builtin.command: /usr/local/sbin/pg-ha-admission locales
          delegate_to: "{{ with_data[0] }}"
          register: used_locales
          changed_when: false

        - name: Install those locales
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-admission', 'locales', 'C'] + used_locales.stdout_lines }}"
          register: added_locales
          changed_when: added_locales.stdout != ""

        - name: List that member's extension packages and libraries
          ansible.builtin.command: /usr/local/sbin/pg-ha-extensions describe
          delegate_to: "{{ with_data[0] }}"
          register: described
          changed_when: false

        - name: Install the same packages
          ansible.builtin.command:
            cmd: /usr/local/sbin/pg-ha-extensions match
            # Before 2.19, Ansible converts JSON text unless the last filter is string or to_json (STRING_TYPE_FILTERS).
            stdin: "{{ described.stdout | string }}"
          register: lacking

        - name: Hold those packages
          ansible.builtin.import_tasks: ../tasks/hold.yml

        # Package archives drop old versions, but the databases still need their libraries.
        - name: Read the libraries that those packages lack
          ansible.builtin.command:
            argv: "{{ ['/usr/local/sbin/pg-ha-extensions', 'pack'] + lacking.stdout_lines }}"
          delegate_to: "{{ with_data[0] }}"
          register: packed
          when: lacking.stdout != ""
          changed_when: false

        - name: Install those libraries
          ansible.builtin.command:
            cmd: /usr/local/sbin/pg-ha-extensions unpack
            stdin: "{{ packed.stdout | string }}"
          when: lacking.stdout != ""
