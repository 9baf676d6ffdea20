sql 'DROP TABLE IF EXISTS orders; CREATE TABLE orders AS SELECT generate_series(1, 5000) AS id'
before=$(now)
sql 'DROP TABLE orders'
start_writer
play rehearse.yml -e to="$before" -e keep=yes | tee ~/rehearsed
grep -F 'app.public.orders: 5000 rows' ~/rehearsed
host=$(sed -n 's/.*The copy runs on \([a-z0-9]*\).*/\1/p' ~/rehearsed)
on "$host" "$(grep 'pg_dump -p 5499' OPERATIONS.md | sed s/TABLE/orders/)"
on "$host" 'pg-ha-restore discard'
says '^5000$' sql 'SELECT count(*) FROM orders'
stop_writer "table copied back as the README says"
echo "= rehearsal: $(grep -o 'Restored in [0-9]* s' ~/rehearsed)"
