"""Works out which members Patroni would promote, and why not the others (patroni, ha.py, is_healthiest_node)."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import Any

Json = dict[str, Any]

MB = 1024 * 1024
# The lag limit in the files of strict mode.
UNLIMITED = 1024**4
WITHOUT_WAITING = ("off", "false", "no", "0", "local")


def shared_commit_mode(config: Json) -> str:
    return str(config.get("postgresql", {}).get("parameters", {}).get("synchronous_commit")).lower()


def release_of(answer: Json) -> tuple[int, ...]:
    """Returns Patroni's version from an answer to /patroni, or nothing without an answer."""
    return tuple(map(int, re.findall(r"\d+", answer.get("patroni", {}).get("version", ""))))


@dataclass(frozen=True)
class Member:
    """A database host other than the leader."""

    name: str
    # Its answer to /patroni, which is empty if it gave none.
    answer: Json
    reads_etcd: bool
    # The bytes that the leader has yet to send, or None if it doesn't stream from a working leader.
    unsent: int | None

    @property
    def position(self) -> int:
        """Patroni counts the WAL that a replica has received, even if it isn't replayed yet."""
        wal = self.answer.get("xlog", {})
        return int(max(wal.get("received_location") or 0, wal.get("replayed_location") or 0))

    @property
    def timeline(self) -> int:
        return int(self.answer.get("timeline") or 0)

    @property
    def lacks_watchdog(self) -> bool:
        return bool(self.answer.get("watchdog_failed"))

    def ignores_outdated(self, other: Member) -> bool:
        """Since 4.0.12 and 4.1.6, Patroni only waits for an outdated member that can still catch up."""
        release = release_of(self.answer)
        fixed = release >= (4, 1, 6) or (4, 0, 12) <= release < (4, 1)
        return fixed and (other.answer.get("xlog", {}).get("replayed_location") or 0) > self.position

    @property
    def limitation(self) -> str:
        """Such a member can neither lead nor vote (failover_limitation)."""
        tags = self.answer.get("tags", {})
        if not self.answer:
            return "doesn't answer"
        if not self.position:
            return "doesn't run PostgreSQL"
        if tags.get("nofailover", int(tags.get("failover_priority", 1)) <= 0):
            return "has the nofailover tag"
        return "can't use its watchdog" if self.lacks_watchdog else ""


