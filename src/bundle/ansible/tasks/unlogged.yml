# Runs on the leader before it steps down. A replica has no rows of unlogged tables, so the next leader starts with empty
# ones ("CREATE TABLE" in PostgreSQL's manual). These tasks need none of our files, because a host that leaves has older ones.
- name: Look for unlogged tables with rows
  ansible.builtin.shell:
    executable: /bin/bash
    chdir: /
    cmd: |
      set -euo pipefail
      export PGOPTIONS='-c search_path=pg_catalog -c role=none -c lock_timeout=30s -c default_transaction_isolation=read\ committed'
      ask() { runuser -u postgres -- psql -p 5432 -XAtqw -v ON_ERROR_STOP=1 "$@"; }
      # An interrupted switch can have stopped this server already.
      runuser -u postgres -- pg_isready -q -p 5432 || exit 0
      ask -0 -d postgres -c 'SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND NOT pg_is_in_recovery()' |
        while IFS= read -r -d '' database; do
          PGDATABASE=$database ask <<'SQL'
      SELECT format('SELECT %L FROM ONLY %s LIMIT 1', oid::regclass || ' in ' || current_database(), oid::regclass)
      FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u' ORDER BY relname \gexec
      SQL
        done
  register: pg_ha_unlogged
  changed_when: false
  failed_when: false
  check_mode: false
  when: not empty_unlogged | default(false) | bool

- name: Stop if a switchover would empty unlogged tables
  ansible.builtin.fail:
    msg: >-
      {{ ('A switchover would empty these unlogged tables: ' ~ pg_ha_unlogged.stdout_lines | join(', ')) if pg_ha_unlogged.rc == 0
      else ('A switchover empties unlogged tables, and the search for them failed: ' ~ pg_ha_unlogged.stderr) }}.
      The leader hasn't changed. To keep a table's rows, run ALTER TABLE NAME SET LOGGED, and repeat this command.
      To go on without them, add -e empty_unlogged=yes.
  when: pg_ha_unlogged.rc | default(0) != 0 or pg_ha_unlogged.stdout | default('') != ''
