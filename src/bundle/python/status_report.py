"""Turns the output of status_host.py into the screen of status.yml. Runs on the administrator's machine.

status_report.py BUNDLE_DIR    reads the hosts' answers and the unfinished work from standard input, as base64 of JSON
"""

from __future__ import annotations

import base64
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from status_election import MB, Json
from status_facts import Row, Status
from status_failover import advice, verdict
from status_settings import SAFE_LIMITS, settings, sql_remedy
from status_storage import archiving, backups, full_disks, identity, pages, resources, span

# About a second of a gigabit link. Synchronous commits wait behind this WAL, and asynchronous ones are at risk.
FAR_BEHIND = 100 * MB
ROLES = {"sync_standby": ", synchronous", "quorum_standby": ", in the quorum"}
PROGRAMS = {"stopped": "systemd", "member": "Patroni", "postgresql": "PostgreSQL", "keepalived": "Keepalived"}


def access(status: Status) -> Iterator[Row]:
    if status.standby:
        return
    clients = status.clients
    for error, names in clients.failures.items():
        yield Row("Clients", f"{clients.address} fails from {', '.join(names)}: {error}", True)
    if not clients.attempts:
        yield Row("Clients", f"no database host could try {clients.address}", True)
    elif not clients.failures:
        yield Row("Clients", f"{status.topology['application_user']} reaches the leader at {clients.address}")
    if status.works and clients.confirms is None:
        yield Row("Commits", f"{status.leader} didn't say whether its replicas confirm them", True)
    elif status.works and not clients.confirms:
        yield Row("Commits", "the replicas didn't confirm the leader's latest WAL within 5 s", True)
    if status.server:
        used, most = clients.connections
        yield Row("Connections", f"{used} of {most} in use on {status.leader}", clients.exhausted)
    if clients.exhausted:
        yield Row("What helps", "Close idle sessions, or shrink the applications' pools. See pg_stat_activity.")


def locks(status: Status) -> Iterator[Row]:
    if not (blocked := status.server.get("blocked")):
        return
    text = f"waiting sessions on {status.leader}: {blocked['sessions']}, the first for {span(blocked['seconds'])}"
    if status.clients.confirms is False:
        # Ending a session that waits for a replica would make its unconfirmed commit visible.
        yield Row("Locks", f"{text}. Commits that wait for a replica keep their locks, so end no session.", True)
    else:
        behind = "".join(f", behind process {pid}" for pid in blocked["behind"][:1])
        yield Row("Locks", f'{text}{behind}. See "Queries hang" in TROUBLESHOOTING.md.', True)


def hosts(status: Status) -> Iterator[Row]:
    for name in (host["name"] for host in status.topology["hosts"]):
        if name not in status.facts("stopped") and name not in status.late("stopped"):
            yield Row("Host", f"{name} doesn't answer. Check that it runs, and that SSH and sudo work.", True)
        elif stopped := status.seen[name]["stopped"]:
            yield Row("Host", f"{name} doesn't run {', '.join(stopped)}. See systemctl status there.", True)
        if slow := [program for key, program in PROGRAMS.items() if name in status.late(key)]:
            yield Row("Host", f"no answer in time from {', '.join(slow)} on {name}. Check its load.", True)


def leadership(status: Status) -> Iterator[Row]:
    if stale := " and ".join(status.stale):
        yield Row("Leader", f"{status.leader}, but {stale} also accepts writes, without the leader lock", True)
        yield Row("What helps", f"Stop the stale leader now. On {stale}, run:")
        yield Row("", "systemctl stop --no-block patroni; systemctl kill -s KILL patroni")
        yield Row("", "Starting Patroni there erases the commits that only this host has, so copy its data first.")
    elif len(status.writers) > 1:
        yield Row("Leader", f"{' and '.join(status.writers)} accept writes. See TROUBLESHOOTING.md at once.", True)
    elif status.is_undecided():
        yield Row("Leader", f"{status.leader or 'unknown'}, and PostgreSQL gave no answer in time", True)
    elif not status.server:
        yield Row("Leader", f"{status.leader}, but its PostgreSQL doesn't answer" if status.leader else "none", True)
    elif not status.works:
        yield Row("Leader", f"{status.leader}, but it is read-only. See journalctl -u patroni there.", True)
    else:
        yield Row("Leader", status.leader + (", read-only, because this is a standby" if status.standby else ""))
    yield from advice(status)
    if status.cluster.get("pause"):
        yield Row("Failover", "off, because the cluster is in maintenance mode", True)
    elif armed := status.facts("watchdog").get(status.leader):
        yield Row("Watchdog", f"armed on {status.leader}")
    elif armed is False and status.leader in status.writers:
        # Failover works without it, and containers can't have one, so the cluster stays healthy.
        yield Row("Watchdog", f'NOT armed on {status.leader}. See "The watchdog" in OPERATIONS.md.')
    if status.topology["vip"]:
        holders = [name for name, holds in status.facts("vip").items() if holds]
        # During a physical import, a cluster without a second site has no VIP.
        wanted = [] if status.standby and not status.topology["paired"] else [status.leader]
        wrong = len(holders) != 1 if status.named("haproxy") else holders != wanted
        yield Row("VIP", f"{status.topology['vip']['address']} on {' and '.join(holders) or 'no host'}", wrong)
        if len(holders) > 1 and status.named("haproxy"):
            spare = next(name for name in holders if name != status.leader)
            yield Row("VIP", "these hosts don't hear each other, so clients keep losing their sessions", True)
            yield Row("What helps", f"Stop Keepalived on {spare} until the link between them works again.")
        for name, refusal in status.facts("keepalived").items():
            if refusal and not status.has_stopped(name, "keepalived"):
                yield Row("VIP", refusal, True)


