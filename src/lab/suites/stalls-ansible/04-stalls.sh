block_election
began=$SECONDS
within 240 sql 'SELECT 1'
echo "= an outdated member blocks the election, today's files: a leader after $((SECONDS - began)) s"
keeps_the_last_commit
says 'on an earlier timeline' on "$old" 'journalctl -u pg-ha-divergence'

stall_a_rewound_member
open_it_as_printed
