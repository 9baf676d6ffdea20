"""Takes and checks backups of this cluster. Run as root.

  pg-ha-backup status       shows what can be restored, and fails if backups are missing, old, damaged or incomplete
  pg-ha-backup list         lists all backups
  pg-ha-backup full         takes a full backup now, and fails if it has damaged pages. Run it on the backup host,
                            or on the leader if there is none
  pg-ha-backup diff         likewise, but only saves the changes since the last full backup
  pg-ha-backup new-base     like full, but only warns about damaged pages. Run after a restore or an import
  pg-ha-backup due          takes a backup if one is due or WAL is missing. Run by pg-ha-backup.timer
  pg-ha-backup pages        checks this member's pages once a week, and after a clone. Run by pg-ha-backup.timer
  pg-ha-backup trace-damage checks this member's pages if a backup has found damage since the last check
  pg-ha-backup prune        deletes every backup before the newest full one, unless the newest backup is damaged
  pg-ha-backup progress     waits for a running backup. After a minute, prints its progress and exits with 75
  pg-ha-backup reach        succeeds if the repository can be read
  pg-ha-backup own          fails if the repository belongs to another cluster
  pg-ha-backup check        like status, but also fails while this member is damaged, and for a day after WAL was lost.
                            Run by pg-ha-backup-check.timer
  pg-ha-backup acknowledge  clears the alert for lost WAL
"""

import contextlib
import datetime
import fcntl
import itertools
import re
import shutil
import sys
import time
from collections.abc import Callable, Iterator

from pg_ha import archiver, config, lost_wal, pages, sites
from pg_ha.repository import (
    FOREIGN,
    SEGMENT,
    WRONG_CLOCK,
    Chain,
    Repository,
    choose,
    flagged_since,
    is_in_the_future,
    last_timeline,
    pgbackrest,
    position,
    state,
)
from pg_ha.system import RUNNING, CommandFailure, Failure, become_postgres, dispatch, leads, sql, utc, write

DAY = 86400
# pgBackRest's exit status if a backup's name wouldn't sort after all earlier ones (backup.c, backupLabelCreate).
CLOCK_ERROR = 106
STANDBY = "This site is the standby. The leading site takes the backups."
WAITING_WAL = (
    "SELECT count(*) FROM pg_ls_archive_statusdir() "
    "WHERE name LIKE '%.ready' AND modification < now() - interval '5 min'"
)


def on_database_host() -> bool:
    return "postgresql" in config.section("host").texts("roles")


def serves_both_sites() -> bool:
    return config.has("repositories") and config.section("repositories").flag("shared_host") and not on_database_host()


def idle() -> bool:
    return not serves_both_sites() and sites.is_standby()


def begin() -> None:
    """A shared backup host works for the leading site. If no site leads, it shows the newest backups."""
    become_postgres()
    if serves_both_sites():
        first, second = sites.leading_term("own"), sites.leading_term("other")
        if first == second:
            first = Repository().last_backup()
            choose(other_site=True)
            second = Repository().last_backup()
        choose(other_site=second > first)


def gaps(repository: Repository) -> Iterator[tuple[int, int]]:
    """Yields the times without WAL between backups of different timelines, such as while the other site led."""
    for earlier, later in itertools.pairwise(repository.backups):
        if last_timeline(earlier) != last_timeline(later):
            moment = earlier["timestamp"]["stop"] + 1
            try:
                last, until, _ = Chain(repository, last_timeline(later), moment).wal()
            except Failure:
                # A restore went back past that backup.
                continue
            if last < position(later["lsn"]["start"]) // SEGMENT:
                yield max(until, moment), later["timestamp"]["stop"]


def reach(chain: Chain) -> tuple[int, bool]:
    """Returns the time up to which WAL is complete, and whether a gap follows."""
    lost_wal.withdraw(chain)
    last, until, gap = chain.wal()
    if gap:
        # Files are sent in parallel, so a missing file might just be late.
        time.sleep(10)
        gap = chain.wal()[0] == last
    if gap:
        lost_wal.note(chain, last + 1)
    return until, gap


def require_upgraded(repository: Repository) -> None:
    """promote.yml upgrades a former standby's stanza, unless it is interrupted or the repository is down."""
    version = config.section("repositories").text("version")
    if int(repository.version) < int(version):
        raise Failure(
            f"This site's repository is for PostgreSQL {repository.version}, so it takes no backups or WAL from "
            f"version {version}. If this site was promoted after an upgrade, run that promote.yml command again. "
            f"To restore the old backups instead, use the files for PostgreSQL {repository.version}."
        )