def replication(status: Status) -> Iterator[Row]:
    for name in status.replicas:
        member = status.members.get(name, {})
        if name in status.catching_up:
            yield Row("Replica", f"{name} is catching up, {status.unsent[name] / MB:.0f} MB left", True)
        elif name in status.lags and member.get("state") == "starting":
            # pg_rewind can ask for WAL that an idle leader hasn't written yet (PostgreSQL, libpq_source.c).
            yield Row("Replica", f"{name} streams, but is still starting", True)
            writer = "the leading site's leader" if status.standby else status.leader
            yield from status.unless_out_of_space(sql_remedy(writer, "CHECKPOINT").text)
        elif name in status.lags:
            role = ROLES.get(member.get("role", ""), "")
            text = f"{name} streams, {status.lags[name] / MB:.1f} MB behind{role}"
            yield Row("Replica", text, status.unsent[name] > FAR_BEHIND or name == status.straggler())
        elif name not in status.seen:
            yield Row("Replica", f"{name} is unreachable", True)
        elif status.has_stopped(name, "patroni"):
            yield Row("Replica", f"{name} is stopped", True)
        elif name in status.writers or status.is_undecided():
            continue
        elif not status.works and status.candidates[name].position:
            yield Row("Replica", f"{name} runs, and waits for a leader")
        elif status.works and not status.standby and status.facts("rejects_wal").get(name):
            # If two leaders in a row chose one timeline number, Patroni sees no reason for a rewind.
            rebuild = f"hactl reinit {status.topology['cluster']} {name} --force"
            yield Row("Replica", f"{name} keeps rejecting the leader's WAL, which doesn't continue its own", True)
            yield from status.unless_out_of_space(
                f"A rebuild erases any commits that only {name} has, so copy its data first.",
                f"On {status.leader}, run: {rebuild}",
            )
        else:
            # A replica calls itself streaming until its own timeout ends.
            state = member.get("state", "unknown").replace("streaming", "no connection to the leader")
            yield Row("Replica", f"{name} isn't seen streaming ({state}). See journalctl -u patroni there.", True)
    for name, answer in status.facts("member").items():
        if answer.get("watchdog_failed"):
            yield Row("Watchdog", f"{name} can't use /dev/watchdog, so it can neither lead nor vote", True)
    if status.replicas and status.config:
        mode = "quorum commit" if status.config.get("synchronous_mode") == "quorum" else "synchronous"
        mode = (mode if status.synchronous else "asynchronous") + (", strict" if status.strict else "")
        none = not status.successors() and not status.is_in_doubt()
        yield Row("Replication", mode + (", but no replica can take over" if none else ""), none)
        if status.lacks_confirmer():
            names = " or ".join(sorted(status.confirmers()))
            until = f"{names} has caught up" if names else "a replica streams that can confirm them"
            yield Row("Commits", f"wait until {until}", True)
            # Patroni's settings can't be changed without etcd.
            if status.lacks_majority():
                yield Row("What helps", status.etcd_remedy())
            # With a second writer, only the wait keeps both from confirming commits.
            elif len(status.writers) < 2:
                yield from status.unless_out_of_space(
                    "Only if you accept a single copy of new commits, run on a database host:",
                    f"hactl edit-config --force -s synchronous_mode=false {SAFE_LIMITS}",
                )


def slots(status: Status) -> Iterator[Row]:
    """Patroni doesn't replace an invalidated slot, but it creates a missing one."""
    members = {re.sub("[-.]", "_", name.lower()): name for name in status.named("postgresql")}
    for host, server in status.facts("postgresql").items():
        for slot in sorted(members.keys() & server.get("invalid_slots", [])):
            yield Row("Slot", f"{members[slot]}'s slot on {host} was invalidated, so it keeps no WAL", True)
            yield from status.unless_out_of_space(f"On {host}, run: pg-ha-cluster renew-slot {slot}")


