offer_updates
occurs replaced_by_apt_upgrade 'packages that apt upgrade replaces'
occurs successful_damaged_backups 'pg-ha-backup full succeeds with damaged pages'
occurs unreadable_etcd_errors "etcd's answers that make Patroni 4.0.7 restart the leader"
block_election
stays_without_a_leader 90
echo '= an outdated member blocks the election, earlier files: no leader after 90 s'
step_aside
keeps_the_last_commit
