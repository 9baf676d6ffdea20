block_election
stays_without_a_leader 25
step_aside
keeps_the_last_commit
echo '= an outdated member blocks the election: the printed command heals the cluster, and keeps the last commit'

any=$(others "$(leader)" | sed -n 1p)
stall_a_rewound_member
open_it_as_printed
