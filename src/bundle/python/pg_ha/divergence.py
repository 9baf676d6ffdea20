"""Has Patroni rewind this replica if it has applied WAL that the leader never had. Run as root.

pg-ha-divergence repair    restarts Patroni here if so, once for each leader. Run by pg-ha-divergence.timer

Patroni compares a replica's position with the leader's history when it starts and when the leader changes, but not
while PostgreSQL is starting (patroni, ha.py, follow). It misses two cases, and the member never streams again:
- A replica passes the fork after the comparison. It replays the old leader's last WAL from the archive, or WAL that a
  query had held up.
- A former leader starts while there is no leader to rewind from, fetches the next timeline's WAL from the archive,
  and never finishes starting.
"""

import json
import re
import time
from collections.abc import Sequence
from pathlib import Path

from pg_ha import config, patroni
from pg_ha.patroni import Json, ask
from pg_ha.system import Failure, dispatch, run, write

# Holds the leader's timeline at the last restart. Another restart wouldn't help.
TRIED = Path("/run/pg-ha-divergence")
# Patroni gets this many seconds to start a rewind by itself.
PATIENCE = 20


def last_checkpoint() -> tuple[int, int]:
    """Returns the timeline of the last checkpoint in the control file, and the first position inside its record."""
    postgresql = config.section("postgresql")
    said = run(postgresql.path("bin_dir") / "pg_controldata", postgresql.path("data_dir"), seconds=10)
    control = dict(re.findall(r"(?m)^([^:\n]+): +(.*)$", said))
    high, low = (int(half, 16) for half in control["Latest checkpoint location"].split("/"))
    return int(control["Latest checkpoint's TimeLineID"]), (high << 32) + low + 1


def position(member: Json) -> tuple[int | None, int]:
    """Returns a timeline, and how much of it the member's data contains at least."""
    if member.get("state") == "starting":
        return last_checkpoint()
    return member.get("timeline"), member.get("xlog", {}).get("replayed_location") or 0


def diverged_from() -> int | None:
    """Returns the leader's timeline if this replica is past the point where the leader left the replica's timeline."""
    try:
        member = ask("/patroni")
        if member.get("role") != "replica" or member.get("state") not in ("running", "starting") or member.get("pause"):
            return None
        timeline, reached = position(member)
        status, text = patroni.send("GET", "/history", None, None, 10)
        # Each row starts with a timeline and the position at which it ended. An abandoned timeline has no row.
        ends = {row[0]: row[1] for row in (json.loads(text) if status == 200 else [])}
        if timeline is None or not ends or reached <= ends.get(timeline, 0):
            return None
        # A rewind needs a running leader.
        leaders = [one for one in ask("/cluster")["members"] if one["role"] == "leader" and one["state"] == "running"]
    except Failure:
        return None
    newest: int = max((one.get("timeline") or 0 for one in leaders), default=0)
    # After a major upgrade or a restore, the history can briefly be that of the previous data.
    return newest if newest > timeline else None


def repair() -> None:
    timeline = diverged_from()
    if timeline is None or (TRIED.exists() and TRIED.read_text(encoding="utf-8") == str(timeline)):
        return
    time.sleep(PATIENCE)
    if diverged_from() == timeline:
        print(f"This member can't follow the leader's timeline {timeline}. Restarting Patroni, which rewinds it.")
        write(TRIED, str(timeline))
        run("systemctl", "try-restart", "patroni.service")


def main(words: Sequence[str]) -> None:
    dispatch(__doc__, {"repair": repair}, words)
