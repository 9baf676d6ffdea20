# Installing a held package ends its hold, so this follows every installation.
- name: Keep apt upgrade from replacing the cluster's programs
  ansible.builtin.shell: "{{ topology.hold_command }}" # noqa: command-instead-of-shell
  register: pg_ha_held
  # apt-mark doesn't wait for another program's lock.
  until: pg_ha_held.rc == 0
  retries: 120
  delay: 5
  changed_when: pg_ha_held.stdout != ""
