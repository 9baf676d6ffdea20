@param dev.pghaadvisor.bundle.view.HostView host
!{boolean backsUp = dev.pghaadvisor.component.addons.Backups.takesBackups(host);}
#!/bin/sh
@if(backsUp)
# Takes a full backup on Sundays, and a differential one on other days. pgBackRest makes the first backup a full one.
# Expires old backups if the new one is clean. Fails if it isn't, or if a backup is dated in the future.
# Also fails if the WAL archive had a gap since the previous backup, which the new one closes. As postgres:
#   pg-ha-daily-backup close-gap       takes the backup, and doesn't fail because of that gap
@endif
@if(host.postgresql())
# ${backsUp ? "A replica takes no backup. It reads" : "Reads"} all of its ${backsUp ? "" : "member's "}pages on Sundays and after a clone.
# Fails while this member has damaged pages. Run these commands as postgres:
#   pg-ha-daily-backup check-pages   reads them now, and takes no backup
#   pg-ha-daily-backup repaired      likewise, but first forgets the checksum failures that PostgreSQL has counted
@endif
# install.sh status runs pg-ha-daily-backup check-archive, which changes nothing. It fails unless the last backup is
# recent and clean, and the archive has all WAL since.
set -eu
@template.system.host.locale()
fail() { echo "$*" >&2; exit 1; }
cluster=${host.cluster()}
repository() { pgbackrest --stanza=$cluster "$@"; }
@template.addons.backups.script.gaps(host = host)
@if(host.postgresql())
@template.addons.backups.script.pages(host = host)
@endif
@if(!backsUp)
scan_if_due
require_clean_member
@else
@template.addons.backups.patiently()
@template.addons.backups.damage()
@raw
newest() { repository info | sed -nE 's/^ *(full|diff|incr) backup: //p' | tail -n 1; }
latest_end() { repository info --output=json | grep -oE '"stop":[0-9]+' | cut -d: -f2 | sort -n | tail -n 1; }
back_up() { repository --type="$1" backup; }

# Since 2.60, pgBackRest expires nothing while the oldest backup that it would keep is damaged (expire.c).
expire_old_backups() {
	if said=$(patiently repository expire 2>&1); then
		[ -z "$said" ] || echo "$said" >&2
		return
	fi
	label=$(echo "$said" | sed -n 's/.*oldest retained backup \([^ ]*\) contains invalid page checksum.*/\1/p' | tail -n 1)
	[ -n "$label" ] || fail "$said"
	echo "No backup expires yet, because the oldest one left would be the damaged $label." >&2
}

# Half a page hides the result for its whole file, so such a backup isn't known to be clean either.
require_clean_backup() {
	label=$(newest)
	[ -n "$label" ] || fail "The repository can't be read, so the backup wasn't checked for damaged pages."
	[ "$(repository info --output=json | grep -oE '"error":(true|false)' | tail -n 1)" != '"error":false' ] || return 0
	files=$(damaged_files "$label")
	[ -z "$files" ] || fail "Backup $label has damaged pages in $files. See 'Damaged pages' in RESTORE.md."
	fail "Backup $label couldn't check $(flagged_files "$label" | xargs). See 'A file ends with half a page' in RESTORE.md."
}
@endraw
@if(host.postgresql())
# Only the leader takes the backup, which reads its pages.
if [ -e $data/standby.signal ]; then
	scan_if_due
	require_clean_member
	exit
fi
@endif
@rawkind="diff" other=full
[ "$(date +%u)" != 7 ] || kind=full other="diff"
read_last_backup
status=0
patiently back_up "$kind" || status=$?
# After a backup from the future, pgBackRest refuses that type with status 106 (backup.c, backupLabelCreate).
case $status in
0) ;;
106) patiently back_up "$other" ;;
*) exit $status ;;
esac

missing=''
[ -z "$first_segment" ] || missing=$(first_missing "$first_segment") || echo "The WAL archive wasn't checked for gaps." >&2
[ -z "$missing" ] ||
	echo "The WAL archive has a gap at $missing. Backup $(newest) has closed it, but the time between them can't be restored." >&2
require_clean_backup
expire_old_backups
[ "$(latest_end)" -le $(($(date +%s) + 3600)) ] ||
	fail "A backup is dated in the future. Check every host's clock, and see 'A backup is dated in the future' in RESTORE.md."
[ -z "$missing" ] || [ "${1:-}" = close-gap ] || fail "See 'Gaps' in RESTORE.md."@endraw
@if(host.postgresql())
require_clean_member
@endif
@endif