def require_own(repository: Repository) -> None:
    """Compares the system identifiers on the leader. The backup host has no database to ask."""
    if not repository.system or (on_database_host() and not leads()):
        return
    if config.has("repositories"):
        require_upgraded(repository)
    if on_database_host() and sql("SELECT system_identifier FROM pg_control_system()") != repository.system:
        raise Failure(FOREIGN)


def require_sound(repository: Repository) -> None:
    if damage := repository.damage():
        raise Failure(damage)
    if future := [backup["label"] for backup in repository.backups if is_in_the_future(backup)]:
        raise Failure(f"These backups are dated in the future: {', '.join(future)}. {WRONG_CLOCK}")


def status(repository: Repository) -> None:
    if idle():
        print(STANDBY)
        return
    require_own(repository)
    if on_database_host() and leads():
        if archiver.await_repair():
            repository = Repository()
        archiver.require_sole_writer(repository)
    chain = Chain(repository, repository.timeline())
    until, gap = reach(chain)
    taken = chain.backup["timestamp"]["stop"]
    # Only the WAL since the last backup was checked.
    print(
        f"You can restore to any point from the last backup, which finished at {utc(taken)}, up to the WAL uploaded "
        f"at {utc(until)}. The oldest backup finished at {utc(repository.backups[0]['timestamp']['stop'])}."
    )
    if config.has("sites"):
        for start, end in gaps(repository):
            print(f"This site's backups have a gap from {utc(start)} to {utc(end)}.")
        print("For a time when the other site led, the playbooks try that site's backups, which weren't checked here.")
    require_sound(repository)
    if gap and max(chain.clashes, default=0) >= position(chain.backup["lsn"]["start"]) // SEGMENT:
        raise Failure(
            f"Two leaders used one timeline, so changes after {utc(until)} can't be restored yet. "
            "The next backup repairs that, and starts within 15 minutes."
        )
    if gap:
        raise Failure(
            f"WAL is missing after {utc(until)}, so later changes can't be restored yet. After a failover, this can "
            "clear by itself within minutes. If it doesn't, a backup starts within 15 minutes."
        )
    if time.time() - taken > 1.5 * DAY:
        where = "leader" if config.section("backups").flag("s3") else "backup host"
        raise Failure(f"The last backup is over 36 hours old. See journalctl -u pg-ha-backup on the {where}.")
    if on_database_host():
        if leads() and sql(WAITING_WAL) != "0":
            raise Failure("WAL has been waiting to be archived for over 5 minutes. See journalctl -u patroni.")
        return
    disk = shutil.disk_usage(config.section("backups").path("repository_dir"))
    if disk.free < disk.total / 20:
        raise Failure("The repository has less than 5% free space. See 'The repository is full' in TROUBLESHOOTING.md.")


def check() -> None:
    damage = pages.own_damage() if on_database_host() else ""
    try:
        check_repository()
    except Failure as problem:
        raise Failure(f"{damage}\n{problem}".strip()) from None
    if damage:
        raise Failure(damage)


def check_repository() -> None:
    # For monitoring, record whether the repository responds and when the last backup finished.
    checked = state() / "checked"
    try:
        repository = Repository()
    except Failure:
        # Keep the last known time. Without it, the alert for an old backup couldn't fire during an outage.
        known = checked.read_text().split()[1:2] if checked.exists() else []
        write(checked, " ".join(["0", *known]) + "\n")
        raise
    write(checked, f"1 {repository.last_backup()}\n")
    status(repository)
    if lost := lost_wal.read():
        raise Failure(
            f"WAL was lost before {utc(max(lost.values()))}, so you can't restore to some points outside that range. "
            "To clear this alert, run pg-ha-backup acknowledge."
        )


def last_start(repository: Repository) -> float:
    """While a clock is wrong, each new backup is dated in the future, so only this host knows when it took one."""
    starts = [backup["timestamp"]["start"] for backup in repository.backups if not is_in_the_future(backup)]
    taken = state() / "taken"
    if len(starts) < len(repository.backups) and taken.exists() and taken.stat().st_mtime <= time.time():
        starts.append(taken.stat().st_mtime)
    return float(max(starts, default=0))


def schedule(now: datetime.datetime) -> tuple[datetime.datetime, datetime.datetime]:
    """Returns when the last daily backup and the last weekly one were due."""
    daily = datetime.datetime.combine(now, datetime.time.fromisoformat(config.section("backups").text("time")))
    daily -= datetime.timedelta(days=1 if daily > now else 0)
    return daily, daily - datetime.timedelta(days=daily.isoweekday() % 7)


def check_pages() -> None:
    # With S3, the leader's backups read its pages, and must not wait for this.
    if not (config.section("backups").flag("s3") and leads()):
        sunday = schedule(datetime.datetime.now())[1]  # noqa: DTZ005
        pages.scan_unless_since(max(sunday.timestamp(), flagged_since()), pages.SCHEDULED)


