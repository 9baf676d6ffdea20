replica=$(spare)
since=$(date +%s)
start_writer
on pg1 "hactl reinit main $replica --force"
within 120 says 'replica has been created using pgbackrest' on "$replica" "journalctl -u patroni --since @$since"
healthy
echo "= streaming again after: $(($(date +%s) - since)) s"
stop_writer "replica rebuilt"
