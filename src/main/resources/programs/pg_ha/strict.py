"""Fits the failover limits of strict mode to the cluster's state. Run as root on the leader.

pg-ha-strict adjust    run by pg-ha-strict.timer

Patroni fails over after a crash even if only one replica is left (patroni, ha.py, is_failover_possible). In strict
mode, that replica's commits then wait until the old leader is rewound. A restart in place is faster.
"""

import contextlib
from collections.abc import Sequence

from pg_ha import config, patroni
from pg_ha.patroni import Json, ask
from pg_ha.system import Failure, dispatch

# The values of FailoverLimits, and the lag limit that is only safe in strict mode.
RESTART, LAG, UNLIMITED = 60, 10 * 1024 * 1024, 1024**4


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
    # The timer tries again.
    with contextlib.suppress(Failure):
        member = ask("/primary")
        if member.get("pause") or member["state"] != "running":
            return
        streaming = {one["application_name"] for one in member.get("replication", []) if one["state"] == "streaming"}
        replicas = len(streaming.intersection(config.section("patroni").texts("members")))
        if found := changes(patroni.settings()["bootstrap"]["dcs"], ask("/config"), replicas):
            ask("/config", found)
            print(f"Changed {found}. Streaming replicas: {replicas}.")


def main(words: Sequence[str]) -> None:
    dispatch(__doc__, {"adjust": adjust}, words)
