@import dev.pghaadvisor.bundle.Cluster
@param Cluster cluster
- **Preloaded extensions.** Run `CREATE EXTENSION` in the database on the leader. To change the list of extensions, regenerate the files and run `site.yml`, which restarts one member at a time. Before you add `pg_stat_statements` to a running cluster, run `ALTER ROLE postgres SET pg_stat_statements.track = 'none'`. Background jobs count towards `max_worker_processes`.
