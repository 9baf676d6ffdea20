@param dev.pghaadvisor.bundle.view.HostView host
#!/bin/sh
# Takes a full backup on Sundays, and a differential one on other days. pgBackRest makes the first backup a full one.
# Expires old backups if the new one is clean. Fails if that backup has damaged pages, or if a backup is dated in the future.
set -eu
@template.system.host.locale()
repository() { pgbackrest --stanza=${host.cluster()} "$@"; }
@template.addons.backups.patiently()
@template.addons.backups.damage()
@raw
newest() { repository info | sed -nE 's/^ *(full|diff|incr) backup: //p' | tail -n 1; }
latest_end() { repository info --output=json | grep -oE '"stop":[0-9]+' | cut -d: -f2 | sort -n | tail -n 1; }
fail() { echo "$*" >&2; exit 1; }
back_up() { repository --type="$1" backup; }
newest_is_clean() { [ "$(repository info --output=json | grep -oE '"error":(true|false)' | tail -n 1)" = '"error":false' ]; }
@endraw
@if(host.postgresql())
# Every member has the timer, and only the leader takes the backup.
[ ! -e ${host.postgresDataDir()}/standby.signal ] || exit 0
@endif
@rawkind="diff" other=full
[ "$(date +%u)" != 7 ] || kind=full other="diff"
status=0
patiently back_up "$kind" || status=$?
# After a backup from the future, pgBackRest refuses that type with status 106 (backup.c, backupLabelCreate).
case $status in
0) ;;
106) patiently back_up "$other" ;;
*) exit $status ;;
esac

label=$(newest)
[ -n "$label" ] || fail "The repository can't be read, so the backup wasn't checked for damaged pages."
newest_is_clean || fail "Backup $label has damaged pages in $(damaged_files "$label"). See 'A backup has damaged pages' in RESTORE.md."
patiently repository expire
[ "$(latest_end)" -le $(($(date +%s) + 3600)) ] ||
	fail "A backup is dated in the future. Check every host's clock, and see 'A backup is dated in the future' in RESTORE.md."@endraw
