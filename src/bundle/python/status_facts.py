"""Combines the hosts' answers into one view of the cluster, from which each row of status.yml is worded."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from status_clients import Clients
from status_election import MB, WITHOUT_WAITING, Election, Json, Member, release_of

# Two WAL files. Replicas that are merely busy differ by less.
UNEQUAL = 32 * MB
FULL_PERCENT = 90
# On such a disk, one burst of WAL can use up this much. A large disk has far more left.
LAST_BYTES = 1024 * MB
# Patroni 5 calls the holder of the leader lock "promoted" until PostgreSQL has left recovery.
LEADING = ("leader", "promoted")


class Row(NamedTuple):
    label: str
    text: str
    problem: bool = False


def is_used_up(disk: Json) -> bool:
    return bool(disk["percent"] >= FULL_PERCENT and disk["free"] < LAST_BYTES)


class Status:
    def __init__(self, topology: Json, seen: dict[str, Json], unfinished: list[str]) -> None:
        self.topology, self.seen, self.unfinished = topology, seen, unfinished
        self.writers = [name for name, server in self.facts("postgresql").items() if server["writable"]]
        asked = [*self.writers, *seen]
        self.cluster: Json = next(filter(None, map(self.facts("cluster").get, asked)), {})
        self.config: Json = next(filter(None, map(self.facts("config").get, asked)), {})
        self.members = {member["name"]: member for member in self.cluster.get("members", [])}
        holders = [name for name, member in self.members.items() if member["role"] in (*LEADING, "standby_leader")]
        self.leader: str = next(iter(holders + self.writers), "")
        self.server: Json = self.facts("postgresql").get(self.leader, {})
        self.standby = bool(self.config.get("standby_cluster"))
        self.works = bool(self.server) and (self.standby or self.server["writable"])
        # A host that is cut off can have an old view of the lock, so only accuse a host if all views agree.
        views = self.facts("cluster").values()
        locks = {one["name"] for view in views for one in view["members"] if one["role"] in LEADING}
        self.stale = [name for name in self.writers if len(locks) == 1 and name not in locks]
        # A standby cluster ignores synchronous mode.
        self.synchronous = self.config.get("synchronous_mode") not in (None, False, "off") and not self.standby
        self.strict = self.synchronous and bool(self.config.get("synchronous_mode_strict"))
        self.weak_commits: str = self.facts("weak_commits").get(self.leader, "")
        waits = self.server.get("synchronous_commit") not in WITHOUT_WAITING and not self.weak_commits
        self.confirmed = self.synchronous and waits
        self.replicas = [name for name in self.named("postgresql") if name != self.leader]
        # A stopped member stays in etcd until its key expires, so only the leader knows who streams.
        self.lags = {one["name"]: one["lag"] for one in self.server.get("followers", [])}
        self.unsent = {one["name"]: one["unsent"] for one in self.server.get("followers", [])}
        self.catching_up = {one["name"] for one in self.server.get("followers", []) if one.get("state") == "catchup"}
        self.candidates = {
            name: Member(name, self.facts("member").get(name, {}), name in self.facts("cluster"), self.unsent.get(name))
            for name in self.replicas
        }
        keys = next(filter(None, map(self.facts("keys").get, asked)), None)
        self.election = Election(list(self.candidates.values()), keys, self.config) if keys and self.config else None
        attempts = self.facts("client") | dict.fromkeys(self.late("client"), "no answer in time")
        self.clients = Clients(topology, attempts, self.server, self.facts("confirms").get(self.leader))

    def facts(self, key: str) -> Json:
        return {name: host[key] for name, host in self.seen.items() if host.get(key) is not None}

    def late(self, key: str) -> list[str]:
        return [name for name, host in self.seen.items() if key in host.get("late", [])]

    def out_of_space(self) -> list[str]:
        """Returns the database hosts on which PostgreSQL has stopped for a full disk, or soon can."""
        disks = self.facts("disks")
        return [name for name in self.named("postgresql") if any(map(is_used_up, disks.get(name, {}).values()))]

    def unless_out_of_space(self, *steps: str) -> Iterator[Row]:
        """Holds back a remedy that gives up commits or a copy, or that writes more WAL. Free space can be enough."""
        if full := ", ".join(self.out_of_space()):
            steps = (f'First free space on {full}, as under "Disks" above. Then run status.yml again.',)
        yield from (Row("" if rank else "What helps", step) for rank, step in enumerate(steps))

    def confirmers(self) -> set[str]:
        """Returns the followers that can confirm commits in strict mode. Before Patroni 5, any of them can."""
        if release_of(self.facts("member").get(self.leader, {})) < (5,):
            return set(self.lags)
        tags = {name: member.answer.get("tags", {}) for name, member in self.candidates.items()}
        return {name for name in self.lags if name in tags and not tags[name].get("nosync")}

    def lacks_confirmer(self) -> bool:
        """Returns whether strict mode has no replica that could confirm a commit."""
        return self.strict and self.works and self.confirmers() <= self.catching_up

    def has_stopped(self, name: str, service: str) -> bool:
        return f"{service}.service" in self.facts("stopped").get(name, [])

    def named(self, role: str) -> list[str]:
        return [host["name"] for host in self.topology["hosts"] if role in host["roles"]]

    def runs(self, name: str, services: set[str]) -> bool:
        return name in self.facts("stopped") and not services.intersection(self.seen[name]["stopped"])

    def takes_vip(self, name: str) -> bool:
        return not self.facts("keepalived").get(name)

    def straggler(self) -> str:
        """Returns the replica that the next leader's commits would wait for, if it is well behind that leader."""
        replicas = sorted(self.confirmers().intersection(self.replicas), key=self.lags.__getitem__)
        if not self.strict or len(replicas) < 2:
            return ""
        return str(replicas[1]) if self.lags[replicas[1]] - self.lags[replicas[0]] > UNEQUAL else ""

    def successors(self) -> list[str]:
        return self.election.winners() if self.election else []

    def lacks_majority(self, without: str = "") -> bool:
        voters = self.named("etcd")
        return not self.cluster or bool(voters and len(self.facts("etcd").keys() - {without}) <= len(voters) // 2)

    def slow_etcd(self) -> list[str]:
        return [name for name in self.late("etcd") if not self.has_stopped(name, "etcd")]

    def etcd_remedy(self) -> str:
        down = [name for name in self.named("etcd") if name not in self.seen or self.has_stopped(name, "etcd")]
        if down:
            return f"Bring back {' or '.join(down)}, and run there: systemctl start etcd"
        return "Check the load on etcd's hosts, and the network between them and Patroni."

    def is_undecided(self) -> bool:
        """Returns whether a leader might work, although none was seen."""
        late = self.late("postgresql")
        return not self.server and (self.leader in late if self.cluster else bool(late))

    def is_in_doubt(self) -> bool:
        """Returns whether timeouts are the only sign of a fault."""
        failed = len(self.seen) < len(self.topology["hosts"]) or any(self.facts("stopped").values())
        late = any(self.late(key) for key in ("member", "cluster", "config", "keys", "etcd", "stopped"))
        return self.is_undecided() or (late and self.works and len(self.writers) < 2 and not failed)
