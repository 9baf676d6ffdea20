"""Shows the state of the cluster and applies the shared settings from this host's config file. Run as root.

pg-ha-cluster healthy      succeeds if there is one leader and all replicas are replicating, or prints the problem
pg-ha-cluster settled N    waits up to N seconds for a healthy cluster, counted from the last progress
pg-ha-cluster catch-up     follows this member's clone, rewind or replay, and exits with 75 while that advances
pg-ha-cluster leader       prints the leader
pg-ha-cluster candidate    prints the best member for a switchover
pg-ha-cluster check-pages  reads all of this member's pages, and fails if it has damage
pg-ha-cluster repaired     likewise, but first forgets the checksum failures that PostgreSQL has counted
pg-ha-cluster rebuild      deletes this replica's data, so that Patroni builds it again. Refuses the leader
pg-ha-cluster damage       prints this member's known damage
pg-ha-cluster damaged      prints the members with known damage
pg-ha-cluster differences  lists settings in etcd that differ from bootstrap.dcs in /etc/patroni/config.yml
pg-ha-cluster apply        writes the file's settings to etcd, removes slots that left the file, and keeps the rest
pg-ha-cluster waits        prints "leader" or "replica" if PostgreSQL on this host needs a restart
pg-ha-cluster weak-commits prints the SQL that helps if a database, role or session commits without waiting
pg-ha-cluster renew-slot S drops the invalidated slot S on this host, so that Patroni creates it again
"""

import contextlib
import copy
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from pg_ha import activity, commits, config, logins, pages, patroni, sites, strict
from pg_ha.patroni import Json, ask
from pg_ha.system import RUNNING, Failure, become_postgres, dispatch, run, sql

# These settings can't be lower on a replica than on the leader.
NOT_LESS_THAN_THE_LEADER = (
    "max_connections",
    "max_worker_processes",
    "max_wal_senders",
    "max_prepared_transactions",
    "max_locks_per_transaction",
)
# This file is created before a setting is lowered and removed after the leader has restarted.
LEADER_FIRST = Path("/var/lib/pg-ha/pending/leader-first")
# Only files with strict mode install this. With other files, site.yml removes it after it has applied the settings.
STRICT_MODE = Path("/etc/patroni/strict_mode.conf")
# Don't switch over to a member that lags by more than this many bytes. A planned switchover must not lose any data.
MOST_LAG = 16 * 1024 * 1024
# Seconds between two lines of progress, and without progress until catch-up stops waiting.
REPORT_EVERY, LONGEST_STALL = 30, 180

# A setting's name, its value in etcd and its value in the file.
Difference = tuple[str, Any, Any]


def members() -> tuple[Json, list[Json]]:
    """Returns the leader and the other members. Fails if the cluster isn't healthy."""
    cluster = ask("/cluster")
    if cluster.get("pause"):
        if config.has("sites"):
            raise Failure(
                "the cluster is in maintenance mode, which also keeps a site closed during a switch and after a "
                "takeover. Only run hactl resume if promote.yml without options shows that this site leads"
            )
        raise Failure("the cluster is in maintenance mode: run hactl resume to turn it off")
    found = {member["name"]: member for member in cluster["members"]}
    expected = config.section("patroni").texts("members")
    if set(found) != set(expected):
        raise Failure(f"the members are {sorted(found)}, expected {sorted(expected)}")
    leaders = [member for member in found.values() if leads(member)]
    if len(leaders) != 1:
        raise Failure("the cluster has no leader")
    leader = leaders[0]
    # A member with data only fills an empty etcd one loop after it has taken the lock. Until then, Patroni 3.0 also
    # calls a standby leader "leader" (patroni, utils.py, cluster_as_json).
    ask("/config")
    others = [member for member in found.values() if member is not leader]
    followers = [member for member in others if not busy_with_a_report(member)]
    for member in followers:
        must_follow(member, leader)
    standbys = ask("/patroni", host=leader["host"]).get("replication", [])
    streaming = {standby["application_name"] for standby in standbys if standby["state"] == "streaming"}
    for member in followers:
        if member["name"] not in streaming:
            raise Failure(f"{member['name']} is not streaming from {leader['name']}")
    return leader, others


def leads(member: Json) -> bool:
    if member["role"] == "standby_leader":
        return member["state"] in ("running", "streaming", "in archive recovery")
    return bool(member["role"] == "leader" and member["state"] == "running")


