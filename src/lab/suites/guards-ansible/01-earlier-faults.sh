occurs rows_lost_in_a_switchover 'unlogged rows that switchover.yml loses unasked'
occurs open_firewalls 'commands of nftables.service that remove the rules'
