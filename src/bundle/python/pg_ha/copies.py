"""Restores a backup into a folder beside the cluster's data, and runs a private PostgreSQL server on it."""

import concurrent.futures
import contextlib
import dataclasses
import datetime
import json
import re
import shlex
import shutil
import time
from pathlib import Path

from pg_ha import config, space
from pg_ha.jobs import report
from pg_ha.repository import (
    SEGMENT,
    Backup,
    Chain,
    Repository,
    choose,
    damage_in,
    patiently,
    pgbackrest,
    position,
    state,
)
from pg_ha.system import CommandFailure, Failure, run, sql, utc, write

# A file inside a copy that says how far the copy has come.
NOTE = "pg-ha-copy.json"
AUTO = "postgresql.auto.conf"
# Roles and databases can have their own defaults, which must not stop these programs.
SESSION = (
    "-c default_transaction_read_only=off -c statement_timeout=0 -c idle_in_transaction_session_timeout=0 "
    "-c client_encoding=UTF8 -c standard_conforming_strings=on -c role=none -c temp_file_limit=-1"
)


def data() -> Path:
    return config.section("postgresql").path("data_dir")


def program(name: str) -> Path:
    return config.section("postgresql").path("bin_dir") / name


def control(folder: Path, field: str) -> str:
    """Returns a field of pg_controldata, or an empty string if the folder has no readable control file."""
    try:
        found = re.search(rf"(?m)^{field}: *(.*)", run(program("pg_controldata"), folder))
    except Failure:
        return ""
    return found[1] if found else ""


def moment_of(text: str) -> float | None:
    """Returns the time that a target names, or None for the end of the archive."""
    if text in ("latest", "reachable"):
        return None
    try:
        moment = datetime.datetime.fromisoformat(re.sub(" ?(UTC|GMT)$", "Z", text.strip().upper()))
    except ValueError:
        moment = None
    if not moment or not moment.tzinfo:
        raise Failure(
            f"'{text}' is not a time with a zone. "
            f"Enter a timestamp without spaces, such as {utc(time.time())} or 2030-01-31T15:05:00+01:00."
        )
    if moment.timestamp() > time.time():
        raise Failure(f"{text} is in the future. The current time is {utc(time.time())}.")
    return moment.timestamp()


@dataclasses.dataclass(frozen=True)
class Plan:
    """The backup and WAL that lead to a target."""

    chain: Chain
    moment: float | None
    last_wal: int
    until: int
    # A message that names the backup's damaged files, if it has any.
    damage: str

    def __str__(self) -> str:
        label, size = self.chain.backup["label"], self.chain.backup["info"]["size"] >> 20
        end = utc(self.moment) if self.moment else f"the WAL uploaded at {utc(self.until)}"
        return f"Backup {label} ({size} MB) and its WAL will restore the data up to {end}. {self.damage}".strip()

    def wal_files(self) -> int:
        """Returns how many WAL files the recovery replays at most."""
        return self.last_wal - position(self.chain.backup["lsn"]["start"]) // SEGMENT + 1

    def recovery(self) -> dict[str, object]:
        """Returns the settings that make PostgreSQL follow this plan."""
        recovery: dict[str, object] = {
            "restore_command": f"{config.section('backups').text('wal_command')} need %f %p",
            "recovery_target_action": "promote",
            # A numeric timeline would require a history file.
            "recovery_target_timeline": self.chain.timeline if len(self.chain.ends) > 1 else "current",
        }
        if self.moment:
            recovery["recovery_target_time"] = datetime.datetime.fromtimestamp(self.moment, datetime.UTC)
        return recovery


def covering(text: str, repository: Repository, label: str) -> Plan:
    moment, version = moment_of(text), data().parent.name
    if repository.backups and repository.version != version:
        raise Failure(
            f"The backups are from PostgreSQL {repository.version}, which version {version} can't open. "
            f"Restore them on hosts with the files for PostgreSQL {repository.version}."
        )
    chain = Chain(repository, repository.timeline(moment), moment, label)
    last, until, gap = chain.wal()
    if gap and (not moment or moment > until + 1):
        # Files are sent in parallel, so a missing file might just be late.
        time.sleep(5)
        again = chain.wal()
        gap = again[2] and again[0] == last
        last, until = again[:2]
    if (moment > until + 1) if moment else (gap and text == "latest"):
        later = [each["timestamp"]["stop"] for each in repository.backups if each["timestamp"]["stop"] > (moment or 0)]
        otherwise = "use to=reachable to restore up to that point"
        if moment and later:
            otherwise = f"one after {utc(later[0])}"
        advice = f"Choose an earlier time, or {otherwise}."
        if not gap and not later:
            advice = (
                "A running leader archives once a minute, so wait a minute, and repeat this with the same time. "
                "Only use to=latest if nothing has been committed since that time."
            )
        raise Failure(
            f"The archived WAL {'has a gap after' if gap else 'ends with'} the file uploaded at {utc(until)}. {advice}"
        )
    return Plan(chain, moment, last, until, damage_in(chain.backup))


