"""Finds and reports a member's damaged pages. damage.sql describes the state files."""

import contextlib
import os
import re
from pathlib import Path

from pg_ha import config
from pg_ha.system import CommandFailure, Failure, become_postgres, sql, write

DAMAGE = Path("/etc/patroni/damage.sql")
GUIDE = "See 'Damaged pages' in TROUBLESHOOTING.md"
# The server verifies each page of a base backup, and this target discards it. Nothing needs its WAL.
READ_ALL = "BASE_BACKUP (TARGET 'blackhole', CHECKPOINT 'fast', WAIT false{})"
# In kB/s. A scheduled check leaves the rest of the disk's bandwidth to queries.
SCHEDULED = ", MAX_RATE 102400"
# pg_hba.conf lets postgres into databases, but not into physical replication.
REPLICATION = "dbname=postgres replication=database options='-c lc_messages=C -c client_min_messages=warning'"
FINISHED = r"(WARNING: .*|ERROR: +checksum verification failure during base backup)?"


def state(name: str) -> Path:
    return config.section("postgresql").path("data_dir") / "pg_stat_tmp" / f"pg_ha_{name}"


def own_damage() -> str:
    """Returns a sentence about this member's damage, or nothing if it has none or PostgreSQL is down."""
    with contextlib.suppress(Failure):
        if found := sql(DAMAGE.read_text(encoding="utf-8"), "-d", "postgres"):
            if "checksum failures in" in found:
                # A full disk must not hide the damage.
                with contextlib.suppress(OSError):
                    state("failed").touch()
            return f"{config.section('host').text('name')} has {found}. {GUIDE}."
    return ""


def scan(options: str = "") -> None:
    """Reads every page, and records the damaged files. If it can't finish, the earlier record stays."""
    said = ""
    try:
        sql("", "-d", REPLICATION, "-o", os.devnull, "-c", READ_ALL.format(options))
    except CommandFailure as failure:
        # psql exits with 1 even after a complete base backup, because it expects no rows after the data.
        said = str(failure).removesuffix("psql failed")
        if failure.status != 1 or not all(re.fullmatch(FINISHED, line) for line in said.splitlines()):
            raise Failure(f"The pages weren't checked: {failure}") from None
    files = set(re.findall(r'checksum verification failed in file "(?:[.]/)?([^"]+)"', said))
    write(state("damaged"), "".join(f"{file}\n" for file in sorted(files)))


def scan_unless_since(moment: float, options: str = "") -> None:
    """A new copy of the data has no record, so each clone, restore and rewind is checked too."""
    if state("damaged").exists() and state("damaged").stat().st_mtime >= moment:
        return
    try:
        has_checksums = sql("SHOW data_checksums") == "on"
    except Failure:
        # A stopped member is reported elsewhere.
        return
    if has_checksums:
        scan(options)


def print_damage() -> None:
    become_postgres()
    print(own_damage())


def check() -> None:
    become_postgres()
    scan()
    if damage := own_damage():
        raise Failure(damage)
    print(f"No damaged page was found on {config.section('host').text('name')}.")


def check_repair() -> None:
    become_postgres()
    state("repaired").touch()
    check()
