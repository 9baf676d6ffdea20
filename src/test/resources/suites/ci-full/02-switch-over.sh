old=$(leader)
start_writer
says "took over from $old" play switchover.yml
stop_writer switchover.yml
[ "$(leader)" != "$old" ]
