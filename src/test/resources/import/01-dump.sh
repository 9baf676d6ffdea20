use 192.0.2.62
set_up md5
refused 'lacks the locale en_US.UTF-8' import
refused 'Did you mean stage' import -e stag=copy
for host in pg1 pg2 pg3; do on $host 'apt-get install -y --no-install-recommends locales && localedef -i en_US -f UTF-8 en_US.UTF-8' >/dev/null; done
refused 'lacks the locale en_US.UTF-8' import
on pg1 'hactl restart main --force'
leader
import -e stage=copy | tee ~/said
for line in 'Method: dump' 'statement_timeout: 5min' 'importedRoles: .analyst shop'; do says "$line" cat ~/said; done
start_writer
import -e stage=cutover -e really=yes
stop_writer "dump and restore"
arrived
before=$(old_sql 'SELECT count(*) FROM written')
refused 'without the writes since the cutover' import -e stage=back
import -e stage=back -e really=yes
says "^$before\|15" sql "SELECT count(*), current_setting('server_version') FROM written"
PGHOST=$vip PGPORT=6432 refused . sql 'INSERT INTO written VALUES (1)'
echo "= way back: the source has its $before rows from before the cutover, and the cluster is closed"
empty_cluster
