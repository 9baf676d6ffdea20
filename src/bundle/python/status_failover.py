"""Says why a cluster has no leader and what helps, or whether it would survive losing the one that it has."""

from __future__ import annotations

from collections.abc import Iterator

from status_election import MB, forced_failover
from status_facts import Row, Status

ENTRY_SERVICES = {"haproxy.service", "keepalived.service"}


def rescue(status: Status) -> list[str]:
    """Returns the step that comes before any remedy that promotes a replica."""
    if status.leader:
        return [f"First repair {status.leader}, which might have the only copy of some commits."]
    return status.election.rescue() if status.election else []


def vacancy(status: Status) -> tuple[list[str], list[str]]:
    """Returns why no member takes over from a leader that doesn't work, and what helps."""
    logs = "See journalctl -u patroni on each database host."
    if status.is_undecided():
        return ["unknown: the host can be overloaded, or PostgreSQL can hang"], ["Run status.yml again.", logs]
    if not status.facts("member"):
        return ["Patroni doesn't answer on any host"], [logs]
    if status.lacks_majority():
        return ["Patroni can't reach a majority of etcd's members"], [status.etcd_remedy()]
    if status.cluster.get("pause"):
        steps = [*rescue(status), "Without the old leader, resuming loses the commits that the replicas lack."]
        steps = [*(steps if len(status.named("postgresql")) > 1 else []), "On a database host, run: hactl resume"]
        return ["maintenance mode is on"], ["Run promote.yml without options."] if status.topology["paired"] else steps
    if len(status.named("postgresql")) == 1:
        return ["PostgreSQL doesn't run, and there is no other member"], [logs]
    if not status.election:
        return ["unknown, because Patroni's keys in etcd couldn't be read"], [logs]
    if status.server:
        return [f"{status.leader} has the leader lock, but isn't promoted yet"], ["Run status.yml again.", logs]
    if not (winners := " or ".join(status.successors())):
        remedies = status.election.remedies(status.topology["cluster"])
        return status.election.refusals(), [*rescue(status), *remedies, logs]
    if status.leader in status.facts("member"):
        seconds = status.config.get("primary_start_timeout", 300)
        return [f"Patroni gives {status.leader} {seconds} s for each attempt to start PostgreSQL"], [
            *rescue(status),
            f"See journalctl -u patroni on {status.leader}.",
            *forced_failover(status.topology["cluster"], [status.candidates[name] for name in status.successors()]),
        ]
    waits = f"{winners} takes over once the leader lock is free, within {status.config.get('ttl', 30)} s of a failure"
    return [waits], [f"Run status.yml again. If that changes nothing, s{logs[1:]}"]


def advice(status: Status) -> Iterator[Row]:
    if not status.works:
        causes, steps = vacancy(status)
        # An interrupted operation, such as a restore, can have stopped the cluster on purpose.
        if status.unfinished:
            steps = status.unfinished + (steps if status.facts("member") else [])
        yield from (Row("Why", cause, True) for cause in causes)
        yield from status.unless_out_of_space(*steps)


def obstacle(status: Status) -> str:
    """Returns why clients couldn't work again after the loss of the leader's host."""
    if status.cluster.get("pause") and status.topology["paired"]:
        return "maintenance mode is on, maybe to keep this site closed. Run promote.yml without options to see."
    if not status.works or len(status.writers) > 1:
        hint = "See TROUBLESHOOTING.md." if status.works and not status.stale else 'See "What helps" above.'
        return f"it has no single working leader even now. {hint}"
    if not status.replicas:
        paired = status.topology["paired"]
        return "one server has no automatic failover. See " + ("STANDBY.md." if paired else "OPERATIONS.md.")
    if status.cluster.get("pause"):
        # The operation might have paused the cluster, and rely on that.
        step = "First finish the unfinished operation." if status.unfinished else "Run hactl resume on a database host."
        return f"maintenance mode is on. {step}"
    if status.lacks_majority(without=status.leader):
        return "etcd would have no majority. Bring its other members back."
    if not status.election:
        return "Patroni's keys in etcd couldn't be read, so a failover isn't certain. Run status.yml again."
    if not status.successors():
        return f"no replica can take over. {'. '.join(status.election.refusals())}."
    if full := [name for name in status.successors() if name in status.out_of_space()]:
        return f'{full[0]} could take over, but its disk is full. See "Disks" above.'
    if status.strict and len(status.confirmers().intersection(status.replicas)) < 2:
        return "in strict mode, the next leader's commits would wait for a replica. Start or add another one."
    proxies = status.named("haproxy")
    spares = [name for name in proxies if name != status.leader and status.runs(name, ENTRY_SERVICES)]
    if proxies and not spares:
        return "clients would have no entry point. Start the stopped services on another HAProxy host."
    if proxies and not any(map(status.takes_vip, spares)):
        return 'no other host could take the VIP. See "VIP" above.'
    needed = {"pgbouncer.service"} | (set() if proxies else ENTRY_SERVICES)
    if closed := [name for name in status.successors() if not status.runs(name, needed)]:
        return f"clients couldn't reach {closed[0]} as the leader. Start its stopped services."
    if not proxies and (stuck := [name for name in status.successors() if not status.takes_vip(name)]):
        return f'{stuck[0]} couldn\'t take the VIP as the leader. See "VIP" above.'
    return ""


def verdict(status: Status) -> str:
    if reason := obstacle(status):
        if status.is_in_doubt() and status.replicas:
            return "Some answers didn't come in time, so a failover isn't certain. Run status.yml again."
        return f"The cluster would NOT survive losing its leader now: {reason}"
    names = " or ".join(status.successors())
    loss = "" if status.confirmed or status.standby else " The last commits could be lost."
    if status.confirmed and status.server.get("weak_subscriptions"):
        loss = " A subscription's last rows could be lost."
    if slow := status.straggler():
        loss += f" But commits would then wait until {slow} has caught up on {status.lags[slow] / MB:.0f} MB."
    return f"The cluster would survive losing its leader now: {names} can take over.{loss}"
