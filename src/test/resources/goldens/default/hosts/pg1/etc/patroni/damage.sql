-- Describes this member's known damage, or prints an empty line. No clone or backup copies pg_stat_tmp, so these
-- files only describe this copy of the data:
--   pg_ha_damaged    lists the files in which the last check of all pages found invalid checksums
--   pg_ha_failed     is as old as the last report of checksum failures, because PostgreSQL forgets them in a crash
--   pg_ha_repaired   is as old as the last repair. PostgreSQL's earlier checksum failures no longer count.
SET default_transaction_isolation = 'read committed';
SELECT concat_ws(', and ',
  (SELECT 'damaged pages in ' || string_agg(file, ', ')
   FROM string_to_table(encode(pg_read_binary_file('pg_stat_tmp/pg_ha_damaged', 0, 100000, true), 'escape'), chr(10)) AS file
   -- Dropping or rewriting a relation empties its files.
   WHERE file <> '' AND (pg_stat_file(file, true)).size > 0),
  coalesce(
    (SELECT 'checksum failures in ' || string_agg(coalesce('the database ' || datname, 'the shared catalogs'), ', ')
     FROM pg_stat_database WHERE date_trunc('second', checksum_last_failure) > repaired),
    (SELECT 'checksum failures from before a crash'
     WHERE (pg_stat_file('pg_stat_tmp/pg_ha_failed', true)).modification > repaired)))
FROM coalesce((pg_stat_file('pg_stat_tmp/pg_ha_repaired', true)).modification, '-infinity') AS repaired;
