"""Prepares a replica's copy beside the leader's during a restore, because strict mode can't commit without one.

The copy stops before the leader's new timeline forks, and is never promoted. If anything fails, Patroni builds the
replica in the usual way.
"""

import contextlib
import time

from pg_ha import member
from pg_ha.copies import AUTO, NOTE, REPLACEMENT, control, data, plan_for_cluster
from pg_ha.repository import SEGMENT, Chain, Repository, patiently, position
from pg_ha.space import size_of
from pg_ha.system import Failure

# How often to look for the start of the new leader's timeline, a second apart.
PATIENCE = 60


def this_restore() -> dict[str, str]:
    return {"for": str(member.record().get("began"))}


def is_prepared() -> bool:
    return this_restore().items() <= REPLACEMENT.note().items()


def prepare(target: str, processes: int, label: str = "") -> None:
    chosen = patiently(lambda: plan_for_cluster(target, REPLACEMENT.folder, label=label))
    if is_prepared() and REPLACEMENT.note().get("backup") == chosen.chain.backup["label"]:
        return
    REPLACEMENT.fetch(chosen.chain.backup, processes)
    stop: dict[str, object] = {"recovery_target_action": "shutdown"}
    if not chosen.moment:
        # The end of the archive would promote the copy, so stop where its last file begins.
        last = max(chosen.last_wal * SEGMENT, position(chosen.chain.backup["lsn"]["stop"]))
        stop["recovery_target_lsn"] = f"{last >> 32:X}/{last & 0xFFFFFFFF:X}"
    REPLACEMENT.set_note()
    # pg_ctl can report an early shutdown as a failed start.
    with contextlib.suppress(Failure):
        REPLACEMENT.start(chosen.recovery() | stop)
    while REPLACEMENT.runs():
        REPLACEMENT.protect_member()
        time.sleep(1)
    if control(REPLACEMENT.folder, "Database cluster state") != "shut down in recovery":
        REPLACEMENT.discard()
        raise Failure(f"The replica's copy didn't reach the target. See {REPLACEMENT.log}.")
    REPLACEMENT.set_note(**this_restore(), backup=chosen.chain.backup["label"])


def archived(timeline: int, lsn: int) -> Chain:
    """Without the new timeline's first file, PostgreSQL would take the old timeline's, and pass the fork."""
    for _ in range(PATIENCE):
        repository = patiently(Repository)
        with contextlib.suppress(Failure):
            chain = Chain(repository, timeline)
            if chain.wal()[0] >= lsn // SEGMENT - 1:
                return chain
        time.sleep(1)
    raise Failure("The leader hasn't archived its new timeline.")


def adopt(timeline: int, lsn: int) -> None:
    """Makes the copy this member's data, given the leader's position. After a failure, Patroni clones the leader."""
    folder = REPLACEMENT.folder
    try:
        # PostgreSQL replays everything since the copy's last checkpoint again.
        again = lsn - position(control(folder, "Latest checkpoint's REDO location"))
        if again > size_of(folder / "base"):
            raise Failure("A clone of the leader is smaller than the WAL that is left to replay.")
        fork = archived(timeline, lsn).ends.get(int(control(folder, "Min recovery ending loc's timeline")), 0)
        if position(control(folder, "Minimum recovery ending location")) > fork:
            raise Failure("The prepared copy isn't part of the leader's history.")
        for name in (NOTE, "recovery.signal", member.SHARED):
            (folder / name).unlink(missing_ok=True)
        (folder / f"{AUTO}.kept").rename(folder / AUTO)
        folder.rename(data())
        print("This replica starts from the copy that restore.yml prepared.")
    finally:
        REPLACEMENT.discard()
