"""Turns the output of status_host.py into the screen of status.yml. Runs on the administrator's machine.

status_report.py BUNDLE_DIR    reads the hosts' answers and the unfinished work from standard input, as base64 of JSON
"""

from __future__ import annotations

import base64
import json
import re
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from status_clients import Clients
from status_election import MB, WITHOUT_WAITING, Election, Member, shared_commit_mode

Json = dict[str, Any]

HOUR, DAY = 3600, 86400
# The same limits as in pg-ha-backup and pg-ha-certificates.
OLDEST_BACKUP, LONGEST_WAIT, EXPIRES_SOON = 36 * HOUR, 300, 30 * DAY
FULL_PERCENT = 90
# About a second of a gigabit link. Synchronous commits wait behind this WAL, and asynchronous ones are at risk.
FAR_BEHIND = 100 * MB
# Two WAL files. Replicas that are merely busy differ by less.
UNEQUAL = 32 * MB
# Only files with synchronous replication have a lag limit this high.
NO_LIMIT = 1024 * MB
# The values of FailoverLimits.
SAFE_LIMITS = "-s maximum_lag_on_failover=10485760 -s primary_start_timeout=60"
# A line of "pg-ha-cluster differences" about a setting that decides a failover or the old leader's return.
FAILOVER_SETTING = re.compile(r"(\w+|postgresql[.]use_\w+): (.*) -> (.*)")
ROLES = {"sync_standby": ", synchronous", "quorum_standby": ", in the quorum"}
PROGRAMS = {"stopped": "systemd", "member": "Patroni", "postgresql": "PostgreSQL", "keepalived": "Keepalived"}
ENTRY_SERVICES = {"haproxy.service", "keepalived.service"}


class Row(NamedTuple):
    label: str
    text: str
    problem: bool = False


def span(seconds: float) -> str:
    for size, unit in ((DAY, "days"), (HOUR, "hours"), (60, "min")):
        if seconds >= 2 * size:
            return f"{seconds // size:.0f} {unit}"
    return f"{max(0, seconds):.0f} s"


def sql_remedy(host: str, statements: str) -> Row:
    return Row("What helps", f"On {host}, run: runuser -u postgres -- psql -p 5432 -c {shlex.quote(statements)}")


