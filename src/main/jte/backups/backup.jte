@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.component.addon.Backups
@import dev.pghaadvisor.plan.inventory.InventoryFields
@param HostView host
#!/usr/bin/python3 -B
"""Takes and checks backups of this cluster. Run as root.

  pg-ha-backup status       shows what can be restored, and fails if backups are missing, old or incomplete
  pg-ha-backup list         lists all backups
@if(Backups.takesBackups(host))
  pg-ha-backup full         takes a full backup now${host.postgresql() ? ", if this host is the leader" : ""}
  pg-ha-backup due          takes a backup if one is due or WAL is missing. Run by pg-ha-backup.timer
@endif
  pg-ha-backup reach        succeeds if the repository can be read
  pg-ha-backup check        like status, but also fails for a day after WAL was lost. Run by pg-ha-backup-check.timer
  pg-ha-backup acknowledge  clears that alert
"""
@if(Backups.takesBackups(host))
import datetime
import fcntl
@endif
@if(!host.postgresql())
import shutil
@endif
import sys
import time

sys.path.insert(0, "/usr/local/lib/pg-ha")
from repository import STATE, Chain, Failure, Repository, become_postgres, ${host.postgresql() ? "leads, " : ""}pgbackrest, ${host.postgresql() ? "sql, " : ""}utc

DAY = 86400
GAP = STATE / "gap"


def reach(chain):
    """Returns the time up to which WAL is complete, and whether a gap follows."""
    last, until, gap = chain.wal()
    if gap:
        # Files are sent in parallel, so a missing file might just be late.
        time.sleep(10)
        gap = chain.wal()[0] == last
    if gap:
        GAP.touch()
    return until, gap


def status(repository):
    chain = Chain(repository, repository.timeline())
    until, gap = reach(chain)
    taken = chain.backup["timestamp"]["stop"]
    print(f"You can restore to any point from {utc(repository.backups[0]['timestamp']['stop'])} up to the WAL uploaded at {utc(until)}. "
          f"The last backup finished at {utc(taken)}.")
    if gap:
        raise Failure("WAL is missing after that point. Later changes can't be restored until the next backup, which starts within 15 minutes.")
    if time.time() - taken > 1.5 * DAY:
        raise Failure("The last backup is over 36 hours old. See journalctl -u pg-ha-backup on the ${host.addOns().s3() ? "leader" : "backup host"}.")
    @if(host.postgresql())
    if leads() and sql("SELECT count(*) FROM pg_ls_archive_statusdir() "
                       "WHERE name LIKE '%.ready' AND modification < now() - interval '5 min'") != "0":
        raise Failure("WAL has been waiting to be archived for over 5 minutes. See journalctl -u patroni.")
    @else
    disk = shutil.disk_usage("/var/lib/pgbackrest")
    if disk.free < disk.total / 20:
        raise Failure("The repository has less than 5% free space. See 'The repository is full' in TROUBLESHOOTING.md.")
    @endif


def check():
    # For monitoring, record whether the repository responds and when the last backup finished.
    try:
        repository = Repository()
    except Failure:
        (STATE / "checked").write_text("0\n")
        raise
    (STATE / "checked").write_text(f"1 {max((backup['timestamp']['stop'] for backup in repository.backups), default=0)}\n")
    status(repository)
    if GAP.exists() and time.time() - GAP.stat().st_mtime < DAY:
        raise Failure(f"WAL was lost before {utc(GAP.stat().st_mtime)}, so you can't restore to some points in time. "
                      "To clear this alert, run pg-ha-backup acknowledge.")


@if(Backups.takesBackups(host))
def due(repository):
    """Returns the type of backup that is due, if any. A missed backup is taken at the next opportunity."""
    now = datetime.datetime.now()
    daily = datetime.datetime.combine(now, datetime.time.fromisoformat("${host.text(InventoryFields.BACKUP_TIME)}"))
    daily -= datetime.timedelta(days=1 if daily > now else 0)
    sunday = daily - datetime.timedelta(days=daily.isoweekday() % 7)
    started = {backup["type"]: backup["timestamp"]["start"] for backup in repository.backups}
    if started.get("full", 0) < sunday.timestamp():
        return "full"
    try:
        chain = Chain(repository, repository.timeline())
    except Failure:
        return "full"
    return "diff" if max(started.values()) < daily.timestamp() or reach(chain)[1] else None


def take(kind=None):
    @if(host.postgresql())
    if not leads():
        print("This host isn't the leader, so the backup is skipped.", file=sys.stderr)
        return
    @endif
    with open(STATE / "running", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        # This command leaves an existing repository unchanged and fails if the repository belongs
        # to another cluster.
        pgbackrest("stanza-create")
        kind = kind or due(Repository())
        if not kind:
            return
        @if(host.postgresql())
        pgbackrest("backup", f"--type={kind}", seconds=None)
        @else
        try:
            pgbackrest("backup", f"--type={kind}", "--backup-standby", seconds=None)
        except Failure as failure:
            print(f"Reading from the leader, because the backup from a replica failed: {failure}", file=sys.stderr)
            pgbackrest("backup", f"--type={kind}", seconds=None)
        @endif
        print(f"took a {kind} backup")


@endif
VERBS = {
    "status": lambda: status(Repository()),
    "list": lambda: print(pgbackrest("info")),
    @if(Backups.takesBackups(host))
    "full": lambda: take("full"),
    "due": take,
    @endif
    # Listing the bucket is the only way to confirm that it exists.
    "reach": lambda: (pgbackrest("repo-ls"), Repository()),
    "check": check,
    "acknowledge": lambda: GAP.unlink(missing_ok=True),
}

if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in VERBS:
        sys.exit(__doc__)
    become_postgres()
    try:
        VERBS[sys.argv[1]]()
    except (Failure, OSError) as problem:
        sys.exit(str(problem))
