@import dev.pghaadvisor.component.Packages
    - name: Add the PGDG repository
      ansible.builtin.script:
        cmd: "{{ (root_of_files ~ '${Packages.SETUP}') | quote }}"
        executable: /bin/sh
      register: pgdg
      changed_when: pgdg.stdout is search('added')
      when: here.roles | intersect(['postgresql', 'pgbackrest']) | length > 0