def etcd(status: Status) -> Iterator[Row]:
    if voters := status.named("etcd"):
        down = [name for name in voters if name not in status.facts("etcd")]
        text = f"{len(voters) - len(down)} of {len(voters)} members healthy"
        if slow := status.slow_etcd():
            text += f", no answer in time from {', '.join(slow)}"
        yield Row("etcd", text + (f". See journalctl -u etcd on {', '.join(down)}." if down else ""), bool(down))
        yield from empty_etcd(status)
    elif status.cluster:
        yield Row("etcd", "your own etcd answers Patroni. Its members aren't checked.")
    if not status.cluster:
        yield Row("Patroni", "no member returned the cluster's state from etcd", True)
    elif cut_off := sorted(status.facts("member").keys() - status.facts("cluster").keys()):
        yield Row("Patroni", f"gets no answer from etcd on {', '.join(cut_off)}", True)
    elif not status.election and status.is_in_doubt():
        yield Row("Patroni", "its keys in etcd couldn't be read in time", True)


def empty_etcd(status: Status) -> Iterator[Row]:
    if empty := " and ".join(name for name, has_data in status.facts("etcd_data").items() if not has_data):
        yield Row("etcd", f"has no data on {empty}. First check that its disk is mounted.", True)
        if status.lacks_majority():
            yield Row("What helps", "If the data is gone, see TROUBLESHOOTING.md.")
        else:
            yield Row("What helps", "If the data is gone, run ansible-playbook reshape.yml -e really=yes")
            yield Row("", "That adds the member to etcd again, and applies this folder's files.")


def other_site(status: Status) -> Iterator[Row]:
    if not status.topology["paired"]:
        return
    if not status.server:
        yield Row("Other site", "unknown without a leader. To see both sites, run promote.yml without options.")
        return
    other: Json = next(iter(status.facts("other_site").values()), {"addresses": [], "leads": False})
    lags = [one["lag"] for one in status.server.get("followers", []) if one["address"] in other["addresses"]]
    if status.standby and status.server.get("source") in other["addresses"]:
        yield Row("Other site", "leads, and this site streams from it")
    elif status.standby:
        yield Row("Other site", "this standby is disconnected from it. See STANDBY.md.", True)
    elif other["leads"]:
        yield Row("Other site", "accepts writes, but this site doesn't follow it. See STANDBY.md.", True)
    elif lags:
        yield Row("Other site", f"the standby streams, {min(lags) / MB:.1f} MB behind")
    else:
        yield Row("Other site", "the standby is disconnected. Run status.yml in its folder.", True)


def report(topology: Json, seen: dict[str, Json], unfinished: list[str]) -> Json:
    if not seen:
        unknown = "No host answers, so it is unknown whether clients can write. Check SSH and sudo."
        return {"healthy": False, "lines": [unknown]}
    status = Status(topology, seen, unfinished)
    # A full disk causes most other problems, so it comes first.
    rows = [*full_disks(status), *access(status), *locks(status)]
    rows += [*leadership(status), *replication(status), *slots(status), *settings(status)]
    rows += [*hosts(status), *etcd(status), *other_site(status)]
    rows += [*pages(status), *backups(status), *archiving(status), *identity(status), *resources(status)]
    waiting = [name for name, pending in status.facts("pending").items() if pending]
    waiting += [name for name, member in status.members.items() if member.get("pending_restart")]
    if waiting and not unfinished:
        unfinished = [f"Changes aren't applied on {', '.join(sorted(set(waiting)))}. Run site.yml."]
    rows += [Row("Unfinished", text, True) for text in unfinished] or [Row("Unfinished", "nothing")]
    healthy = not any(row.problem for row in rows)
    title = f"{topology['cluster']} is " + ("healthy." if healthy else "NOT healthy. The problems are marked with !")
    lines = [f"{'!' if row.problem else ' '} {row.label:<13}{row.text}" for row in rows]
    opening = "Clients don't write here, because this is a standby." if status.standby else status.clients.verdict()
    return {"healthy": healthy, "lines": [opening, title, *lines, verdict(status)]}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    given = json.loads(base64.b64decode(sys.stdin.read()))
    answers = {name: json.loads(answer) for name, answer in given["hosts"].items() if answer}
    layout = json.loads(Path(sys.argv[1], "topology.json").read_text(encoding="utf-8"))
    print(json.dumps(report(layout, answers, given["unfinished"])))