def other_repository() -> Repository:
    choose(other_site=True)
    return Repository()


def from_either_site(text: str, label: str) -> Plan:
    """Each site's backups cover the times when it led. Leaves pgBackRest pointed at the chosen ones."""
    choose(other_site=False)
    system = control(data(), "Database system identifier")
    if not moment_of(text):
        own, newer = Repository(), False
        # An empty cluster doesn't know which site led last. The other site's backups might be gone.
        if text == "latest" and own.system != system:
            with contextlib.suppress(Failure):
                newer = other_repository().last_backup() > own.last_backup()
            choose(other_site=False)
        if newer:
            raise Failure("The other site has newer backups. Restore there, or accept older data with to=reachable.")
        return covering(text, own, label)
    try:
        return covering(text, Repository(), label)
    except Failure as problem:
        try:
            other = other_repository()
            if other.system == system:
                return covering(text, other, label)
        except Failure as theirs:
            raise Failure(f"{problem} In the other site's backups: {theirs}") from None
        raise


def plan(text: str, *replaced: Path, label: str = "") -> Plan:
    """Checks the target, the WAL and the disk space. The given folders count as free space."""
    # Report a mistyped time without waiting for the repository.
    moment_of(text)
    chosen = from_either_site(text, label) if config.has("repositories") else covering(text, Repository(), label)
    way_on = "Run pg-ha-restore discard, delete before-restore-* if you no longer need it, or use a member's space."
    needed = space.for_copy(chosen.chain.backup["info"]["size"], chosen.wal_files() * SEGMENT)
    space.require(data().parent, needed, way_on, replaced)
    return chosen


def plan_for_cluster(text: str, *replaced: Path, label: str) -> Plan:
    """Every member would get a backup's damage, so such a backup must be asked for by its label."""
    chosen = plan(text, *replaced, label=label)
    if chosen.damage and not label:
        clean = chosen.chain.last_clean
        instead = f"To start from the last clean backup, add -e from_backup={clean}."
        raise Failure(
            f"{chosen.damage} A restore would copy them to every host. {instead if clean else 'No backup is clean.'} "
            f"To accept the damage, add -e from_backup={chosen.chain.backup['label']}."
        )
    return chosen


def despite_damage() -> list[str]:
    """Since 2.60, pgBackRest stops a restore at a damaged page. Earlier versions refuse the option that prevents it."""
    knows_option = "--checksum-page-error" in run("pgbackrest", "help", "restore")
    return ["--no-checksum-page-error"] if knows_option else []


def unpack(backup: Backup, folder: Path, processes: int) -> None:
    folder.mkdir(mode=0o700, exist_ok=True)
    size = backup["info"]["size"] >> 20
    fetched = 0
    report(f"Fetching backup {backup['label']}: 0 of {size} MB.")

    def fetch() -> str:
        return pgbackrest(
            "restore",
            # After a broken connection, pgBackRest keeps each file whose checksum is right.
            "--delta" if any(folder.iterdir()) else "--no-delta",
            f"--set={backup['label']}",
            f"--pg1-path={folder}",
            "--target-timeline=current",
            f"--process-max={processes}",
            f"--spool-path={state()}/spool",
            *despite_damage(),
            seconds=None,
        )

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        restore = pool.submit(patiently, fetch)
        while concurrent.futures.wait([restore], timeout=5).not_done:
            before, fetched = fetched, min(size, space.size_of(folder) >> 20)
            # Without progress, the notice about a failed connection stays the last line.
            if fetched != before:
                report(f"Fetching backup {backup['label']}: {fetched} of {size} MB.")
        restore.result()
    # pgBackRest's recovery settings would override ours and Patroni's.
    auto = folder / AUTO
    auto.write_bytes(auto.read_bytes().split(b"# Recovery settings generated by pgBackRest")[0])


