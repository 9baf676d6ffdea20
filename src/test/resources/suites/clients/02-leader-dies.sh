dead=$(leader)
connect {vip,list,balancer}.{libpq,hikari,node,pgx,asyncpg}.waiting vip.{libpq,hikari,node,pgx,asyncpg}.sending vip.defaults.waiting
lose "$dead"
for entry in vip list balancer; do freed "simple design, waiting query, $entry" "$failed" 30 "$entry".{libpq,hikari,node,pgx,asyncpg}.waiting; done
freed 'simple design, query sent after the failure' "$moved" 15 vip.{libpq,pgx,asyncpg}.sending
# These drivers can't limit retransmissions, as CONNECT.md says.
freed 'simple design, query sent after the failure, without the sysctl' "$moved" 45 vip.{hikari,node}.sending
not ended vip.defaults.waiting
connect {vip,list,balancer}.{libpq,hikari,node,pgx,asyncpg}.writing
send writing 'CREATE TEMPORARY TABLE written ()'
succeed
repair "$dead"
