old=$(leader)
next "without-$old"
start_writer
play reshape.yml -e really=yes
stop_load "the leader leaves"
refused . on "$old" 'systemctl is-active patroni'
play verify.yml