@dataclasses.dataclass(frozen=True)
class Copy:
    """A restored copy. Its server only accepts the user postgres, through a socket."""

    name: str
    port: int

    @property
    def folder(self) -> Path:
        return data().with_name(self.name)

    @property
    def log(self) -> Path:
        return state() / f"{self.name}.log"

    def note(self) -> dict[str, str]:
        path = self.folder / NOTE
        return dict(json.loads(path.read_text())) if path.exists() else {}

    def set_note(self, **note: str) -> None:
        write(self.folder / NOTE, json.dumps(note))

    def sql(self, statements: str, *options: str) -> str:
        return sql(statements, "-p", str(self.port), *options)

    def pg_ctl(self, *words: str | Path) -> str:
        return run(program("pg_ctl"), "-D", self.folder, "-t", "86400", *words)

    def runs(self) -> bool:
        try:
            return bool(self.pg_ctl("status"))
        except Failure:
            return False

    def discard(self) -> None:
        if self.runs():
            self.pg_ctl("stop", "-m", "immediate")
        if self.folder.exists():
            # A partly deleted copy must not look usable.
            (self.folder / NOTE).unlink(missing_ok=True)
            shutil.rmtree(self.folder)

    def fetch(self, backup: Backup, processes: int) -> None:
        """Restores the backup's files, unless an earlier run left them here untouched."""
        if self.note().get("fetched") != backup["label"]:
            self.discard()
            unpack(backup, self.folder, processes)
            # Settings from ALTER SYSTEM could redirect the log, move the socket or change the recovery target.
            (self.folder / AUTO).rename(self.folder / f"{AUTO}.kept")
            self.set_note(fetched=backup["label"])

    def start(self, settings: dict[str, object]) -> None:
        hba = state() / "copy.hba"
        write(hba, "local all postgres peer\n")
        # With the cluster's settings, the copy would double the reserved memory and run subscriptions and
        # scheduled jobs.
        own: dict[str, object] = {
            "config_file": "/dev/null",
            "data_directory": self.folder,
            "hba_file": hba,
            "ident_file": "/dev/null",
            "listen_addresses": "",
            "port": self.port,
            "shared_buffers": "256MB",
            "huge_pages": "off",
            "max_logical_replication_workers": 0,
            "autovacuum": "off",
            "wal_log_hints": "on",
            "lc_messages": "C",
            # Without hot standby, PostgreSQL accepts lower limits than the leader had.
            "hot_standby": "off",
            # Replay needs a slot for each prepared transaction.
            "max_prepared_transactions": control(self.folder, "max_prepared_xacts setting"),
            # These two size the lock table, which a table with many partitions needs.
            "max_connections": control(self.folder, "max_connections setting"),
            "max_locks_per_transaction": control(self.folder, "max_locks_per_xact setting"),
        }
        options = " ".join(f"-c {shlex.quote(f'{name}={value}')}" for name, value in (own | settings).items())
        self.log.write_text("")
        self.pg_ctl("start", "-l", self.log, "-o", options)

    def recovered(self) -> bool:
        """Asks the server whether recovery is over. Fails if the server has stopped."""
        self.pg_ctl("status")
        try:
            # Connecting any earlier would fill the log with refusals.
            ready = (self.folder / "postmaster.pid").read_text().split()[-1:] == ["ready"]
        except FileNotFoundError:
            return False
        return ready and self.sql("SELECT pg_is_in_recovery()") == "f"

    def protect_member(self) -> None:
        """The copy can outgrow its backup, and shares the member's disk."""
        if space.free_in(self.folder) < space.LEAST_FREE:
            self.discard()
            raise Failure(f"The copy was deleted, because the disk on {space.host()} was almost full. {space.GUIDE}")

    def log_tail(self) -> str:
        with self.log.open("rb") as log:
            log.seek(max(0, self.log.stat().st_size - 16384))
            return log.read().decode(errors="replace")

    def replay(self, chosen: Plan, settings: dict[str, object]) -> str:
        """Replays WAL up to the target and leaves the server running. Returns the time of the last commit."""
        first = position(chosen.chain.backup["lsn"]["start"]) // SEGMENT
        self.set_note()
        try:
            self.start(chosen.recovery() | settings)
            shown = ""
            while not self.recovered():
                self.protect_member()
                names = re.findall(r'restored log file "([0-9A-F]{24})"', self.log_tail())
                done = int(names[-1][8:16] + names[-1][22:], 16) - first + 1 if names else 0
                line = f"Replaying WAL: file {done} of at most {max(done, chosen.wal_files())}."
                if line != shown:
                    report(line)
                shown = line
                time.sleep(0.25)
        except CommandFailure:
            self.discard()
            lines = self.log_tail().splitlines()[-12:]
            raise Failure("\n".join([f"Recovery failed. From {self.log}:", *lines])) from None
        last = re.findall("last completed transaction was at log time (.*)", self.log_tail())
        return f"The last restored commit is from {last[-1]}." if last else ""


REHEARSAL = Copy("copy", 5499)
# The copy that will replace the cluster's data, and the folder that it moves to once it is complete.
REPLACEMENT = Copy("recovering", 5498)
COMPLETE = Copy("recovered", 5498)
TABLES = Copy("recovering-table", 5497)
