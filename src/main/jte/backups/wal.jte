@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.component.addon.Backups
@import dev.pghaadvisor.plan.inventory.InventoryFields
@param HostView host
#!/bin/sh
# Moves WAL between PostgreSQL and the backup repository.
#   pg-ha-pgbackrest push PATH         archive_command
#   pg-ha-pgbackrest get NAME PATH     restore_command for a replica, where the repository is optional
#   pg-ha-pgbackrest need NAME PATH    restore_command for a restore, where the repository is required
set -u
state=${Backups.STATE}

answers() {
	@if(host.addOns().s3())
	# Any response means that the repository is reachable. pgBackRest verifies the certificate
	# itself.
	curl --noproxy '*' -ksI -m 1 -o /dev/null https://${host.text(InventoryFields.S3_ENDPOINT)}/
	@else
	timeout -s KILL 1 pgbackrest --log-level-console=off server-ping ${host.text(InventoryFields.BACKUP_HOST_ADDRESS)}
	@endif
}

# When a leader dies, a replica can keep the part of the last WAL file that it had received. If that replica leads later,
# a checkpoint queues each old file without a status (PostgreSQL, xlogarchive.c, XLogArchiveCheckDone), and Patroni
# deletes every status after a crash (rewind.py, ensure_clean_shutdown). pgBackRest refuses the leftover, because it has
# another copy, so all later WAL would wait for good.
# leftover PATH: succeeds if this file is from an earlier timeline, and no restore needs this copy of it.
leftover() {
	name=$(basename "$1")
	history=$(find "$(dirname "$1")/" -maxdepth 1 -name '*.history' | LC_ALL=C sort | tail -n 1)
	timeline=$((0x$(echo "$name" | cut -c1-8)))
	[ -n "$history" ] && [ $timeline -lt $((0x$(basename "$history" .history))) ] || return 1
	# A restore skips abandoned timelines, and reads the file with the fork from the next timeline.
	fork=$(awk -v timeline=$timeline '$1 == timeline { sub("/", " * 4294967296 + 0x", $2); print "0x" $2 }' "$history") || return 1
	end=$((0x$(echo "$name" | cut -c9-16) * 4294967296 + (0x$(echo "$name" | cut -c17-24) + 1) * $(wc -c <"$1")))
	# shellcheck disable=SC2004
	[ -n "$fork" ] && [ $end -le $(($fork)) ] || return 0
	# Before the fork, the repository's copy must have every record of this one. Their padding can differ.
	work=$state/compared
	rm -rf $work && mkdir $work && cp "$1" $work && records "$work/$name" >$work/ours && rm "$work/$name" &&
		pgbackrest --stanza=${host.stanza()} archive-get "$name" "$work/$name" &&
		records "$work/$name" | head -n "$(wc -l <$work/ours)" | cmp -s - $work/ours
}
records() {
	${host.platform().binDir()}/pg_waldump "$1" 2>/dev/null | grep ^rmgr
}

case $1 in
push)
	# The background process checks the queue size only between batches. A batch takes hours if every upload times
	# out.
	mode=--archive-async
	[ "$(find "$(dirname "$2")/archive_status" -name '*.ready' | grep -cE '/[0-9A-F]{24}[.]ready')" -le ${Restore.queue(host.plan()) / 16} ] || mode=--no-archive-async
	said=$(pgbackrest --stanza=${host.stanza()} $mode archive-push "$2" 2>&1)
	status=$?
	# PostgreSQL treats a dropped file as archived. This message is the only sign that a file was
	# dropped. An empty record is never withdrawn.
	case $said in *"dropped WAL file"*) true >$state/gap ;; esac
	[ -z "$said" ] || echo "$said" >&2
	# 45 means that the repository has this file with another checksum.
	if [ $status -eq 45 ] && leftover "$2"; then
		echo "$2 is left over from an earlier timeline. The repository keeps its own copy." >&2
		exit 0
	fi
	exit $status
	;;
get)
	@if(Backups.guardsElections(host))
	# A replica that is starting, or that has lost its slot, reads the archive to its end. History files are harmless.
	reach=
	case $2 in
	*.history) ;;
	*)
		if rm $state/catching-up 2>/dev/null || ! grep -qs '^ready' postmaster.pid; then
			reach=all
		else
			reach=$(${Backups.MAY_FETCH} "$2") || exit 1
		fi
		;;
	esac
	@endif
	# PostgreSQL runs this command about five times before promotion. After one failure, skip the repository for
	# 30 s.
	[ -z "$(find $state/down -newermt '30 seconds ago' 2>/dev/null)" ] || exit 1
	@if(Backups.skipsInSwitchovers(host))
	# In a planned switchover, commits wait until a replica follows the next leader, and each lookup would delay that.
	# Patroni removes this file before it promotes this member (pre_promote).
	[ -z "$(find ${Backups.SWITCHOVER} -newermt '60 seconds ago' 2>/dev/null)" ] || exit 1
	@endif
	if answers; then
		timeout 10 pgbackrest --stanza=${host.stanza()} archive-get "$2" "$3"
		case $? in 0) ${Backups.guardsElections(host) ? "[ -z \"$reach\" ] || touch $state/catching-up; " : ""}exit 0 ;; 1) exit 1 ;; esac
	fi
	touch $state/down
	exit 1
	;;
need)
	pgbackrest --stanza=@if(host.sharedBackupHost())"${"$"}{PG_HA_STANZA:-${host.stanza()}}"@else${host.stanza()}@endif --pg1-path="$(pwd -P)" archive-get "$2" "$3"
	# PostgreSQL treats any error status up to 125 as the end of the archive and would promote without the
	# remaining WAL.
	case $? in 0) exit 0 ;; 1) exit 1 ;; *) exit 255 ;; esac
	;;
esac
exit 2