def busy_with_a_report(member: Json) -> bool:
    """Returns whether this is the reporting replica and it has WAL left to replay.

    While a query holds up replay, PostgreSQL doesn't connect to a new or restarted leader. A replica that can't
    connect for any other reason soon has nothing left to replay.
    """
    if member["name"] != config.section("patroni").text("reporting_replica"):
        return False
    if member["state"] not in ("running", "in archive recovery"):
        return False
    wal = ask("/patroni", host=member["host"]).get("xlog", {})
    return bool((wal.get("received_location") or 0) > (wal.get("replayed_location") or 0))


def must_follow(member: Json, leader: Json) -> None:
    if (
        member["state"] in config.section("patroni").texts("replicating_states")
        and member.get("timeline") == leader["timeline"]
        and isinstance(member.get("lag"), int)
    ):
        return
    hint = "To see why, run journalctl -u patroni there"
    if member["state"] == "starting":
        hint = (
            "A rewound member can wait for the leader's next WAL record, so run CHECKPOINT on the leader. "
            "If that doesn't help, see journalctl -u patroni there, and TROUBLESHOOTING.md"
        )
    raise Failure(f"{member['name']} is not replicating from {leader['name']}: its state is {member['state']}. {hint}")


def in_quorum() -> tuple[Json, list[Json]]:
    """Like members, but with quorum commit it also fails until every replica confirms commits.

    Patroni adds a replica up to two loops after it streams. If a member stopped before then, commits would wait.
    """
    leader, others = members()
    if leader["role"] == "leader" and ask("/config").get("synchronous_mode") == "quorum":
        standbys = ask("/patroni", host=leader["host"]).get("replication", [])
        confirming = {standby["application_name"] for standby in standbys if standby["sync_state"] == "quorum"}
        for member in others:
            excused = any(member.get("tags", {}).get(tag) for tag in ("nosync", "nofailover"))
            if not excused and (member["role"] != "quorum_standby" or member["name"] not in confirming):
                raise Failure(f"{member['name']} isn't in the quorum yet")
    return leader, others


def at_work(copied: set[str]) -> bool:
    """Returns whether a member is being cloned or is replaying WAL afterwards. Records which members were cloned."""
    try:
        found = {member["name"]: member["state"] for member in ask("/cluster")["members"]}
    except Failure:
        return False
    copied |= {name for name, state in found.items() if state == "creating replica"}
    return any(found.get(name) in ("creating replica", "starting") for name in copied)


def catching_up() -> dict[str, int]:
    """Returns the replay positions of members that are far behind, and that the leader doesn't count as streaming."""
    try:
        found = ask("/cluster")["members"]
        streaming = {
            standby["application_name"]
            for leader in filter(leads, found)
            for standby in ask("/patroni", host=leader["host"]).get("replication", [])
            if standby["state"] == "streaming"
        }
        return {
            member["name"]: ask("/patroni", host=member["host"]).get("xlog", {}).get("replayed_location") or 0
            for member in found
            if member["name"] not in streaming and isinstance(member.get("lag"), int) and member["lag"] > 2 * MOST_LAG
        }
    except Failure:
        return {}


def is_up() -> bool:
    """Returns whether this host's member leads or streams."""
    name = config.section("host").text("name")
    with contextlib.suppress(Failure):
        for leader in filter(leads, ask("/cluster")["members"]):
            standbys = ask("/patroni", host=leader["host"]).get("replication", [])
            streams = any(one["application_name"] == name and one["state"] == "streaming" for one in standbys)
            return leader["name"] == name or (streams and ask("/patroni")["state"] == "running")
    return False


def catch_up() -> None:
    """The playbooks repeat this on each host, because only that host sees its rewind or early replay."""
    began, deadline = time.monotonic(), activity.Deadline(LONGEST_STALL)
    while not is_up() and not deadline.has_passed():
        if deadline.moved > began + REPORT_EVERY:
            print(deadline.seen)
            sys.exit(RUNNING)
        if not deadline.seen and time.monotonic() > began + REPORT_EVERY:
            return
        time.sleep(1)


def settled(seconds: str) -> None:
    if not seconds.isdecimal():
        raise Failure(f"{seconds} is not a number of seconds")
    copied: set[str] = set()

    def progress() -> object:
        if at_work(copied):
            return time.monotonic()
        return catching_up() or (not is_up() and activity.describe())

    deadline = activity.Deadline(int(seconds), progress)
    while True:
        try:
            in_quorum()
            return
        except Failure:
            if deadline.has_passed():
                raise
        time.sleep(2)