class Status:
    def __init__(self, topology: Json, seen: dict[str, Json], unfinished: list[str]) -> None:
        self.topology, self.seen, self.unfinished = topology, seen, unfinished
        self.writers = [name for name, server in self.facts("postgresql").items() if server["writable"]]
        asked = [*self.writers, *seen]
        self.cluster: Json = next(filter(None, map(self.facts("cluster").get, asked)), {})
        self.config: Json = next(filter(None, map(self.facts("config").get, asked)), {})
        self.members = {member["name"]: member for member in self.cluster.get("members", [])}
        holders = [name for name, member in self.members.items() if member["role"] in ("leader", "standby_leader")]
        self.leader: str = next(iter(holders + self.writers), "")
        self.server: Json = self.facts("postgresql").get(self.leader, {})
        self.standby = bool(self.config.get("standby_cluster"))
        self.works = bool(self.server) and (self.standby or self.server["writable"])
        # A host that is cut off can have an old view of the lock, so only accuse a host if all views agree.
        views = self.facts("cluster").values()
        locks = {one["name"] for view in views for one in view["members"] if one["role"] == "leader"}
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

    def has_stopped(self, name: str, service: str) -> bool:
        return f"{service}.service" in self.facts("stopped").get(name, [])

    def named(self, role: str) -> list[str]:
        return [host["name"] for host in self.topology["hosts"] if role in host["roles"]]

    def runs(self, name: str, services: set[str]) -> bool:
        return name in self.facts("stopped") and not services.intersection(self.seen[name]["stopped"])

    def takes_vip(self, name: str) -> bool:
        return not self.facts("keepalived").get(name)

    def access(self) -> Iterator[Row]:
        if self.standby:
            return
        clients = self.clients
        for error, names in clients.failures.items():
            yield Row("Clients", f"{clients.address} fails from {', '.join(names)}: {error}", True)
        if not clients.attempts:
            yield Row("Clients", f"no database host could try {clients.address}", True)
        elif not clients.failures:
            yield Row("Clients", f"{self.topology['application_user']} reaches the leader at {clients.address}")
        if self.works and clients.confirms is None:
            yield Row("Commits", f"{self.leader} didn't say whether its replicas confirm them", True)
        elif self.works and not clients.confirms:
            yield Row("Commits", "the replicas didn't confirm the leader's latest WAL within 5 s", True)
        if self.server:
            used, most = clients.connections
            yield Row("Connections", f"{used} of {most} in use on {self.leader}", clients.exhausted)
        if clients.exhausted:
            yield Row("What helps", "Close idle sessions, or shrink the applications' pools. See pg_stat_activity.")

    def hosts(self) -> Iterator[Row]:
        for name in (host["name"] for host in self.topology["hosts"]):
            if name not in self.facts("stopped") and name not in self.late("stopped"):
                yield Row("Host", f"{name} doesn't answer. Check that it runs, and that SSH and sudo work.", True)
            elif stopped := self.seen[name]["stopped"]:
                yield Row("Host", f"{name} doesn't run {', '.join(stopped)}. See systemctl status there.", True)
            if slow := [program for key, program in PROGRAMS.items() if name in self.late(key)]:
                yield Row("Host", f"no answer in time from {', '.join(slow)} on {name}. Check its load.", True)

    def leadership(self) -> Iterator[Row]:
        if stale := " and ".join(self.stale):
            yield Row("Leader", f"{self.leader}, but {stale} also accepts writes, without the leader lock", True)
            yield Row("What helps", f"Stop the stale leader now. On {stale}, run:")
            yield Row("", "systemctl stop --no-block patroni; systemctl kill -s KILL patroni")
            yield Row("", "Starting Patroni there again discards the writes that only this host has.")
        elif len(self.writers) > 1:
            yield Row("Leader", f"{' and '.join(self.writers)} accept writes. See TROUBLESHOOTING.md at once.", True)
        elif self.is_undecided():
            yield Row("Leader", f"{self.leader or 'unknown'}, and PostgreSQL gave no answer in time", True)
        elif not self.server:
            yield Row("Leader", f"{self.leader}, but its PostgreSQL doesn't answer" if self.leader else "none", True)
        elif not self.works:
            yield Row("Leader", f"{self.leader}, but it is read-only. See journalctl -u patroni there.", True)
        else:
            yield Row("Leader", self.leader + (", read-only, because this is a standby" if self.standby else ""))
        yield from self.help()
        if self.cluster.get("pause"):
            yield Row("Failover", "off, because the cluster is in maintenance mode", True)
        elif armed := self.facts("watchdog").get(self.leader):
            yield Row("Watchdog", f"armed on {self.leader}")
        elif armed is False and self.leader in self.writers:
            # Failover works without it, and containers can't have one, so the cluster stays healthy.
            yield Row("Watchdog", f'NOT armed on {self.leader}. See "The watchdog" in OPERATIONS.md.')
        if self.topology["vip"]:
            holders = [name for name, holds in self.facts("vip").items() if holds]
            # During a physical import, a cluster without a second site has no VIP.
            wanted = [] if self.standby and not self.topology["paired"] else [self.leader]
            wrong = len(holders) != 1 if self.named("haproxy") else holders != wanted
            yield Row("VIP", f"{self.topology['vip']['address']} on {' and '.join(holders) or 'no host'}", wrong)
            if len(holders) > 1 and self.named("haproxy"):
                spare = next(name for name in holders if name != self.leader)
                yield Row("VIP", "these hosts don't hear each other, so clients keep losing their sessions", True)
                yield Row("What helps", f"Stop Keepalived on {spare} until the link between them works again.")
            for name, refusal in self.facts("keepalived").items():
                if refusal and not self.has_stopped(name, "keepalived"):
                    yield Row("VIP", refusal, True)

    def replication(self) -> Iterator[Row]:
        for name in self.replicas:
            member = self.members.get(name, {})
            if name in self.catching_up:
                yield Row("Replica", f"{name} is catching up, {self.unsent[name] / MB:.0f} MB left", True)
            elif name in self.lags:
                role = ROLES.get(member.get("role", ""), "")
                text = f"{name} streams, {self.lags[name] / MB:.1f} MB behind{role}"
                yield Row("Replica", text, self.unsent[name] > FAR_BEHIND or name == self.straggler())
            elif name not in self.seen:
                yield Row("Replica", f"{name} is unreachable", True)
            elif self.has_stopped(name, "patroni"):
                yield Row("Replica", f"{name} is stopped", True)
            elif name in self.writers or self.is_undecided():
                continue
            elif not self.works and self.candidates[name].position:
                yield Row("Replica", f"{name} runs, and waits for a leader")
            elif self.works and not self.standby and self.facts("rejects_wal").get(name):
                # If two leaders in a row chose one timeline number, Patroni sees no reason for a rewind.
                rebuild = f"hactl reinit {self.topology['cluster']} {name} --force"
                yield Row("Replica", f"{name} keeps rejecting the leader's WAL, which doesn't continue its own", True)
                yield Row("What helps", f"Rebuild it, which deletes any commits that only {name} has.")
                yield Row("", f"On {self.leader}, run: {rebuild}")
            else:
                # A replica calls itself streaming until its own timeout ends.
                state = member.get("state", "unknown").replace("streaming", "no connection to the leader")
                yield Row("Replica", f"{name} isn't seen streaming ({state}). See journalctl -u patroni there.", True)
        for name, answer in self.facts("member").items():
            if answer.get("watchdog_failed"):
                yield Row("Watchdog", f"{name} can't use /dev/watchdog, so it can neither lead nor vote", True)
        if self.replicas and self.config:
            mode = "quorum commit" if self.config.get("synchronous_mode") == "quorum" else "synchronous"
            mode = (mode if self.synchronous else "asynchronous") + (", strict" if self.strict else "")
            none = not self.successors() and not self.is_in_doubt()
            yield Row("Replication", mode + (", but no replica can take over" if none else ""), none)
            if self.strict and self.works and self.lags.keys() <= self.catching_up:
                names = " or ".join(sorted(self.catching_up))
                until = f"{names} has caught up" if names else "a replica streams"
                yield Row("Commits", f"wait until {until}", True)
                # Patroni's settings can't be changed without etcd.
                if self.lacks_majority():
                    yield Row("What helps", self.etcd_remedy())
                else:
                    yield Row("What helps", "Only if you accept a single copy of new commits, run on a database host:")
                    yield Row("", f"hactl edit-config --force -s synchronous_mode=false {SAFE_LIMITS}")

    def slots(self) -> Iterator[Row]:
        """Patroni doesn't replace an invalidated slot, but it creates a missing one."""
        members = {re.sub("[-.]", "_", name.lower()): name for name in self.named("postgresql")}
        for host, server in self.facts("postgresql").items():
            for slot in sorted(members.keys() & server.get("invalid_slots", [])):
                yield Row("Slot", f"{members[slot]}'s slot on {host} was invalidated, so it keeps no WAL", True)
                yield Row("What helps", f"On {host}, run: pg-ha-cluster renew-slot {slot}")

    def straggler(self) -> str:
        """Returns the replica that the next leader's commits would wait for, if it is well behind that leader."""
        replicas = sorted(self.lags.keys() & self.replicas, key=self.lags.__getitem__)
        if not self.strict or len(replicas) < 2:
            return ""
        return str(replicas[1]) if self.lags[replicas[1]] - self.lags[replicas[0]] > UNEQUAL else ""

    def settings(self) -> Iterator[Row]:
        if self.standby or not (self.replicas and self.config):
            return
        lax = int(self.config.get("maximum_lag_on_failover", MB)) >= NO_LIMIT
        if not self.confirmed and (lax or self.config.get("primary_start_timeout") == 0):
            yield Row("Data at risk", "commits don't wait, yet a crash can promote a replica that lacks them", True)
            yield Row("What helps", f"On a database host, run: hactl edit-config --force {SAFE_LIMITS}")
        wanted = self.topology["replication"]
        if wanted["synchronous"] > self.synchronous or wanted["strict"] > self.strict:
            mode = "strict" if wanted["strict"] else "synchronous"
            yield Row("Settings", f"{mode} mode is off, unlike in the files. Run site.yml once replicas stream.", True)
        elif self.weak_commits and wanted.get("commits_wait"):
            # Until this is fixed, pg-ha-strict keeps its limits different from the files.
            yield from self.weak_defaults()
            return
        elif changed := self.changed_settings():
            yield Row("Settings", f"{changed}. Run site.yml once replicas stream, or change the files.", True)
        yield from self.unconfirmed_commits()

    def weak_defaults(self) -> Iterator[Row]:
        if self.weak_commits.startswith("ALTER"):
            yield Row("Settings", "synchronous_commit is off or local for a database or role", True)
            yield sql_remedy(self.leader, self.weak_commits)
            yield Row("", "Then have its applications reconnect, because open sessions keep the old value.")
        else:
            yield Row("Settings", "open sessions can still have synchronous_commit off, until they reconnect", True)
            yield sql_remedy(self.leader, self.weak_commits)

    def changed_settings(self) -> str:
        found = self.facts("differences")
        matches = map(FAILOVER_SETTING.fullmatch, found.get(self.leader, next(iter(found.values()), [])))
        return ". ".join(f"{one[1]} is {one[2]}, but {one[3]} in the files" for one in matches if one)

    def unconfirmed_commits(self) -> Iterator[Row]:
        """A replica's own setting would apply after a failover."""
        servers = self.facts("postgresql").items()
        hasty = [name for name, server in servers if server.get("synchronous_commit") in WITHOUT_WAITING]
        if not hasty or not self.topology["replication"].get("commits_wait"):
            return
        yield Row("Settings", f"synchronous_commit doesn't wait on {', '.join(hasty)}, unlike in the files", True)
        if shared_commit_mode(self.config) in WITHOUT_WAITING:
            yield Row("What helps", "On a database host, run: hactl edit-config --force -p synchronous_commit=null")
        else:
            reset = "psql -p 5432 -c 'ALTER SYSTEM RESET synchronous_commit' -c 'SELECT pg_reload_conf()'"
            yield from (Row("What helps", f"On {name}, run: runuser -u postgres -- {reset}") for name in hasty)

    def etcd(self) -> Iterator[Row]:
        if voters := self.named("etcd"):
            down = [name for name in voters if name not in self.facts("etcd")]
            text = f"{len(voters) - len(down)} of {len(voters)} members healthy"
            if slow := self.slow_etcd():
                text += f", no answer in time from {', '.join(slow)}"
            yield Row("etcd", text + (f". See journalctl -u etcd on {', '.join(down)}." if down else ""), bool(down))
            yield from self.empty_etcd()
        elif self.cluster:
            yield Row("etcd", "your own etcd answers Patroni. Its members aren't checked.")
        if not self.cluster:
            yield Row("Patroni", "no member returned the cluster's state from etcd", True)
        elif cut_off := sorted(self.facts("member").keys() - self.facts("cluster").keys()):
            yield Row("Patroni", f"gets no answer from etcd on {', '.join(cut_off)}", True)
        elif not self.election and self.is_in_doubt():
            yield Row("Patroni", "its keys in etcd couldn't be read in time", True)

    def empty_etcd(self) -> Iterator[Row]:
        if empty := " and ".join(name for name, has_data in self.facts("etcd_data").items() if not has_data):
            yield Row("etcd", f"has no data on {empty}. First check that its disk is mounted.", True)
            if self.lacks_majority():
                yield Row("What helps", "If the data is gone, see TROUBLESHOOTING.md.")
            else:
                yield Row("What helps", "If the data is gone, run ansible-playbook reshape.yml -e really=yes")
                yield Row("", "That adds the member to etcd again, and applies this folder's files.")

    def other_site(self) -> Iterator[Row]:
        if not self.topology["paired"]:
            return
        if not self.server:
            yield Row("Other site", "unknown without a leader. To see both sites, run promote.yml without options.")
            return
        other: Json = next(iter(self.facts("other_site").values()), {"addresses": [], "leads": False})
        lags = [one["lag"] for one in self.server.get("followers", []) if one["address"] in other["addresses"]]
        if self.standby and self.server.get("source") in other["addresses"]:
            yield Row("Other site", "leads, and this site streams from it")
        elif self.standby:
            yield Row("Other site", "this standby is disconnected from it. See STANDBY.md.", True)
        elif other["leads"]:
            yield Row("Other site", "accepts writes, but this site doesn't follow it. See STANDBY.md.", True)
        elif lags:
            yield Row("Other site", f"the standby streams, {min(lags) / MB:.1f} MB behind")
        else:
            yield Row("Other site", "the standby is disconnected. Run status.yml in its folder.", True)

    def backups(self) -> Iterator[Row]:
        if self.standby or not self.topology["backups"]:
            yield Row("Last backup", "a standby takes none" if self.standby else "these files take no backups")
        elif not (found := next(iter(self.facts("backup").values()), None)):
            yield Row("Last backup", "the repository is slow or unreadable. Run pg-ha-backup status.", True)
        elif found["ago"] is None or found["ago"] > OLDEST_BACKUP:
            age = "none" if found["ago"] is None else f"{span(found['ago'])} ago"
            yield Row("Last backup", f"{age}. See journalctl -u pg-ha-backup.", True)
        else:
            yield Row("Last backup", f"{span(found['ago'])} ago")

    def archiving(self) -> Iterator[Row]:
        if not self.server.get("writable"):
            return
        waiting, last = self.server["waiting_for"], self.server["archived_ago"]
        lost = [name for name, ago in self.facts("wal_lost_ago").items() if ago < DAY]
        if waiting is not None and (self.server["archive_fails"] or waiting > LONGEST_WAIT):
            text = f"broken: WAL has waited for {span(waiting)}. See journalctl -u patroni on {self.leader}."
            yield Row("Archiving", text, True)
            if self.server["archive_fails"] and self.topology["backups"]:
                stuck = self.server["archive_stuck_on"]
                yield Row("What helps", f"Look for {stuck} in that journal. TROUBLESHOOTING.md explains the errors.")
        elif lost:
            yield Row("Archiving", f"WAL was lost in the last day. Run pg-ha-backup check on {lost[0]}.", True)
        elif self.topology["backups"]:
            yield Row("Archiving", "no WAL file yet" if last is None else f"last WAL file {span(last)} ago")

    def resources(self) -> Iterator[Row]:
        fullest = {name: max(disks.items(), key=lambda disk: disk[1]) for name, disks in self.facts("disks").items()}
        for rank, (name, (path, used)) in enumerate(sorted(fullest.items(), key=lambda host: -host[1][1])):
            if used >= FULL_PERCENT:
                yield Row("Disks", f"{path} on {name} is {used}% full", True)
            elif rank == 0:
                yield Row("Disks", f"at most {used}% full ({path} on {name})")
        if ends := self.facts("certificates"):
            left, name = min((left, name) for name, left in ends.items())
            text = f"valid for {span(left)}" if left > 0 else "expired"
            soon = left < EXPIRES_SOON
            yield Row("Certificates", text + (f". Run pg-ha-certificates on {name}." if soon else ""), soon)

    def identity(self) -> Iterator[Row]:
        """initdb gives each cluster its own system identifier, and all copies keep it."""
        places = {"etcd": "keys", "the other site": "other_site"} | ({} if self.standby else {"the backups": "backup"})
        systems = self.facts("system") | {
            place: one["system"] for place, key in places.items() for one in self.facts(key).values() if one["system"]
        }
        holders = {system: [name for name in systems if systems[name] == system] for system in systems.values()}
        text = ". ".join(f"{system} in {', '.join(names)}" for system, names in holders.items())
        if len(holders) > 1:
            sites = "the other site" in systems and not any(
                "the other site" in names and set(names) & self.seen.keys() for names in holders.values()
            )
            advice = "Run promote.yml without options." if sites else "See TROUBLESHOOTING.md."
            yield Row("System ID", f"these are different clusters: {text}. Delete no data. {advice}", True)
        elif holders:
            yield Row("System ID", text)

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

    def vacancy(self) -> tuple[list[str], list[str]]:
        """Returns why no member takes over from a leader that doesn't work, and what helps."""
        logs = "See journalctl -u patroni on each database host."
        if self.is_undecided():
            return ["unknown: the host can be overloaded, or PostgreSQL can hang"], ["Run status.yml again.", logs]
        if not self.facts("member"):
            return ["Patroni doesn't answer on any host"], [logs]
        if self.lacks_majority():
            return ["Patroni can't reach a majority of etcd's members"], [self.etcd_remedy()]
        if self.cluster.get("pause"):
            paired = self.topology["paired"]
            step = "Run promote.yml without options." if paired else "On a database host, run: hactl resume"
            return ["maintenance mode is on"], [step]
        if len(self.named("postgresql")) == 1:
            return ["PostgreSQL doesn't run, and there is no other member"], [logs]
        if not self.election:
            return ["unknown, because Patroni's keys in etcd couldn't be read"], [logs]
        if self.server:
            return [f"{self.leader} has the leader lock, but isn't promoted yet"], ["Run status.yml again.", logs]
        if not (winners := " or ".join(self.successors())):
            held = [f"Repair {self.leader}, which loses nothing. {logs}"] if self.leader else []
            return self.election.refusals(), [*held, *self.election.remedies(self.topology["cluster"])] or [logs]
        if self.leader in self.facts("member"):
            seconds = self.config.get("primary_start_timeout", 300)
            return [f"Patroni gives {self.leader} {seconds} s for each attempt to start PostgreSQL"], [
                f"See journalctl -u patroni on {self.leader}. To fail over instead, run on a database host:",
                f"hactl failover {self.topology['cluster']} --candidate {self.successors()[0]} --force",
            ]
        waits = f"{winners} takes over once the leader lock is free, within {self.config.get('ttl', 30)} s of a failure"
        return [waits], [f"Run status.yml again. If that changes nothing, s{logs[1:]}"]

    def help(self) -> Iterator[Row]:
        if not self.works:
            causes, steps = self.vacancy()
            # An interrupted operation, such as a restore, can have stopped the cluster on purpose.
            if self.unfinished:
                steps = self.unfinished + (steps if self.facts("member") else [])
            yield from (Row("Why", cause, True) for cause in causes)
            yield from (Row("" if rank else "What helps", step) for rank, step in enumerate(steps))

    def obstacle(self) -> str:
        """Returns why clients couldn't work again after the loss of the leader's host."""
        if self.cluster.get("pause") and self.topology["paired"]:
            return "maintenance mode is on, maybe to keep this site closed. Run promote.yml without options to see."
        if not self.works or len(self.writers) > 1:
            hint = "See TROUBLESHOOTING.md." if self.works and not self.stale else 'See "What helps" above.'
            return f"it has no single working leader even now. {hint}"
        if not self.replicas:
            paired = self.topology["paired"]
            return "one server has no automatic failover. See " + ("STANDBY.md." if paired else "OPERATIONS.md.")
        if self.cluster.get("pause"):
            return "maintenance mode is on. Run hactl resume on a database host."
        if self.lacks_majority(without=self.leader):
            return "etcd would have no majority. Bring its other members back."
        if not self.election:
            return "Patroni's keys in etcd couldn't be read, so a failover isn't certain. Run status.yml again."
        if not self.successors():
            return f"no replica can take over. {'. '.join(self.election.refusals())}."
        if self.strict and len(self.lags.keys() & self.replicas) < 2:
            return "in strict mode, the next leader's commits would wait for a replica. Start or add another one."
        proxies = self.named("haproxy")
        spares = [name for name in proxies if name != self.leader and self.runs(name, ENTRY_SERVICES)]
        if proxies and not spares:
            return "clients would have no entry point. Start the stopped services on another HAProxy host."
        if proxies and not any(map(self.takes_vip, spares)):
            return 'no other host could take the VIP. See "VIP" above.'
        needed = {"pgbouncer.service"} | (set() if proxies else ENTRY_SERVICES)
        if closed := [name for name in self.successors() if not self.runs(name, needed)]:
            return f"clients couldn't reach {closed[0]} as the leader. Start its stopped services."
        if not proxies and (stuck := [name for name in self.successors() if not self.takes_vip(name)]):
            return f'{stuck[0]} couldn\'t take the VIP as the leader. See "VIP" above.'
        return ""

    def verdict(self) -> str:
        if obstacle := self.obstacle():
            if self.is_in_doubt() and self.replicas:
                return "Some answers didn't come in time, so a failover isn't certain. Run status.yml again."
            return f"The cluster would NOT survive losing its leader now: {obstacle}"
        names = " or ".join(self.successors())
        loss = "" if self.confirmed or self.standby else " The last commits could be lost."
        if slow := self.straggler():
            loss += f" But commits would then wait until {slow} has caught up on {self.lags[slow] / MB:.0f} MB."
        return f"The cluster would survive losing its leader now: {names} can take over.{loss}"


