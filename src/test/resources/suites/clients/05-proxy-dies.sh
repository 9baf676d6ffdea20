[ "$(holder)" != "$(leader)" ] || { on "$(holder)" 'systemctl restart keepalived'; sleep 5; }
dead=$(holder)
[ "$dead" != "$(leader)" ]
connect vip.{libpq,hikari,node,pgx,asyncpg}.{waiting,sending} vip.defaults.waiting
lose "$dead"
freed 'full design, waiting query' "$moved" 15 vip.{libpq,hikari,node,pgx,asyncpg}.waiting
freed 'full design, query sent after the failure' "$moved" 15 vip.{libpq,hikari,node,pgx,asyncpg}.sending
not ended vip.defaults.waiting
repair "$dead"
