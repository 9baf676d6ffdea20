@import dev.pghaadvisor.plan.Restore
@import dev.pghaadvisor.bundle.view.HostView
@import dev.pghaadvisor.component.addons.Backups
@import dev.pghaadvisor.plan.inventory.InventoryFields
@param HostView host
#!/bin/sh
# Moves WAL between PostgreSQL and the backup repository.
#   pg-ha-pgbackrest push PATH         archive_command
#   pg-ha-pgbackrest get NAME PATH     restore_command for a replica, where the repository is optional
#   pg-ha-pgbackrest need NAME PATH    restore_command for a restore, where the repository is required
#
# Files in the state folder:
#   gap                 push creates it when WAL was dropped or clashed. ${host.platform().installed() ? "pg-ha-backup removes it" : "It counts until the next backup"}.
#   inherited.TIMELINE  lists the earlier leaders' WAL that push has yet to compare, and is empty afterwards. Its existence
#                       shows that the repository got this timeline's history. The next promotion's push removes it.
#   stored, listed      scratch files for that list, which the next list replaces
#   compared/           scratch folder for two copies of a WAL file, which the next comparison replaces
#   NAME.clash          a link under which push sends a clashing file. The next clash removes it.
#   STANZA-archive-push-async.log
#                       has the errors of pgBackRest's background process, until push moves them to the journal
#   down                get creates it when the repository doesn't answer. Patroni's pre_promote removes it.
@if(Backups.skipsInSwitchovers(host))
#   switchover          the playbooks create it before a switchover. Patroni's pre_promote removes it.
@endif
@if(Backups.guardsElections(host))
#   catching-up         get creates it while a replica reads the archive to its end, and removes it at the next call
#   asked/              pg-ha-may-fetch records each request there, and removes it after ten minutes
@endif
set -u
@template.system.host.locale()
state=${Backups.STATE}
stanza='${host.stanza()}'
# The number of WAL files that fit into archive-push-queue-max.
limit=${Restore.queue(host.plan()) / 16}

answers() {
	@if(host.addOns().s3())
	# Any response means that the repository is reachable. pgBackRest verifies the certificate
	# itself.
	curl --noproxy '*' -ksI -m 1 -o /dev/null https://${host.text(InventoryFields.S3_ENDPOINT)}/
	@else
	timeout -s KILL 1 pgbackrest --log-level-console=off server-ping ${host.text(InventoryFields.BACKUP_HOST_ADDRESS)}
	@endif
}

