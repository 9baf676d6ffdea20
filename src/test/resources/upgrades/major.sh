. ~/upgrades.sh
add_source
old play site.yml
fill
sh prepare.sh --from ~/main-*
# The playbooks must work with any leader and preserve the administrator's settings.
on pg1 "hactl switchover main --leader $(leader) --candidate $(candidate) --force"
on pg1 'hactl edit-config --force -q -p deadlock_timeout=1234ms'
leader=$(leader)
superuser "$leader" 'ALTER SYSTEM SET geqo_effort = 7'
settings_kept() { [ "$(sql 'SHOW deadlock_timeout') $(sql 'SHOW geqo_effort')" = '1234ms 7' ]; }

refused 'this host runs PostgreSQL 17' play site.yml
refused 'no upgrade from PostgreSQL 17' old play rollback.yml -e really=yes
sql 'CREATE TABLE unsupported (name regproc)'
refused 'reg\* data types' play upgrade.yml -e really=yes
sql 'DROP TABLE unsupported'
sql 'CREATE TABLE written (number bigint PRIMARY KEY)'
# PostgreSQL 17.12 was released after 18.6 and adds a column option that 18.6 doesn't support. The playbook
# must detect the mismatch before it stops the cluster.
if ! on "$leader" 'grep -q pg_attver /usr/lib/postgresql/18/bin/postgres'; then
	refused 'rejected the schema.*pg_attver' play upgrade.yml -e really=yes
	superuser "$leader" "UPDATE pg_attribute SET attoptions = NULL WHERE attrelid IN ('stock'::regclass, 'written'::regclass)"
	echo "= changed by hand: the playbook refused the column option pg_attver, which this PostgreSQL 18 lacks, so the drill removed it"
fi
refused 'The checks passed' play upgrade.yml

# This pg_restore stub passes the checks but fails once the cluster is down.
restore=/usr/lib/postgresql/18/bin/pg_restore
on "$leader" "mv $restore $restore.real && printf '#!/bin/sh\n[ \$1 = -V ] && exec $restore.real -V\n' >$restore && chmod 755 $restore"
start_writer
refused 'the old version is running again' play upgrade.yml -e really=yes
healthy
stop_writer "pg_upgrade fails"
on "$leader" "mv $restore.real $restore"

# Interrupt the playbook while the cluster is down. No applications are writing, so the rollback must not lose
# any data.
written=$(sql 'SELECT count(*) FROM written')
setsid ansible-playbook upgrade.yml -e really=yes >>~/played.log 2>&1 &
within 300 on "$leader" '! systemctl is-active patroni'
kill -- -$!
refused 'was interrupted' old play site.yml
play upgrade.yml -e really=yes
says '^18[.][0-9]+$' running
intact "after an interrupted and resumed upgrade"

refused 'this host runs PostgreSQL 18' old play site.yml
refused 'would be undone' old play rollback.yml
old play rollback.yml -e really=yes
says '^17[.][0-9]+$' running
intact "after rollback.yml"
[ "$(sql 'SELECT count(*) FROM written')" = "$written" ]
settings_kept
old play rehearse.yml

start_writer
play upgrade.yml -e really=yes
stop_writer upgrade.yml
says '^18[.][0-9]+$' running
intact "after upgrade.yml"
settings_kept
play rehearse.yml
play verify.yml

start_writer
on pg1 "hactl switchover main --leader $(leader) --candidate $(candidate) --force"
healthy
stop_writer "switchover after the upgrade"
