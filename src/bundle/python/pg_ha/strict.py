"""Fits the failover limits of strict mode to the cluster's state. Run as root.

pg-ha-strict watch    run by pg-ha-strict.service

Patroni fails over after a crash even if only one replica is left (patroni, ha.py, is_failover_possible). In strict
mode, that replica's commits then wait until the old leader is rewound. A restart in place is faster.
"""

import contextlib
import json
import os
import select
import signal
import time
from collections.abc import Sequence
from pathlib import Path

from pg_ha import commits, config, patroni
from pg_ha.patroni import Json, ask
from pg_ha.session import Session
from pg_ha.system import Failure, dispatch, write

# The values of FailoverLimits, and the lag limit that is only safe in strict mode.
RESTART, LAG, UNLIMITED = 60, 10 * 1024 * 1024, 1024**4
LIMIT = "maximum_lag_on_failover"
INTERVAL = 5
# ALTER SYSTEM, ALTER DATABASE and ALTER ROLE override the settings in etcd, so only the server knows if commits wait.
POSITIONS = f"""
WITH weak AS ({commits.WEAK_DEFAULTS})
SELECT jsonb_build_object(
  'waits', current_setting('synchronous_commit') NOT IN ('off', 'local')
    AND current_setting('synchronous_standby_names') <> '' AND NOT EXISTS (TABLE weak),
  'sessions', ARRAY(SELECT {commits.SESSION} FROM pg_stat_activity),
  'weak_sessions', ARRAY(
    SELECT {commits.SESSION} FROM pg_stat_activity JOIN weak ON setdatabase IN (0, datid) AND setrole IN (0, usesysid)
    WHERE backend_type = 'client backend'),
  'written', pg_current_wal_lsn() - '0/0',
  'flushed', coalesce(jsonb_object_agg(application_name, flush_lsn - '0/0'), '{{}}')
) FROM pg_stat_replication"""
SESSION = Session("pg-ha-strict")
PROCESSES = Path("/proc")


def is_on(settings: Json) -> bool:
    keys = ("synchronous_mode", "synchronous_mode_strict")
    return all(str(settings.get(key)).lower() in ("true", "on", "yes", "1", "quorum") for key in keys)


def owns_timeout(files: Json, present: Json) -> bool:
    """Any other value is the administrator's."""
    key = "primary_start_timeout"
    return is_on(files) and files.get(key) == 0 and present.get(key) in (0, RESTART)


def commits_wait(present: Json) -> bool:
    commit = str(present.get("postgresql", {}).get("parameters", {}).get("synchronous_commit")).lower()
    return is_on(present) and commit not in ("off", "false", "no", "0", "local")


def confirmers(leader: Json) -> set[str]:
    """Returns the members that can confirm commits. Patroni 5 doesn't let the reporting replica do that."""
    known = config.section("patroni")
    if int(leader["patroni"]["version"].split(".")[0]) < 5:
        return set(known.texts("members"))
    return set(known.texts("members")) - {known.text("reporting_replica")}


def positions() -> Json:
    found: Json = json.loads(SESSION.line(POSITIONS, INTERVAL))
    return found


def sessions_wait(server: Json) -> bool:
    """A session that might have started with synchronous_commit off counts until it ends."""
    known = commits.weak_sessions()
    weak = known.intersection(server["sessions"]).union(server["weak_sessions"])
    if weak != known:
        write(commits.WEAK_SESSIONS, "\n".join(weak))
    return bool(server["waits"]) and not weak


def adjust(backlog: int | None = None) -> int | None:
    """The lag limit returns once every replica has the backlog: the WAL from before commits began to wait again.

    Returns the backlog's end for the next round, while a replica still lacks some of it.
    """
    # The next round tries again.
    with contextlib.suppress(Failure):
        member = ask("/primary")
        if member.get("pause") or member["state"] != "running":
            return None
        files, present = patroni.settings()["bootstrap"]["dcs"], ask("/config")
        members = set(config.section("patroni").texts("members"))
        streaming = {one["application_name"] for one in member.get("replication", []) if one["state"] == "streaming"}
        replicas, waits, limit = len(streaming & confirmers(member)), commits_wait(present), int(present.get(LIMIT, 0))
        # Any other limit is the administrator's.
        lowered = limit == LAG and files[LIMIT] >= UNLIMITED
        server = positions() if waits else {}
        waits = waits and sessions_wait(server)
        wanted: Json = {}
        end = None
        if not waits and limit >= UNLIMITED:
            wanted[LIMIT] = LAG
        elif waits and lowered:
            end = server["written"] if backlog is None else backlog
            current = {name for name, flushed in server["flushed"].items() if (flushed or 0) >= end}
            if members - current <= {patroni.settings()["name"]}:
                wanted[LIMIT], end = files[LIMIT], None
        if owns_timeout(files, present):
            wanted["primary_start_timeout"] = 0 if waits and replicas > 1 else RESTART
        if found := {key: value for key, value in wanted.items() if present[key] != value}:
            ask("/config", found)
            print(f"Changed {found}. Streaming replicas: {replicas}.", flush=True)
        return end
    return None


def orphans(data: Path) -> list[int]:
    """Returns the server processes in this data folder whose postmaster has died."""
    found = []
    for process in PROCESSES.glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "cmdline").read_bytes().startswith(b"postgres: ") and (process / "cwd").samefile(data):
                parent = (process / "stat").read_text().rpartition(")")[2].split()[1]
                if (PROCESSES / parent / "comm").read_text() != (process / "comm").read_text():
                    found.append(int(process.name))
    return found


def await_crash(data: Path) -> None:
    """A busy session outlives a killed postmaster, and its shared memory makes the restart fail.

    This sends the signal that the postmaster sends after any other crash (PostgreSQL, postmaster.c, HandleChildCrash).
    """
    try:
        postmaster = os.pidfd_open(int((data / "postmaster.pid").read_text().split()[0]))
    except (OSError, ValueError, IndexError):
        ended = True
    else:
        ended = bool(select.select([postmaster], [], [], INTERVAL)[0])
        os.close(postmaster)
    if ended:
        for session in orphans(data):
            with contextlib.suppress(ProcessLookupError):
                os.kill(session, signal.SIGQUIT)
        time.sleep(INTERVAL)


def watch() -> None:
    backlog = None
    while True:
        # Playbooks change the settings, passwords and certificates.
        for cached in (config.load, patroni.settings, patroni.environment, patroni.opener):
            cached.cache_clear()
        data = config.section("postgresql").path("data_dir")
        if (data / "standby.signal").exists():
            backlog = None
            SESSION.close()
        else:
            backlog = adjust(backlog)
        await_crash(data)


def main(words: Sequence[str]) -> None:
    dispatch(__doc__, {"watch": watch}, words)