def is_damaged(address: str) -> bool:
    """Asks any member, as root. The role for pg_rewind can log in from the other members, and read the state files."""
    with contextlib.suppress(Failure, OSError):
        return bool(logins.log_in("rewind", address, pages.DAMAGE.read_text(encoding="utf-8")))
    return False


def without_damage(able: list[Json], leader: Json, wanted: str) -> list[Json]:
    """A damaged member only takes over from a damaged leader, and only if no clean one can."""
    damaged = [member["name"] for member in able if is_damaged(member["host"])]
    clean = [member for member in able if member["name"] not in damaged]
    if not clean and is_damaged(leader["host"]):
        return able
    if not clean or wanted in damaged:
        raise Failure(f"{' and '.join(damaged)} can't take over, because of damaged pages. {pages.GUIDE}")
    return clean


def print_damaged() -> None:
    known = config.section("patroni")
    for name, address in zip(known.texts("members"), known.texts("addresses"), strict=True):
        if is_damaged(address):
            print(name)


def candidate(wanted: str = "") -> str:
    """Returns the best member for a switchover, or the wanted one if it can take over."""
    leader, others = in_quorum()
    others = [member for member in others if not member.get("tags", {}).get("nofailover")]
    if not others:
        raise Failure("every replica has the nofailover tag")
    confirmed = [member for member in others if member["role"] in ("sync_standby", "quorum_standby")]
    # A standby cluster ignores synchronous mode.
    if leader["role"] == "leader" and ask("/config").get("synchronous_mode") and not confirmed:
        raise Failure(
            f"there is no synchronous replica at the moment, so no member can take over from {leader['name']}"
        )
    able = without_damage(confirmed or others, leader, wanted)
    best = min(able, key=lambda member: (member["name"] != wanted, member["lag"], member["name"]))
    if wanted not in ("", best["name"]):
        reason = "only a synchronous replica can" if confirmed else "it has the nofailover tag"
        raise Failure(f"{wanted} can't take over, because {reason}. Choose {' or '.join(one['name'] for one in able)}")
    if best["lag"] > MOST_LAG:
        raise Failure(f"{best['name']} lags by {best['lag']} bytes: wait until it has caught up")
    return str(best["name"])


def compare(wanted: Json, present: Json, names: tuple[str, ...] = ()) -> Iterator[Difference]:
    for key, value in wanted.items():
        now = present.get(key)
        if isinstance(value, dict):
            yield from compare(value, now if isinstance(now, dict) else {}, (*names, key))
        elif str(now) != str(value):
            yield ".".join((*names, key)), now, value


def lower_and_higher(found: list[Difference]) -> tuple[list[str], list[str]]:
    """Returns which NOT_LESS_THAN_THE_LEADER settings are being lowered and which are being raised."""
    bound = [
        (name, int(value) - int(now))
        for name, now, value in found
        if name.split(".")[-1] in NOT_LESS_THAN_THE_LEADER and now is not None
    ]
    return [name for name, change in bound if change < 0], [name for name, change in bound if change > 0]


def wanted_settings(present: Json) -> Json:
    """Returns the file's settings. If the file doesn't archive WAL, custom archive settings in etcd are kept."""
    wanted: Json = copy.deepcopy(patroni.settings()["bootstrap"]["dcs"])
    # Turn strict mode off if earlier files turned it on, but keep a value that was set with edit-config.
    if STRICT_MODE.exists():
        wanted.setdefault("synchronous_mode_strict", None)
    if strict.is_on(present) and strict.owns_timeout(wanted, present):
        del wanted["primary_start_timeout"]
    # Only promote.yml decides which site follows. The files decide where the other site is.
    wanted.pop("standby_cluster", None)
    if sites.follows(present):
        wanted["standby_cluster"] = sites.standby_cluster()
    if config.has("sites"):
        wanted["postgresql"] |= sites.repairs(allowed=not sites.follows(present))
    ours, theirs = wanted["postgresql"]["parameters"], present.get("postgresql", {}).get("parameters", {})
    # Only a new cluster gets this limit, because it could end a running cluster's queries.
    ours.pop("temp_file_limit", None)
    command = theirs.get("archive_command") or "/bin/true"
    own_commands = ("/bin/true", config.section("patroni").text("wal_command"))
    if ours.get("archive_command") == "/bin/true" and not command.startswith(own_commands):
        del ours["archive_command"]
        ours.pop("archive_mode", None)
    elif theirs.get("archive_library"):
        # PostgreSQL doesn't allow both archive_command and archive_library.
        ours.pop("archive_command", None)
    slots = present.get("slots") or {}
    for name, slot in slots.items():
        # Patroni deletes a key whose new value is null.
        if slot and slot.get("managed_by") == "pg-ha":
            wanted.setdefault("slots", {}).setdefault(name, None)
    # PostgreSQL doesn't start with a lower level while a logical slot exists.
    if theirs.get("wal_level") == "logical" and any(slot and "plugin" in slot for slot in slots.values()):
        ours["wal_level"] = "logical"
    return wanted


