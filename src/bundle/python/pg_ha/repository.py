"""Reads the backup repository."""

import contextlib
import itertools
import json
import os
import re
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

from pg_ha import config
from pg_ha.jobs import report
from pg_ha.system import CommandFailure, Failure, run, utc

# WAL segment size in bytes, as set by initdb.
SEGMENT = 16 * 1024 * 1024
# pgBackRest's exit status if another of its commands holds the lock.
LOCKED = 50
# The status in pgBackRest's info if the repository couldn't be read.
UNREADABLE = 99
# Seconds by which a backup's time can be ahead of this host's clock without being a fault.
CLOCK_SKEW = 3600

FOREIGN = (
    "The repository contains backups of another cluster with this name. To restore those backups, run restore.yml "
    "with to=latest. To start without those backups, see 'Backups of an earlier cluster' in TROUBLESHOOTING.md."
)

WRONG_CLOCK = "Check every host's clock, and see 'A backup is dated in the future' in TROUBLESHOOTING.md."

# One entry of "backup" in the output of pgbackrest info.
Backup = dict[str, Any]
T = TypeVar("T")


def state() -> Path:
    """Returns the folder for the state files that the backup programs share."""
    return config.section("backups").path("state_dir")


def causes() -> dict[str, str]:
    """Returns common causes, keyed by the error text from pgBackRest or the storage."""
    backups = config.section("backups")
    if backups.flag("s3"):
        endpoint = backups.text("endpoint")
        own = {
            "InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied|403 .Forbidden": (
                "The storage refuses the access key. Check secrets/s3-key, secrets/s3-secret and the key's "
                "permissions, then run prepare.sh and site.yml."
            ),
            "NoSuchBucket": (
                f"The bucket {backups.text('bucket')} doesn't exist. Create it, or correct its name in the advisor."
            ),
            "AuthorizationHeaderMalformed|PermanentRedirect": (
                "The bucket is in another region. Correct the region and endpoint in the advisor."
            ),
            "unable to verify certificate": (
                "The storage's certificate isn't trusted. Save its CA certificate as secrets/s3-ca.crt, "
                "then run prepare.sh and site.yml."
            ),
            "wrong version number|packet length too long": (
                f"{endpoint} answers without TLS, but these files need HTTPS. Turn on TLS on the storage, "
                "or enter its HTTPS port in the advisor."
            ),
            "unable to connect to '(?!dbname)|unable to get address|timeout connecting|no answer within": (
                f"{endpoint} can't be reached. Check the endpoint, DNS and your firewall."
            ),
        }
    else:
        own = {
            "for greeting key 'version'": (
                "The hosts run different pgBackRest versions. Install the same version on all of them, "
                "as described in TROUBLESHOOTING.md."
            ),
            "(unable to connect|timeout connecting) to '[0-9]|no answer within": (
                f"pgBackRest can't be reached on port {backups.number('port')}. "
                "Check the backup host, pgbackrest.service and your firewall."
            ),
        }
    return own | {
        "No space left|QuotaExceeded|StorageFull": (
            "The repository or a disk is full. Add space, or see 'The repository is full' in TROUBLESHOOTING.md. "
            "Existing backups are intact."
        ),
        "do not match the database|do not match stanza": FOREIGN,
        "is not later than latest backup label": f"An earlier backup is dated later than this one. {WRONG_CLOCK}",
        "CryptoError|FormatError": (
            "The repository can't be decrypted. Use the secrets/backup-passphrase that the repository was created with."
        ),
    }


def explained(said: str) -> str:
    found = [cause for words, cause in causes().items() if re.search(words, said)]
    return "\n".join([*found[:1], said.strip()[:2000]])


def stanza() -> str:
    if config.has("repositories"):
        return os.environ.get("PG_HA_STANZA") or config.section("repositories").text("stanza")
    return config.section("cluster").text("name")


def choose(*, other_site: bool) -> None:
    """Points this program and its children at the backups of one of the two sites."""
    for name, value in config.section("other_repository").values.items():
        if other_site:
            os.environ[name] = str(value)
        else:
            os.environ.pop(name, None)


def pgbackrest(*words: str, seconds: float | None = 120) -> str:
    """Runs pgBackRest. Retries for two minutes while another command, such as the WAL archiver, holds the lock."""
    end = time.monotonic() + 120
    while True:
        try:
            # By default, newer versions mix their warnings into the output.
            return run("pgbackrest", f"--stanza={stanza()}", "--log-level-stderr=warn", *words, seconds=seconds)
        except CommandFailure as failure:
            if failure.status != LOCKED or time.monotonic() > end:
                raise CommandFailure(explained(str(failure)), failure.status) from None
        time.sleep(0.5)


