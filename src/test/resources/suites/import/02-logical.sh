use 198.51.100.62
fill_source
old_sql 'CREATE TABLE keyless (a int)'
refused 'Not logical: some tables have no key .public.keyless' import -e method=logical
old_sql "ALTER TABLE keyless REPLICA IDENTITY FULL; ALTER SYSTEM SET max_slot_wal_keep_size = '2GB'; ALTER SYSTEM SET wal_level = logical"
old 'systemctl restart postgresql'
start_writer
interrupt 'MB copied' import.yml -e stage=copy
import -e stage=copy
old_sql 'CREATE TABLE late (a int PRIMARY KEY)'
refused 'lacks the new tables public.late' import -e stage=cutover -e really=yes
old_sql 'DROP TABLE late'
interrupt 'Wait for the step' import.yml -e stage=cutover -e really=yes
cut_over "copy and cutover, each interrupted once"
power_loss
empty_cluster