def differences() -> None:
    present = ask("/config")
    found = list(compare(wanted_settings(present), present))
    lower, higher = lower_and_higher(found)
    if lower and higher:
        raise Failure(
            f"lowering {', '.join(lower)} and raising {', '.join(higher)} require opposite restart orders. "
            "Make only one of these changes in the files and run site.yml. "
            "Then make the other change and run site.yml again"
        )
    for name, now, value in found:
        print(f"{name}: {now} -> {value}" + (" (lower: the leader must restart first)" if name in lower else ""))


def apply() -> None:
    present = ask("/config")
    wanted = wanted_settings(present)
    found = list(compare(wanted, present))
    if found:
        if lower_and_higher(found)[0]:
            LEADER_FIRST.touch()
        ask("/config", wanted)
        # Every member applies the settings in its next loop.
        time.sleep(present.get("loop_wait", 10) + 2)


def waits() -> None:
    member = ask("/patroni")
    if member.get("pending_restart"):
        print("leader" if member["role"] in ("primary", "master", "standby_leader") else "replica")


def renew_slot(name: str) -> None:
    become_postgres()
    slot = """FROM pg_replication_slots
        WHERE slot_name = :'slot' AND slot_type = 'physical' AND wal_status IN ('lost', 'unreserved');"""
    if not sql(f"SELECT 1 {slot}", "-v", f"slot={name}"):
        raise Failure(f"This host has no invalidated physical slot named {name}.")
    # The replica reconnects at once, and can take the slot again before it is dropped.
    drop = f"SELECT pg_terminate_backend(active_pid, 2000), pg_drop_replication_slot(slot_name) {slot}"
    for _ in range(10):
        with contextlib.suppress(Failure):
            sql(drop, "-v", f"slot={name}")
            print(f"Dropped {name}. Patroni creates it again within one loop_wait.")
            return
    raise Failure(f"The slot {name} is still in use. Stop Patroni on its replica, and run this again.")


def require_other_leader(name: str) -> None:
    """Asks each member itself, because the list in etcd is a loop old, and this host's Patroni can be stopped."""
    known = config.section("patroni")
    for member, address in zip(known.texts("members"), known.texts("addresses"), strict=True):
        try:
            leader = ask("/leader", host=address)
        except Failure:
            continue
        if member == name:
            raise Failure(f"Nothing was deleted, because {name} is the leader. Run switchover.yml first.")
        if leader.get("pause"):
            raise Failure("Nothing was deleted, because Patroni builds no replica in maintenance mode.")
        if leader["state"] == "running":
            return
    raise Failure("Nothing was deleted, because no other member leads.")


def rebuild() -> None:
    name = config.section("host").text("name")
    require_other_leader(name)
    run("systemctl", "stop", "patroni.service")
    try:
        # This member can have taken over in the meantime.
        require_other_leader(name)
        run("rm", "-rf", config.section("postgresql").path("data_dir"))
    finally:
        run("systemctl", "start", "patroni.service")


def main(words: Sequence[str]) -> None:
    dispatch(
        __doc__,
        {
            "healthy": members,
            "settled": settled,
            "catch-up": catch_up,
            "leader": lambda: print(members()[0]["name"]),
            "candidate": lambda: print(candidate()),
            "check-pages": pages.check,
            "repaired": pages.check_repair,
            "rebuild": rebuild,
            "damage": pages.print_damage,
            "damaged": print_damaged,
            "differences": differences,
            "apply": apply,
            "waits": waits,
            "weak-commits": commits.print_remedies,
            "renew-slot": renew_slot,
        },
        words,
    )
