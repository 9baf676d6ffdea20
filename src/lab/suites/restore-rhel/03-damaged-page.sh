# With S3, one unit takes the leader's backup and checks a replica's pages.
cast
sql 'CREATE TABLE broken AS SELECT id FROM generate_series(1, 1000) AS id'
file=$(sql "SELECT pg_relation_filepath('broken')")
superuser "$a" 'VACUUM FREEZE broken'
for host in "$a" "$b"; do superuser "$host" CHECKPOINT; sleep 2; done
on "$b" "printf 'damaged page' | dd of=$data/$file bs=1 seek=12000 conv=notrunc status=none"
on "$b" "touch -c -d '8 days ago' $data/pg_stat_tmp/pg_ha_damaged"
not follow "$b" 'start pg-ha-backup'
says "$b has damaged pages in $file" on "$b" 'journalctl -u pg-ha-backup -n 5'
for host in "$a" "$c"; do
	follow "$host" 'start pg-ha-backup'
	says 'No damaged page' follow "$host" check-pages
done
follow "$b" 'rm -r'
within 240 says '^500500$' superuser "$b" 'SELECT sum(id) FROM broken'
follow "$b" ' repaired'
follow "$b" 'start pg-ha-backup'
echo "= a damaged replica: reported by its daily unit, and rebuilt as printed"
