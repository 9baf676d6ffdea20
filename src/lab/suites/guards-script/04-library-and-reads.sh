sed -i 's/read-scaling: none/read-scaling: now/; s/extensions: none/extensions: preloaded/; s/^inventory:/&\n  preloadLibraries: [pg_stat_statements]/' answers.yaml
start_writer
change earlier
stop_writer 'a preloaded library, by the printed commands'
says 'CREATE EXTENSION' cat ~/preview
within 120 whole
superuser "$(leader)" 'CREATE EXTENSION pg_stat_statements'
for host in $members; do within 30 superuser "$host" 'SELECT count(*) FROM pg_stat_statements'; done
is_gone stale_reads 'stale reads beside a streaming replica'