def trace_damage() -> None:
    if since := flagged_since():
        pages.scan_unless_since(since)


def due(repository: Repository, now: datetime.datetime) -> str | None:
    """Returns the type of backup that is due, if any. A missed backup is taken at the next opportunity."""
    daily, sunday = schedule(now)
    # A full backup from the future counts, because pgBackRest refuses another one until then.
    if all(each["timestamp"]["start"] < sunday.timestamp() for each in repository.backups if each["type"] == "full"):
        return "full"
    try:
        chain = Chain(repository, repository.timeline())
    except Failure:
        return "full"
    return "diff" if last_start(repository) < daily.timestamp() or reach(chain)[1] else None


def back_up(kind: str) -> None:
    options = [f"--type={kind}"]
    if not on_database_host():
        try:
            pgbackrest("backup", *options, "--backup-standby", seconds=None)
        except Failure as failure:
            print(f"Reading from the leader, because the backup from a replica failed: {failure}", file=sys.stderr)
        else:
            return
    pgbackrest("backup", *options, seconds=None)


def back_up_any(kind: str) -> str:
    """Returns the type that was taken. After a differential one from the future, pgBackRest only takes a full one."""
    try:
        back_up(kind)
    except CommandFailure as failure:
        if failure.status != CLOCK_ERROR or kind == "full":
            raise
        back_up("full")
        return "full"
    return kind


def expire() -> None:
    """Since 2.60, pgBackRest expires nothing while the oldest backup that it would keep is damaged (expire.c)."""
    try:
        pgbackrest("expire", seconds=None)
    except CommandFailure as failure:
        if not (damaged := re.search(r"oldest retained backup (\S+) contains invalid page checksum", str(failure))):
            raise
        print(f"No backup expires yet, because the oldest one left would be the damaged {damaged[1]}.", file=sys.stderr)


def take(kind: str | None, *, promoted: bool = False, must_be_clean: bool = False) -> None:
    if on_database_host() and not config.section("backups").flag("s3"):
        raise Failure("Run this command on the backup host.")
    if idle():
        print(STANDBY, file=sys.stderr)
        return
    if on_database_host() and not leads():
        print("This host isn't the leader, so the backup is skipped.", file=sys.stderr)
        return
    with (state() / "running").open("w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        repository = Repository()
        # stanza-create needs the archiver's lock, which a busy leader holds most of the time.
        if not repository.system:
            pgbackrest("stanza-create")
        elif promoted and repository.version != config.section("repositories").text("version"):
            # The major version changed while the other site led. stanza-upgrade needs a writable leader.
            pgbackrest("stanza-upgrade")
            repository = Repository()
        require_own(repository)
        # The schedule is in the host's time zone.
        kind = kind or due(repository, datetime.datetime.now())  # noqa: DTZ005
        if kind:
            kind = back_up_any(kind)
            (state() / "taken").touch()
            print(f"took a {kind} backup")
            if not (damage := Repository().damage()):
                expire()
            elif must_be_clean:
                raise Failure(damage)
            else:
                print(damage, file=sys.stderr)


def prune() -> None:
    if damage := Repository().damage():
        raise Failure(f"Nothing was deleted, because you could lose the last clean backup. {damage}")
    pgbackrest("expire", "--repo1-retention-full-type=count", "--repo1-retention-full=1", seconds=None)


def progress() -> None:
    with (state() / "running").open("a", encoding="utf-8") as lock:
        for _ in range(60):
            with contextlib.suppress(BlockingIOError):
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
                return
            time.sleep(1)
    done = re.search(r"[\d.]+% complete", pgbackrest("info"))
    print(f"The backup is {done[0] if done else 'running'}.")
    sys.exit(RUNNING)


VERBS: dict[str, Callable[[], object]] = {
    "status": lambda: status(Repository()),
    "list": lambda: print(pgbackrest("info")),
    "full": lambda: take("full", must_be_clean=True),
    "new-base": lambda: take("full"),
    "promoted": lambda: take("full", promoted=True),
    "diff": lambda: take("diff", must_be_clean=True),
    "due": lambda: take(None),
    # Listing the bucket is the only way to confirm that it exists.
    "reach": lambda: (pgbackrest("repo-ls"), Repository()),
    "own": lambda: require_own(Repository()),
    "pages": check_pages,
    "trace-damage": trace_damage,
    "prune": prune,
    "progress": progress,
    "check": check,
    "acknowledge": lambda: lost_wal.record().unlink(missing_ok=True),
}


def main(words: list[str]) -> None:
    dispatch(__doc__, VERBS, words, begin)
