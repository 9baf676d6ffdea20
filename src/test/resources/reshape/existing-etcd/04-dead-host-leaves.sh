lab power-off lb2
within 60 sql 'SELECT 1'
next more
refused 'add -e gone=lb2' play reshape.yml -e really=yes
start_writer
play reshape.yml -e really=yes -e gone=lb2
stop_load "a dead proxy leaves, a proxy and a replica join"
no_write_failed