@template.addons.backups.patiently()
waiting() { find "$wal/archive_status" -name '*.ready' | wc -l; }
# Inherited WAL gives way while more than four new files wait.
is_calm() { [ "$(waiting)" -le 4 ]; }
newest_timeline() { find "$wal/" -maxdepth 1 -name '????????.history' -printf '%.8f\n' | LC_ALL=C sort | tail -n 1; }
# PostgreSQL passes a relative path, while Patroni and pg_rewind pass an absolute one.
is_absolute() { case $1 in /*) return 0 ;; *) return 1 ;; esac; }
# A crash leaves this file saying "ready", so it only counts if PostgreSQL is the caller.
serving() { ! is_absolute "$given" && grep -qs '^ready' "$wal/../postmaster.pid"; }

# send PATH: archives a file that isn't in the queue.
send() {
	for pause in 1 1 0; do
		error=$(pgbackrest --stanza=$stanza --no-archive-async --reset-archive-push-queue-max archive-push "$1" 2>&1)
		code=$?
		# The background process holds the lock until its batch ends.
		case $error in *"unable to acquire lock"*) sleep $pause ;; *) break ;; esac
	done
	[ -z "$error" ] || echo "$error" >&2
	return "$code"
}

@template.addons.backups.wal_forks(host = host)
@template.addons.backups.wal_conflicts(host = host)
@template.addons.backups.wal_inherited()
### PostgreSQL's commands

# After a timeout, only this log has the cause. Each waiting file repeats it, so the last lines are enough.
pass_on_log() {
	log=$state/$stanza-archive-push-async.log
	[ -s $log ] || return 0
	tail -n 20 $log >&2
	true >$log
}

push() {
	# The background process checks the queue size only between batches. A batch takes hours if every upload times
	# out.
	mode=--archive-async said=''
	if [ "$(waiting)" -gt $limit ]; then
		mode=--no-archive-async
		# A backup's history file would disable the limit too, and no restore reads it.
		case $name in *.backup) return 0 ;; esac
	fi
	said=$(pgbackrest --stanza=$stanza $mode archive-push "$1" 2>&1)
	status=$?
	# PostgreSQL treats a dropped file as archived. This message is the only sign that a file was
	# dropped. An empty record is never withdrawn.
	case $said in *"dropped WAL file"*) true >$state/gap ;; esac
	[ -z "$said" ] || echo "$said" | sed "s/HINT: check '.*-async.log' for errors/HINT: the cause follows in this journal/" >&2
	pass_on_log
	# 45 means that the repository has this file with another checksum.
	[ $status -eq 45 ] && resolve "$name" || return $status
}

case $1 in
push)
	given=$2
	name=$(basename "$2")
	wal=$(realpath -s "$(dirname "$2")")
	current=$(newest_timeline)
	if [ -z "$current" ]; then
		# The first timeline inherits nothing.
		current=1
		push "$2"
		exit
	fi
	todo=$state/inherited.$current
	if is_absolute "$2"; then
		# Patroni sends a former leader's queue before a rewind (rewind.py, _archive_ready_wals). If the repository never
		# heard of that leader's timeline, the new leader might have the same number.
		case $name in *.history) exit 1 ;; "$current"*) [ -e "$todo" ] || exit 1 ;; esac
		# push starts the background process, which would also send the files that were just refused.
		if [ -e "$todo" ]; then push "$2"; else send "$2"; fi
		exit
	fi
	case $name in
	*.history)
		# This file must not stay at the head of the queue. pgBackRest takes the first file's size for that of all
		# others (push.c, archivePushDrop), so it would never reach its limit.
		rm -f $state/inherited.*
		answers && list_inherited
		;;
	*)
		push "$2" || exit
		case $said in *"dropped WAL file"*) exit 0 ;; esac
		[ -e "$todo" ] || [ "$(waiting)" -gt $((limit / 2)) ] || list_inherited
		;;
	esac
	[ -s "$todo" ] && is_calm && repair
	[ -e "$todo" ] && [ ! -s "$todo" ] && exit 0
	# The next file continues the work. Without one, PostgreSQL only calls again after a failure.
	[ "$(waiting)" -le 1 ] || exit 0
	case $name in *.history) ;; *) serving || exit 0 ;; esac
	echo "The repository doesn't have the earlier leaders' WAL yet. PostgreSQL tries again." >&2
	exit 1
	;;
get)
	if is_absolute "$3"; then
		# pg_rewind asks only once, and Patroni deletes this member's data if the rewind fails.
		patiently pgbackrest --stanza=$stanza archive-get "$2" "$3"
		exit
	fi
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
	# 30 s. Patroni removes this file before it promotes this member (pre_promote).
	[ -z "$(find $state/down -newermt '30 seconds ago' 2>/dev/null)" ] || exit 1
	@if(Backups.skipsInSwitchovers(host))
	# In a planned switchover, commits wait until a replica follows the next leader, and each lookup would delay that.
	# Patroni removes this file too.
	[ -z "$(find ${Backups.SWITCHOVER} -newermt '60 seconds ago' 2>/dev/null)" ] || exit 1
	@endif
	if answers; then
		timeout 10 pgbackrest --stanza=$stanza archive-get "$2" "$3"
		case $? in
		0)
			if passes_fork "$2" "$3"; then
				rm -f "$3"
				echo "The next timeline forks inside $2, so this replica waits for that timeline's copy." >&2
				exit 1
			fi
			@if(Backups.guardsElections(host))
			[ -z "$reach" ] || touch $state/catching-up
			@endif
			exit 0
			;;
		1) exit 1 ;;
		esac
	fi
	touch $state/down
	exit 1
	;;
need)
	patiently pgbackrest --stanza=@if(host.sharedBackupHost())"${"$"}{PG_HA_STANZA:-${host.stanza()}}"@else${host.stanza()}@endif --pg1-path="$(pwd -P)" archive-get "$2" "$3"
	# PostgreSQL treats any error status up to 125 as the end of the archive and would promote without the
	# remaining WAL.
	case $? in 0) exit 0 ;; 1) exit 1 ;; *) exit 255 ;; esac
	;;
esac
exit 2