@dataclass(frozen=True)
class Election:
    members: list[Member]
    # The keys in etcd, as status_host.py reads them.
    keys: Json
    config: Json

    @property
    def synchronous(self) -> bool:
        """A standby cluster ignores the mode, and it only counts once the leader has written the sync key."""
        wanted = self.config.get("synchronous_mode") not in (None, False, "off")
        return wanted and not self.config.get("standby_cluster") and bool(self.keys["sync_leader"])

    @property
    def limit(self) -> int:
        """Patroni applies this in every mode."""
        return int(self.config.get("maximum_lag_on_failover", MB))

    def lag(self, member: Member) -> int:
        return max(0, int(self.keys["last_lsn"]) - member.position) if member.unsent is None else member.unsent

    def is_listed(self, name: str) -> bool:
        return name.lower() in (str(one).lower() for one in (self.keys["sync_leader"], *self.keys["standbys"]))

    def is_outdated(self, member: Member) -> bool:
        """A replica that streams from the leader reaches its timeline by itself."""
        checked = self.config.get("check_timeline") and not self.config.get("standby_cluster")
        return bool(checked) and member.unsent is None and member.timeline < self.keys["timeline"]

    def refusal(self, member: Member) -> str:
        """Returns why Patroni wouldn't promote this member, or nothing if it would."""
        if own := self.own_refusal(member):
            return own
        if blockers := " and ".join(self.blockers(member)):
            return f"must wait for {blockers}, which {'has' if member.unsent is None else 'might have'} more WAL"
        return ""

    def blockers(self, member: Member) -> list[str]:
        """A member that is ahead stops the others, even if it can't take the lock itself (_is_healthiest_node)."""
        return [
            other.name
            for other in self.members
            if not other.limitation and self.is_asked(other.name)
            if (not member.ignores_outdated(other) if self.is_outdated(other) else not other.reads_etcd)
            # While both stream, either can be ahead when the leader fails.
            if other.position > member.position or (other.unsent is not None and other is not member)
        ]

    def is_asked(self, name: str) -> bool:
        if self.synchronous:
            return self.is_listed(name) and name != self.keys["sync_leader"]
        return name in (self.keys["failsafe"] or [name])

    def own_refusal(self, member: Member) -> str:
        if member.limitation:
            return member.limitation
        if not member.reads_etcd:
            return "gets no answer from etcd"
        if self.is_outdated(member):
            return f"is on timeline {member.timeline}, and lacks the commits of timeline {self.keys['timeline']}"
        if self.config.get("failsafe_mode") and member.name not in (self.keys["failsafe"] or [member.name]):
            return "isn't in the leader's list of members yet"
        if self.lag(member) > self.limit:
            return f"is {self.lag(member) / MB:.0f} MB behind, and maximum_lag_on_failover is {self.limit / MB:.0f} MB"
        return self.missing_votes(member) if self.synchronous else ""

    def missing_votes(self, member: Member) -> str:
        listed = self.is_listed(member.name)
        if self.config["synchronous_mode"] != "quorum":
            return "" if listed else "isn't a synchronous replica"
        voters = [other for other in self.members if other is not member and self.is_listed(other.name)]
        # A member outside the quorum needs one more vote. The last leader needs none.
        needed = self.keys["quorum"] + (not listed)
        last = self.keys["sync_leader"]
        if sum(not other.limitation for other in voters) >= needed or member.name == last:
            return ""
        silent = [f"{other.name} {other.limitation}" for other in voters if other.limitation and other.name != last]
        return "lacks a vote, because " + " and ".join(silent) if silent else "isn't in the quorum"

    def winners(self) -> list[str]:
        """Of these members, the one with the most WAL takes over."""
        return [member.name for member in self.members if not self.refusal(member)]

    def refusals(self) -> list[str]:
        return [f"{member.name} {refusal}" for member in self.members if (refusal := self.refusal(member))]

    def rescue(self) -> list[str]:
        """No host can tell which commits waited, because the old leader or a session can have had its own setting."""
        down = [member.name for member in self.members if not member.position]
        last = self.keys["sync_leader"]
        if not down:
            return []
        names = last if self.synchronous and last in down else " and ".join(down)
        return [f"First bring back {names}, which might have the only copy of some commits."]

    def step_aside(self) -> list[str]:
        """Without an outdated member, Patroni can elect another by its usual rules, and then rewinds the first."""
        ahead = {name for member in self.members if not self.own_refusal(member) for name in self.blockers(member)}
        stale = [member.name for member in self.members if member.name in ahead and self.is_outdated(member)]
        without = [replace(member, answer={}) if member.name in stale else member for member in self.members]
        if len(stale) != 1 or not (winners := " or ".join(replace(self, members=without).winners())):
            return []
        seconds = 3 * int(self.config.get("loop_wait", 10))
        return [
            f"{winners} takes over while {stale[0]} is stopped.",
            f"On {stale[0]}, run: systemctl stop patroni; sleep {seconds}; systemctl start patroni",
        ]

    def remedies(self, cluster: str) -> list[str]:
        """Returns what gets a leader without the old one when there is no winner, the safest first."""
        able = [member for member in self.members if not member.limitation]
        if cut_off := " and ".join(member.name for member in able if not member.reads_etcd):
            return [f"Restore the connection from {cut_off} to etcd. See journalctl -u patroni there."]
        if aside := self.step_aside():
            return aside
        enough = UNLIMITED if self.config.get("synchronous_mode_strict") else 2 * max(map(self.lag, able), default=0)
        # Unlike a forced failover, this lets Patroni choose a replica with the commits that did wait.
        if self.synchronous and replace(self, config=self.config | {"maximum_lag_on_failover": enough}).winners():
            return [
                f"The replicas lack at least {min(map(self.lag, able)) / MB:.0f} MB of WAL. "
                "A failover erases its commits from every host, also from the old leader.",
                "Only if you accept losing every commit that didn't wait for a replica, run on a database host:",
                f"hactl edit-config --force -s maximum_lag_on_failover={enough}",
            ]
        steps = [
            f"Fix /dev/watchdog on {member.name}, and run there: systemctl restart patroni"
            for member in self.members
            if member.lacks_watchdog
        ]
        last = self.keys["sync_leader"]
        if self.synchronous and (voters := [one.name for one in self.members if not one.position and one.name != last]):
            steps.append(f"Otherwise, try to bring back {' or '.join(voters)}. See journalctl -u patroni there.")
        return steps + (forced_failover(cluster, able) if able else [])


def forced_failover(cluster: str, members: list[Member]) -> list[str]:
    """Patroni doesn't compare a named candidate with the others, so this names the one with the latest WAL."""
    best = max(members, key=lambda member: (member.timeline, member.position))
    return [
        f"Only if you accept losing the commits that {best.name} lacks, run on a database host:",
        f"hactl failover {cluster} --candidate {best.name} --force",
    ]
