on bk-a 'pg-ha-backup full'
on bk-a "$(printed TROUBLESHOOTING.md 'pg-ha-backup prune')"
within 600 whole
old=$(leader)
start_updates
sleep 20
play switchover.yml
stop_updates switchover
[ "$(leader)" != "$old" ]
