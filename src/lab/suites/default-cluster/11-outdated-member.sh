# The timer would end this state before the status could show it.
for host in $members; do on "$host" 'systemctl stop pg-ha-divergence.timer'; done
block_election
stays_without_a_leader 25
says "$old is on timeline" status
step_aside
keeps_the_last_commit
for host in $members; do on "$host" 'systemctl start pg-ha-divergence.timer'; done
echo "= an outdated member blocks the election: the printed command heals the cluster, and keeps the last commit"