def patiently(action: Callable[[], T]) -> T:
    """Repeats an action while the repository is unreachable. Another error, such as a wrong passphrase, ends it."""
    waited, repeated = 0.0, False
    while True:
        began = time.monotonic()
        try:
            return action()
        except Failure as failure:
            backups = config.section("backups")
            if not re.search(backups.text("passing_faults"), str(failure)):
                # A connection can break with many messages, so any other error gets one more try, without a pause.
                if repeated:
                    raise
                repeated = True
                continue
            # A longer attempt was mostly work.
            waited, repeated = waited + 5 + min(60, time.monotonic() - began), False
            if waited > backups.number("patience"):
                raise
        report("The connection failed, so pgBackRest tries again.")
        time.sleep(5)


def position(lsn: str) -> int:
    high, low = lsn.split("/")
    return int(high, 16) << 32 | int(low, 16)


def last_timeline(backup: Backup) -> int:
    return int(backup["archive"]["stop"][:8], 16)


def is_in_the_future(backup: Backup) -> bool:
    """A backup has the time of PostgreSQL's clock (pgbackrest, backup.c, backupTime)."""
    return bool(backup["timestamp"]["stop"] > time.time() + CLOCK_SKEW)


def flagged_files(backup: Backup) -> list[str]:
    # pgBackRest only lists the files if it is asked for one backup.
    listed = re.findall("error list: (.*)", pgbackrest("info", f"--set={backup['label']}"))
    return "".join(listed).split(", ") if listed else ["some files"]


def damage_in(backup: Backup) -> str:
    """Returns a message that names the files with invalid page checksums, or nothing if the backup has none."""
    if not backup.get("error"):
        return ""
    # A file that ends with half a page is flagged too, but without page numbers (pgbackrest, "page misalignment").
    manifest = pgbackrest("repo-get", f"backup/{stanza()}/{backup['label']}/backup.manifest")
    uneven = re.findall(r'(?m)^pg_data/(.*?)=[{](?!.*"checksum-page-error").*"checksum-page":false', manifest)
    files = ", ".join(file for file in flagged_files(backup) if file not in uneven)
    if not files:
        return ""
    return f"Backup {backup['label']} has damaged pages in {files}. See 'Damaged pages' in TROUBLESHOOTING.md."


def flagged_since() -> float:
    """Returns when the backups began to fail their page check, or 0 if the newest one passed or is out of reach."""
    with contextlib.suppress(Failure):
        (info,) = json.loads(pgbackrest("info", "--output=json", seconds=10), strict=False)
        flagged = itertools.takewhile(lambda backup: backup.get("error"), reversed(info["backup"]))
        return min((backup["timestamp"]["stop"] for backup in flagged if not is_in_the_future(backup)), default=0.0)
    return 0


class Repository:
    """A snapshot of the available backups and archived WAL."""

    def __init__(self) -> None:
        # Parse leniently, because the error message contains random bytes if the passphrase is wrong.
        (info,) = json.loads(pgbackrest("info", "--output=json"), strict=False)
        # The command succeeds even if it couldn't read the repository.
        if info["status"]["code"] == UNREADABLE:
            raise Failure(explained(info["repo"][0]["status"]["message"]))
        current = info["db"][-1] if info["db"] else {}
        # Backups from before a major upgrade or its rollback have their own WAL archive. They can't restore the
        # current data.
        self.backups: list[Backup] = [each for each in info["backup"] if each["database"]["id"] == current["id"]]
        # The system identifier of the cluster that owns the repository, or None before stanza-create.
        self.system = str(current["system-id"]) if current else None
        self.version = str(current.get("version", ""))
        self.archive = f"archive/{stanza()}/{current['version']}-{current['id']}" if current else ""
        self.entries = self.files("") if self.backups else {}

    def last_backup(self) -> int:
        return int(max((each["timestamp"]["stop"] for each in self.backups if not is_in_the_future(each)), default=0))

    def damage(self) -> str:
        """Says why the newest backup isn't known to be clean. Half a page hides the result for its whole file."""
        if not self.backups or not (newest := self.backups[-1]).get("error"):
            return ""
        return damage_in(newest) or (
            f"Backup {newest['label']} couldn't check {', '.join(flagged_files(newest))}. "
            "See 'A file ends with half a page' in TROUBLESHOOTING.md."
        )

    def files(self, folder: str) -> dict[str, dict[str, Any]]:
        return dict(json.loads(pgbackrest("repo-ls", "--output=json", self.archive + folder)))

    def history(self, timeline: int) -> list[tuple[int, int, str]]:
        """Returns the parent, position and reason for each fork in the timeline history."""
        if f"{timeline:08X}.history" not in self.entries:
            return []
        text = pgbackrest("repo-get", f"{self.archive}/{timeline:08X}.history")
        return [(int(parent), position(lsn), why) for parent, lsn, why in re.findall(r"(?m)^(\d+)\t(\S+)\t(.*)", text)]

    def timelines(self) -> list[int]:
        # Check the WAL directories too, because pgBackRest might have dropped the history file.
        return sorted({int(name[:8], 16) for name in self.entries if re.match("[0-9A-F]{8}", name)})

    def newest_wal(self) -> str:
        """Returns the name of the newest timeline's last WAL file, or only its number if it has none."""
        newest = f"{self.timeline():08X}"
        folders = [name for name in self.entries if re.fullmatch(newest + "[0-9A-F]{8}", name)]
        return max((name[:24] for name in self.files("/" + max(folders))), default=newest) if folders else newest

    def timeline(self, moment: float | None = None) -> int:
        """Returns the newest timeline, or the last one before a restore that rolled back past the given time."""
        newest = 1
        for timeline in self.timelines():
            if moment and self.cuts_off(timeline, moment):
                break
            newest = timeline
        return newest

    def cuts_off(self, timeline: int, moment: float) -> bool:
        """Returns whether a timeline began after the given time and might not cover it."""
        # Use the timestamps recorded in the backups, because file timestamps change when the repository is copied.
        if any(last_timeline(each) >= timeline and each["timestamp"]["stop"] < moment for each in self.backups):
            return False
        history = self.entries.get(f"{timeline:08X}.history")
        if history:
            return history["time"] > moment and self.history(timeline)[-1][2].startswith(("before", "after"))
        first = min(name for name in self.entries if name.startswith(f"{timeline:08X}"))
        times: list[int] = [entry["time"] for entry in self.files("/" + first).values() if "time" in entry]
        return min(times, default=0) > moment


