watch_alerts
report_and_repair_damage

# Only the backup has seen this damage, and its host would win a switchover by its name.
below 'Damaged pages'
read -r damaged clean < <(others "$(leader)" | xargs)
damage "$damaged"
full_backup
not newest_is_clean
refused "$damaged can't take over, because of damaged pages" play switchover.yml -e to="$damaged"
play switchover.yml
leads "$clean"
rebuild "$damaged"
end_clean "$damaged"
echo '= switchover after a backup found damage on a replica: refuses that replica, and chooses the other'
