@import dev.pghaadvisor.component.addons.Backups
@param dev.pghaadvisor.bundle.view.HostView host
dropped=${Backups.STATE}/gap
@raw
# Sets $info, and the newest backup's $first_segment and $began. They are empty without a backup.
read_last_backup() {
	info=$(repository info --output=json) || info=''
	first_segment=$(echo "$info" | grep -oE '"archive":[{]"start":"[0-9A-F]{24}' | tail -n 1 | cut -d'"' -f6)
	began=$(echo "$info" | grep -oE '"timestamp":[{]"start":[0-9]+' | tail -n 1 | cut -d: -f3)
}

# first_missing SEGMENT: prints the first file that a restore from there to the archive's end would lack, or would get
# from the wrong leader. pgbackrest info only looks at the first and the last file.
first_missing() {
	archive=archive/$cluster/$(repository repo-ls "archive/$cluster" | grep -xE '[0-9]+-[0-9]+' | sort -t- -k2n | tail -n 1)
	stored=$(repository repo-ls --recurse "$archive") || return
	last=$(echo "$stored" | sed -n '/tmp$/d; s,.*/\([0-9A-F]\{24\}\)-.*,\1,p' | sort | tail -n 1)
	timeline=${last%????????????????} forks=''
	if [ "$timeline" != "${1%????????????????}" ]; then
		echo "$stored" | grep -qxF "$timeline.history" || { echo "$timeline.history"; return; }
		forks=$(repository repo-get "$archive/$timeline.history") || return
	fi
	# A segment has 16 MB. A restore reads the one with a fork from the next timeline.
	printf '%s\n' "$forks" "$stored" | awk -v first="x$1" -v last="x$last" '
		function number(hex, i, sum) {
			for (i = 1; i <= length(hex); i++) sum = sum * 16 + index("123456789ABCDEF", substr(hex, i, 1))
			return sum
		}
		function position(name) { return number(substr(name, 10, 8)) * 256 + number(substr(name, 18, 8)) }
		function timeline(at, i) {
			for (i = 1; i <= forks; i++) if (at < ends[i]) return parents[i]
			return number(substr(last, 2, 8))
		}
		split($2, lsn, "/") == 2 { parents[++forks] = $1; ends[forks] = number(lsn[1]) * 256 + int(number(lsn[2]) / 16777216); next }
		{ sub(".*/", "") }
		/[.]clash$/ { clashed[substr($0, 1, 24)] = 1 }
		substr($0, 25, 1) == "-" && !/tmp$/ { archived[substr($0, 1, 24)] = 1 }
		END {
			for (at = position(first); at <= position(last); at++) {
				name = sprintf("%08X%08X%08X", timeline(at), int(at / 256), at % 256)
				if (!(name in archived) || name in clashed) { print name; exit }
			}
		}'
}

check_archive() {
	read_last_backup
	[ -n "$first_segment" ] || fail "The repository has no backup, or doesn't answer. See 'Gaps' in RESTORE.md."
	missing=$(first_missing "$first_segment") || fail "The WAL archive can't be read. See 'Gaps' in RESTORE.md."
	[ -z "$missing" ] || fail "The WAL archive has a gap at $missing, so later commits can't be restored. See 'Gaps' in RESTORE.md."
	# The archive only shows dropped files once a later one has arrived.
	[ ! -e $dropped ] || [ "$(stat -c %Y $dropped)" -lt "$began" ] ||
		fail "The WAL archive has a gap since the last backup, so later commits can't be restored. See 'Gaps' in RESTORE.md."
	hours=$((($(date +%s) - began) / 3600))
	[ $hours -lt 48 ] || fail "The last backup began $hours hours ago. Read journalctl -u pg-ha-backup on the host that takes it."
	[ "$(echo "$info" | grep -oE '"error":(true|false)' | tail -n 1)" != '"error":true' ] ||
		fail "The last backup failed its page check. See 'Damaged pages' in RESTORE.md."
}

if [ "${1:-}" = check-archive ]; then
	check_archive
	exit
fi
@endraw