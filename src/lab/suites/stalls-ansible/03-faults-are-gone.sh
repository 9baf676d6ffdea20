is_gone replaced_by_apt_upgrade 'packages that apt upgrade replaces'
is_gone successful_damaged_backups 'pg-ha-backup full succeeds with damaged pages'
before=$(starts)
is_gone unreadable_etcd_errors "etcd's answers that make Patroni 4.0.7 restart the leader"
[ "$(starts)" = "$before" ]

below 'Damaged pages'
refused 'is the leader' on "$(leader)" "$(guided ' rebuild$')"
rebuild "$(others "$(leader)" | sed -n 1p)"
