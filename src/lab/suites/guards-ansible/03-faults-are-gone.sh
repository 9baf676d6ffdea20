is_gone misrouted_by_reloads 'write connections misrouted or broken in 15 reloads'
is_gone hoarded_slots 'ended sessions that keep their slot'
is_gone open_firewalls 'commands of nftables.service that remove the rules'

first=$(leader)
sql 'CREATE UNLOGGED TABLE without_rows ()'
is_gone rows_lost_in_a_switchover 'unlogged rows that switchover.yml loses unasked'
says 'unlogged tables: public.*Cart.* in app[.]' cat ~/said
not grep without_rows ~/said
refused 'would empty these unlogged tables' play drill.yml
leads "$first"
play switchover.yml -e empty_unlogged=yes
not leads "$first"
echo '= switchover.yml and drill.yml: name the unlogged table with rows, and stop until they are told to go on'
within 120 whole
play switchover.yml
