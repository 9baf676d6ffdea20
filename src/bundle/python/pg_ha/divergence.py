"""Has Patroni rewind this replica if it has applied WAL that the leader never had. Run as root.

pg-ha-divergence repair    restarts Patroni here if so, once for each leader. Run by pg-ha-divergence.timer

Patroni compares a replica's position with the leader's history when it starts and when the leader changes, but not
while PostgreSQL is starting (patroni, ha.py, follow). It misses two cases, and the member never streams again:
- A replica passes the fork after the comparison. It replays the old leader's last WAL from the archive, or WAL that a
  query had held up.
- A former leader starts while there is no leader to rewind from, fetches the next timeline's WAL from the archive,
  and never finishes starting.

Without a leader, such a replica can block the election: check_timeline keeps it from leading, and the others wait
because it has more WAL (patroni/patroni#3803, fixed in 4.0.12 and 4.1.6). Its Patroni then stops for three loops.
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
# Holds the members for which this one last stopped, which it doesn't repeat within REPEAT_AFTER seconds.
STEPPED_ASIDE = Path("/run/pg-ha-stepped-aside")
REPEAT_AFTER = 300
# Patroni gets this many seconds to start a rewind or to elect a leader by itself.
PATIENCE = 20
LOCK_HOLDERS = ("leader", "promoted", "standby_leader")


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


def abandoned_timeline(member: Json) -> int | None:
    """Returns this replica's timeline if the replica is past the point where the cluster left that timeline."""
    if member.get("role") != "replica" or member.get("state") not in ("running", "starting") or member.get("pause"):
        return None
    timeline, reached = position(member)
    status, text = patroni.send("GET", "/history", None, None, 10)
    # Each row starts with a timeline and the position at which it ended. An abandoned timeline has no row.
    ends = {row[0]: row[1] for row in (json.loads(text) if status == 200 else [])}
    return timeline if timeline is not None and ends and reached > ends.get(timeline, 0) else None


def diverged_from() -> int | None:
    """Returns the leader's timeline if this replica can't follow it."""
    try:
        if (timeline := abandoned_timeline(ask("/patroni"))) is None:
            return None
        # A rewind needs a running leader.
        leaders = [one for one in ask("/cluster")["members"] if one["role"] == "leader" and one["state"] == "running"]
    except Failure:
        return None
    newest: int = max((one.get("timeline") or 0 for one in leaders), default=0)
    # After a major upgrade or a restore, the history can briefly be that of the previous data.
    return newest if newest > timeline else None


def blocked_members() -> str:
    """Returns the names of the members on later timelines, if no member has the lock and this one has diverged."""
    try:
        member = ask("/patroni")
        if not member.get("cluster_unlocked") or member.get("state") != "running":
            return ""
        timeline, members, settings = abandoned_timeline(member), ask("/cluster")["members"], ask("/config")
    except Failure:
        return ""
    if timeline is None or any(one["role"] in LOCK_HOLDERS for one in members):
        return ""
    # A standby cluster ignores check_timeline.
    if not settings.get("check_timeline") or settings.get("standby_cluster"):
        return ""
    return " and ".join(sorted(one["name"] for one in members if (one.get("timeline") or 0) > timeline))


def step_aside(blocked: str) -> None:
    """The others can still lack a vote, so this is repeated once another member is back, or after a while."""
    recent = STEPPED_ASIDE.exists() and time.time() - STEPPED_ASIDE.stat().st_mtime < REPEAT_AFTER
    if recent and STEPPED_ASIDE.read_text(encoding="utf-8") == blocked:
        return
    time.sleep(PATIENCE)
    if not (blocked := blocked_members()):
        return
    seconds = 3 * int(ask("/config").get("loop_wait", 10))
    print(f"This member is on an earlier timeline than {blocked}, and there is no leader. Stopping it for {seconds} s.")
    write(STEPPED_ASIDE, blocked)
    # A unit of its own starts Patroni again, whatever becomes of this process. A restore disables Patroni meanwhile.
    again = "ExecStopPost=/bin/sh -c '! systemctl -q is-enabled patroni || systemctl --no-block start patroni'"
    run("systemd-run", "--quiet", "--collect", "-p", again, "sh", "-c", f"systemctl stop patroni; sleep {seconds}")


def repair() -> None:
    if blocked := blocked_members():
        step_aside(blocked)
        return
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
