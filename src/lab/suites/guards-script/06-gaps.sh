is_gone unreported_gaps 'gaps that the daily backup hides'
says 'has a gap at .* has closed it' on "$repository" 'journalctl -u pg-ha-backup -n 10'
refused 'pg-ha-backup.service has failed' status "$repository"
says 'main is healthy' status "$any"

make_a_gap
refused 'archive has a gap' status "$any"
says 'has closed it' on "$repository" "$(printed RESTORE.md close-gap)"
says 'main is healthy' status "$any"
echo '= a gap: reported by the status, and closed by the printed command'
