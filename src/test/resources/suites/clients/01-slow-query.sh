connect vip.{libpq,hikari,node,pgx,asyncpg}.waiting
send waiting 'SELECT pg_sleep(75)'
succeed