class Chain:
    """The newest backup that can be recovered to a given timeline, or the one with a label, plus the subsequent WAL."""

    def __init__(self, repository: Repository, timeline: int, moment: float | None = None, label: str = "") -> None:
        self.repository, self.timeline = repository, timeline
        # The position where each timeline ends.
        self.ends = {parent: end for parent, end, _ in repository.history(timeline)} | {timeline: 1 << 64}
        usable = [
            backup
            for backup in repository.backups
            if position(backup["lsn"]["stop"]) <= self.ends.get(last_timeline(backup), 0)
            and (not moment or backup["timestamp"]["stop"] < moment)
        ]
        if not usable and repository.backups and not moment:
            raise Failure(
                "No backup can be recovered to the newest timeline. "
                "Until the next backup, you can only restore to an earlier time."
            )
        if not usable:
            oldest = [f" The oldest backup is from {utc(each['timestamp']['stop'])}." for each in repository.backups]
            which = " from before that time" if moment else ""
            raise Failure(f"There is no backup{which} to restore." + "".join(oldest[:1]))
        wanted = [backup for backup in usable if label in ("", backup["label"])]
        if not wanted:
            raise Failure(f"No backup named {label} leads to that target. pg-ha-backup list shows the backups.")
        self.backup = wanted[-1]
        self.last_clean = next((backup["label"] for backup in reversed(usable) if not backup.get("error")), "")
        # The files in which the repository has another server's WAL, as far as archived() has read.
        self.clashes: dict[int, int] = {}

    def archived(self, first: int) -> dict[int, int]:
        """Returns the upload time of each WAL file that leads to the timeline, from the first number's folder on."""
        archived: dict[int, int] = {}
        for folder in self.repository.entries:
            if not re.fullmatch("[0-9A-F]{16}", folder):
                continue
            if int(folder[:8], 16) not in self.ends or int(folder[8:], 16) < first >> 8:
                continue
            timeline = int(folder[:8], 16)
            begin = max((end for parent, end in self.ends.items() if parent < timeline), default=0)
            for name, entry in self.repository.files("/" + folder).items():
                if re.match("[0-9A-F]{24}(-|[.]clash)", name) and not name.endswith(".tmp"):
                    number = int(name[8:16] + name[22:24], 16)
                    # The WAL file that contains a timeline switch is read from the newer timeline.
                    if begin // SEGMENT <= number < self.ends[timeline] // SEGMENT:
                        (self.clashes if name.endswith(".clash") else archived)[number] = entry["time"]
        return {number: uploaded for number, uploaded in archived.items() if number not in self.clashes}

    def wal(self) -> tuple[int, int, bool]:
        """Returns the number and time of the last WAL file that recovery reaches, and whether a gap stops it there."""
        first = position(self.backup["lsn"]["start"]) // SEGMENT
        archived = self.archived(first)
        last = first - 1
        while last + 1 in archived:
            last += 1
        return last, archived.get(last, 0), max(archived | self.clashes, default=0) > last
