# Only the leader and one replica have the last commit, and the leader is lost after both replicas have stopped.
first=$(leader)
read -r behind ahead < <(others "$first" | xargs)
archive_a_mark 4
on "$behind" 'systemctl stop patroni'
within 30 refused "$behind doesn't stream" status "$first"
mark 4711
on "$ahead" 'systemctl stop patroni'
within 30 says '[*]' standby_names "$first"
lab power-off "$first"

within 60 refused "might have commits that the archive lacks:.* $ahead" restore_on "$behind" cluster latest "$first=lost"
refused "lacks this host's last commits" restore_on "$ahead" compare
echo "= latest on a replica that is behind: refused, because the other replica has a later commit"

for host in "$behind" "$ahead"; do on "$host" 'systemctl start patroni'; done
for host in "$behind" "$ahead"; do within 90 says 'not the healthiest node' on "$host" 'journalctl -u patroni -n 5'; done
refused "no member leads: see 'There is no leader'" status "$ahead"
PGPORT=5001 within 30 anywhere 'SELECT 1'
echo '= while no replica streams: reads continue'
on "$ahead" "$(printed OPERATIONS.md 'failover --force' | sed "s/HOST/$ahead/")"
mark 5
says '^1$' sql 'SELECT count(*) FROM marks WHERE mark = 4711'
echo '= no leader: ended by the printed command, with every commit'
lab power-on "$first"
within 240 whole
within 90 says 'main is healthy' status "$ahead"
