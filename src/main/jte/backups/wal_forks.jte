@raw### Forks between timelines

# fork_of NAME: prints a sum for the position where the current timeline left this file's, or nothing.
fork_of() {
	awk -v timeline=$((0x$(echo "$1" | cut -c1-8))) \
		'$1 == timeline { sub("/", " * 4294967296 + 0x", $2); print "0x" $2 }' "$wal/$current.history"
}

# end_of NAME PATH: prints the position after this file.
end_of() {
	echo $((0x$(echo "$1" | cut -c9-16) * 4294967296 + (0x$(echo "$1" | cut -c17-24) + 1) * $(wc -c <"$2")))
}

# A former leader can archive the file with the fork before the new leader has finished its own copy. PostgreSQL then
# takes the old one (xlogrecovery.c, XLogFileReadAnyTLI), replays discarded commits, and can never follow the leader.
# passes_fork NAME PATH: succeeds if this fetched file is such a copy.
passes_fork() {
	case $1 in *.history) return 1 ;; esac
	# Only PostgreSQL runs this in its data directory. pg_rewind needs the old copy.
	wal=pg_wal
	[ -d $wal ] || return 1
	current=$(newest_timeline)
	[ -n "$current" ] && fork=$(fork_of "$1") && [ -n "$fork" ] || return 1
	# shellcheck disable=SC2004
	rest=$(($(end_of "$1" "$2") - ($fork)))
	[ $rest -gt 0 ] && [ $rest -le "$(wc -c <"$2")" ]
}@endraw
