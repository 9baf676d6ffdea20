@import dev.pghaadvisor.component.addons.Extensions
@param dev.pghaadvisor.bundle.view.HostView host
-- Keeps settings that are meant for applications away from the superuser, who runs checkpoints, backups and upgrades.
-- pgBackRest doesn't turn the timeouts off by itself (pgbackrest, src/db/db.c), and a replica refuses serializable
-- transactions. Loading a dump builds indexes, which can need more temporary files than any query.
-- A value that you have set for this role stays. On a replica, this file does nothing.
SET default_transaction_isolation = 'read committed';
SET default_transaction_read_only = off;
SET statement_timeout = 0;
SET synchronous_commit = local;
SELECT format('ALTER ROLE postgres SET %I = %L', name, boot_val), format('SELECT %L', name)
FROM pg_settings
WHERE name IN ('statement_timeout', 'lock_timeout', 'idle_session_timeout', 'idle_in_transaction_session_timeout',
    'transaction_timeout', 'default_transaction_isolation', 'default_transaction_read_only', 'temp_file_limit')
  AND name NOT IN (SELECT split_part(unnest(rolconfig), '=', 1) FROM pg_roles WHERE rolname = 'postgres')
  AND NOT pg_is_in_recovery() \gexec
@if(Extensions.names(host.plan()).contains("pg_stat_statements"))
-- Without this setting, the cleanup in pg_stat_statements can delay Patroni's own query until the
-- leader lock is lost (patroni/patroni#3646).
SELECT format('ALTER ROLE postgres SET %s = %L', name, 'none'), format('SELECT %L', name)
FROM (VALUES ('pg_stat_statements.track')) AS wanted (name)
WHERE name NOT IN (SELECT split_part(unnest(rolconfig), '=', 1) FROM pg_roles WHERE rolname = 'postgres')
  AND NOT pg_is_in_recovery() \gexec
@endif
