boot pg4
next four "inventory: {hosts: [$(hosts postgresql,etcd pg1 pg2 pg3) $(hosts postgresql pg4)]}"
start_writer
# No package has this extension, so the new host can't get it.
by_hand() { on "$1" "cd /usr/share/postgresql/*/extension && echo \"default_version = '1'\" >own.control && touch own--1.sql"; }
for host in pg1 pg2 pg3; do by_hand $host; done
superuser "$(leader)" 'CREATE EXTENSION own'
refused "uses own 1, but this host lacks" play reshape.yml -e really=yes
for tag in nofailover noloadbalance; do says "$tag: true" on pg1 'hactl list'; done
echo "= a new host that lacks an extension: serves no reads and can't lead"
by_hand pg4
play reshape.yml -e really=yes
stop_load "a fourth database host"
everywhere '^500000$' 'SELECT count(*) FROM kept'
play verify.yml

# Only the synchronous standby can take over, so the other replicas pause.
first=$(leader)
others=$(printf 'pg%s\n' 1 2 3 | grep -vx "$first")
for host in $others; do on "$host" 'systemctl stop patroni'; done
within 120 says 'pg4.*Sync Standby' on pg4 'hactl list'
for host in $others; do on "$host" 'systemctl start patroni'; done
within 120 says pg4 candidate
start_writer
lab power-off "$first"
within 120 leads pg4
within 60 sql 'SELECT 1'
stop_writer "the added host takes over"
says '^adam,Zoe\|5$' sql "SELECT string_agg(name, ',' ORDER BY name), ST_Distance(ST_Point(0, 0), ST_Point(3, 4)) FROM unnest('{Zoe,adam}'::text[]) AS name"
echo "= on the added host: en_US.UTF-8 sorts adam before Zoe, and PostGIS answers"
