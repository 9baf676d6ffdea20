use strict
# Each remedy is run in the state that prints it.
first=$(leader)
on "$first" 'systemctl kill --kill-whom=main -s STOP patroni'
within 120 took_over_from "$first"
says "but $first also accepts writes" status
on "$first" "$(grep -o 'systemctl stop .*KILL patroni' ~/status)"
says "$first is stopped" status
not grep 'also accepts' ~/status
on "$first" 'systemctl start patroni'
within 400 whole

# The replica with the most WAL can't reach etcd.
first=$(leader) ahead=$(candidate) behind=$(spare)
block() { on "$1" "nft 'table inet lab { chain out { type filter hook output priority 0; meta skuid postgres tcp dport $2 drop; }; }'"; }
# Only its WAL is dropped, because that host's HAProxy might hold the VIP.
port=$(superuser "$first" "SELECT client_port FROM pg_stat_replication WHERE application_name = '$behind'")
on "$first" "nft 'table inet lab { chain out { type filter hook output priority 0; ip daddr $(address "$behind") tcp sport 5432 tcp dport $port drop; }; }'"
writes
block "$ahead" 2379
lab power-off "$first"
sleep 35
says "$behind must wait for $ahead, which has more WAL" status
says "Restore the connection from $ahead to etcd" cat ~/status
not writes
on "$ahead" 'nft delete table inet lab'
within 120 writes
bring_back "$first"

first=$(leader)
read -r one two < <(others "$first" | xargs)
lab power-off "$one" "$two"
sleep 25
says "What helps +Bring back $one or $two" status
not grep edit-config ~/status
bring_back "$one" "$two"
