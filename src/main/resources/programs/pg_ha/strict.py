"""Fits the failover limits of strict mode to the cluster's state. Run as root.

pg-ha-strict watch    run by pg-ha-strict.service

Patroni fails over after a crash even if only one replica is left (patroni, ha.py, is_failover_possible). In strict
mode, that replica's commits then wait until the old leader is rewound. A restart in place is faster.
"""

import contextlib
import os
import select
import signal
import time
from collections.abc import Sequence
from pathlib import Path

from pg_ha import config, patroni
from pg_ha.patroni import Json, ask
from pg_ha.system import Failure, dispatch

# The values of FailoverLimits, and the lag limit that is only safe in strict mode.
RESTART, LAG, UNLIMITED = 60, 10 * 1024 * 1024, 1024**4
INTERVAL = 5
PROCESSES = Path("/proc")


def is_on(settings: Json) -> bool:
    keys = ("synchronous_mode", "synchronous_mode_strict")
    return all(str(settings.get(key)).lower() in ("true", "on", "yes", "1", "quorum") for key in keys)


def owns_timeout(files: Json, present: Json) -> bool:
    """Any other value is the administrator's."""
    key = "primary_start_timeout"
    return is_on(files) and files.get(key) == 0 and present.get(key) in (0, RESTART)


def changes(files: Json, present: Json, replicas: int) -> Json:
    commit = str(present.get("postgresql", {}).get("parameters", {}).get("synchronous_commit")).lower()
    waits = is_on(present) and commit not in ("off", "false", "no", "0", "local")
    wanted: Json = {}
    if owns_timeout(files, present):
        wanted["primary_start_timeout"] = 0 if waits and replicas > 1 else RESTART
    # Only site.yml raises this limit again.
    if not waits and int(present.get("maximum_lag_on_failover", 0)) >= UNLIMITED:
        wanted["maximum_lag_on_failover"] = LAG
    return {key: value for key, value in wanted.items() if present[key] != value}


def adjust() -> None:
    # The next round tries again.
    with contextlib.suppress(Failure):
        member = ask("/primary")
        if member.get("pause") or member["state"] != "running":
            return
        streaming = {one["application_name"] for one in member.get("replication", []) if one["state"] == "streaming"}
        replicas = len(streaming.intersection(config.section("patroni").texts("members")))
        if found := changes(patroni.settings()["bootstrap"]["dcs"], ask("/config"), replicas):
            ask("/config", found)
            print(f"Changed {found}. Streaming replicas: {replicas}.", flush=True)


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
    while True:
        # Playbooks change the settings, passwords and certificates.
        for cached in (config.load, patroni.settings, patroni.environment, patroni.opener):
            cached.cache_clear()
        data = config.section("postgresql").path("data_dir")
        if not (data / "standby.signal").exists():
            adjust()
        await_crash(data)


def main(words: Sequence[str]) -> None:
    dispatch(__doc__, {"watch": watch}, words)
