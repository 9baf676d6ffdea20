@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.bundle.TlsFiles
@import dev.pghaadvisor.component.addon.Pooler
@import dev.pghaadvisor.component.addon.Pools
@import dev.pghaadvisor.plan.network.Ports
@param HostView host
@param Pools pools
; PgBouncer on ${host.name()}. pg-ha-pooler watches it.
[databases]
@if(pools.askedByDrivers())
; Drivers learn from each pooler whether its server is the leader. pg-ha-pooler restarts PgBouncer when that changes.
@else
; On a replica, connect_query ends its own session, so clients never get a read-only one. PgBouncer would only log an error.
@endif
@for(String database : pools.databases())
${database} = host=/var/run/postgresql port=${Ports.POSTGRESQL}${pools.askedByDrivers() ? "" : " connect_query='SELECT pg_terminate_backend(pg_backend_pid()) WHERE pg_is_in_recovery()'"}
@endfor
@if(host.platform().recentPgBouncer())
; Only for auth_query. pg_hba.conf lets no client in.
postgres = host=/var/run/postgresql port=${Ports.POSTGRESQL} pool_mode=transaction
@endif


[users]
${Pooler.AUTH_USER} = max_user_connections=${pools.authConnections()}

[pgbouncer]
; The same addresses as PostgreSQL.
listen_addr = ${host.everyAddress() ? "0.0.0.0" : host.address() + ",127.0.0.1"}
listen_port = ${Ports.PGBOUNCER}
; All clients reconnect at once after a failover.
listen_backlog = 4096
; For the admin console, which only the system user postgres can use.
unix_socket_dir = /var/run/postgresql
unix_socket_mode = 0700

; PgBouncer stores no passwords. It checks a login against PostgreSQL's SCRAM verifier and passes it on.
auth_type = hba
auth_hba_file = /etc/pgbouncer/pg_hba.conf
auth_user = ${Pooler.AUTH_USER}
auth_query = SELECT * FROM pooler_auth.verifier($1)
@if(host.platform().recentPgBouncer())
auth_dbname = postgres
@endif
@if(host.tls())
; Clients see the same certificate as on PostgreSQL's port.
client_tls_sslmode = require
client_tls_cert_file = ${TlsFiles.HOST}
client_tls_key_file = ${TlsFiles.HOST}
@endif
; pgjdbc sends this, and PgBouncer would refuse it. "options" is not listed, because a search_path in it would be silently dropped.
ignore_startup_parameters = extra_float_digits

${host.chosen("pool_mode", dev.pghaadvisor.plan.shape.AddOns.POOLER).comment(0).replace("#", ";")}
pool_mode = ${host.addOns().pooler().id()}
@if(pools.perTransaction() && host.platform().recentPgBouncer())
; Prepares a driver's statements again on whichever connection its transaction gets.
max_prepared_statements = 200
@endif
; Each pair of role and database has a pool: ${pools.count()} x ${pools.size()} connections. max_connections = ${host.plan().postgres().value("max_connections")} leaves ${pools.budget()} for all pools,
; after those for auth_query, direct clients and administrators.
default_pool_size = ${pools.size()}
; Clients beyond the pool size wait here.
max_client_conn = ${Pools.CLIENTS}

; With the default of 15 s, a failover would take up to that much longer.
server_login_retry = 1
; Close the connection of a dead client after 25 s, as PostgreSQL does.
tcp_keepidle = 10
tcp_keepintvl = 5
tcp_keepcnt = 3

; The same as in PostgreSQL, which doesn't see pooled clients connect.
log_connections = ${host.plan().postgres().value("log_connections").equals("on") ? 1 : 0}
; Health checks would add a line every second, and statistics one every minute.
log_disconnections = 0
log_stats = 0