def report(topology: Json, seen: dict[str, Json], unfinished: list[str]) -> Json:
    if not seen:
        unknown = "No host answers, so it is unknown whether clients can write. Check SSH and sudo."
        return {"healthy": False, "lines": [unknown]}
    status = Status(topology, seen, unfinished)
    rows = [*status.access(), *status.leadership(), *status.replication(), *status.slots(), *status.settings()]
    rows += [*status.hosts(), *status.etcd(), *status.other_site()]
    rows += [*status.backups(), *status.archiving(), *status.identity(), *status.resources()]
    waiting = [name for name, pending in status.facts("pending").items() if pending]
    waiting += [name for name, member in status.members.items() if member.get("pending_restart")]
    if waiting and not unfinished:
        unfinished = [f"Changes aren't applied on {', '.join(sorted(set(waiting)))}. Run site.yml."]
    rows += [Row("Unfinished", text, True) for text in unfinished] or [Row("Unfinished", "nothing")]
    healthy = not any(row.problem for row in rows)
    title = f"{topology['cluster']} is " + ("healthy." if healthy else "NOT healthy. The problems are marked with !")
    lines = [f"{'!' if row.problem else ' '} {row.label:<13}{row.text}" for row in rows]
    opening = "Clients don't write here, because this is a standby." if status.standby else status.clients.verdict()
    return {"healthy": healthy, "lines": [opening, title, *lines, status.verdict()]}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    given = json.loads(base64.b64decode(sys.stdin.read()))
    answers = {name: json.loads(answer) for name, answer in given["hosts"].items() if answer}
    layout = json.loads(Path(sys.argv[1], "topology.json").read_text(encoding="utf-8"))
    print(json.dumps(report(layout, answers, given["unfinished"])))
