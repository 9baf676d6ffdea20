# Hosts, grouped by role. topology.json lists each host's files and packages for the playbooks.
all:
  vars:
    topology: "{{ lookup('ansible.builtin.file', inventory_dir ~ '/topology.json') | from_json }}"
    here: "{{ topology.hosts | selectattr('name', 'equalto', inventory_hostname) | first }}"
    root_of_files: "{{ inventory_dir }}/hosts/{{ inventory_hostname }}"
    # One task per file would take a minute on eight hosts. Instead, a single task checks all paths and registers the
    # result as "places".
    # The result lists each path's type, owner, group and mode, and each file's checksum.
    look_at_places: "{{ ['sh', '-c', look, 'look'] + here.dirs | map(attribute='path') | list + here.files | map(attribute='path') | list }}"
    look: export LC_ALL=C; stat -c '%F %U %G %04a %n' "$@" 2>/dev/null; sha256sum "$@" 2>/dev/null
    # Paths that differ from topology.json or from the files in this folder.
    misplaced: "{{ (misplaced_words or '').split() }}"
    misplaced_words: >-
      {% for dir in here.dirs
      if ['directory', dir.owner, dir.group, dir.mode, dir.path] | join(' ') not in places.stdout_lines
      %}{{ dir.path }} {% endfor
      %}{% for file in here.files
      if ['regular file', file.owner, file.group, file.mode, file.path] | join(' ') not in places.stdout_lines
      or lookup('ansible.builtin.file', root_of_files ~ file.path, rstrip=false) | hash('sha256') ~ '  ' ~ file.path not in places.stdout_lines
      %}{{ file.path }} {% endfor %}
  hosts:
    pg1:
      ansible_host: 192.0.2.11
    pg2:
      ansible_host: 192.0.2.12
    pg3:
      ansible_host: 192.0.2.13
    backup1:
      ansible_host: 192.0.2.41
  children:
    # reshape.yml adds the hosts that leave the cluster.
    former_hosts: {}
    # site.yml adds the hosts that need no files or services, and the members that need no restart either.
    pg_ha_unchanged: {}
    pg_ha_settled: {}
    postgresql:
      hosts:
        pg1: {}
        pg2: {}
        pg3: {}
    etcd:
      hosts:
        pg1: {}
        pg2: {}
        pg3: {}
    haproxy:
      hosts:
        pg1: {}
        pg2: {}
        pg3: {}
    keepalived:
      hosts:
        pg1: {}
        pg2: {}
        pg3: {}
    pgbackrest:
      hosts:
        backup1: {}
