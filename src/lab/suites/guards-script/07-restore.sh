first=$(leader)
read -r chosen other < <(others "$first" | xargs)
mark 6
wanted=$(sql 'SELECT count(*) FROM marks')
for host in "$chosen" "$other" "$first"; do on "$host" 'systemctl stop patroni'; done
refused "archive lacks: .*$other" restore_on "$chosen" cluster latest "$other=1"
words=$(for host in "$first" "$other"; do restore_on "$host" compare | awk '{ print $NF }'; done | xargs)
restore_on "$chosen" cluster latest "$words"
for host in "$first" "$other"; do restore_on "$host" rejoin; done
within 240 whole
says "^$wanted\$" sql 'SELECT count(*) FROM marks'
within 90 says 'main is healthy' status "$chosen"
echo "= latest on a replica, after comparing the others: has all $wanted rows"
