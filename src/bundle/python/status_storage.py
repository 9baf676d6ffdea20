"""The rows of status.yml about what the hosts store: backups, WAL, certificates and the data itself."""

from __future__ import annotations

from collections.abc import Iterator

from status_facts import FULL_PERCENT, Row, Status

HOUR, DAY = 3600, 86400
# The same limits as in pg-ha-backup and pg-ha-certificates.
OLDEST_BACKUP, CLOCK_SKEW, LONGEST_WAIT, EXPIRES_SOON = 36 * HOUR, HOUR, 300, 30 * DAY
REPOSITORY = "/var/lib/pgbackrest"


def span(seconds: float) -> str:
    for size, unit in ((DAY, "days"), (HOUR, "hours"), (60, "min")):
        if seconds >= 2 * size:
            return f"{seconds // size:.0f} {unit}"
    return f"{max(0, seconds):.0f} s"


def pages(status: Status) -> Iterator[Row]:
    yield from (Row("Pages", damage, True) for damage in status.facts("damage").values() if damage)


def backups(status: Status) -> Iterator[Row]:
    if status.standby or not status.topology["backups"]:
        yield Row("Last backup", "a standby takes none" if status.standby else "these files take no backups")
    elif not (found := next(iter(status.facts("backup").values()), None)):
        yield Row("Last backup", "the repository is slow or unreadable. Run pg-ha-backup status.", True)
    else:
        yield from last_backup(found["ages"], damaged=found["damaged"])


def last_backup(ages: list[float], *, damaged: bool) -> Iterator[Row]:
    past = [age for age in ages if age > -CLOCK_SKEW]
    text = f"{span(min(past))} ago" if past else "none"
    if damaged:
        yield Row("Last backup", f"{text}, but a file failed its page check. Run pg-ha-backup status.", True)
    elif len(past) < len(ages):
        yield Row("Last backup", f"{text}, but one is dated in the future. Run pg-ha-backup status.", True)
    elif not past or min(past) > OLDEST_BACKUP:
        yield Row("Last backup", f"{text}. See journalctl -u pg-ha-backup.", True)
    else:
        yield Row("Last backup", text)


def archiving(status: Status) -> Iterator[Row]:
    if not status.server.get("writable"):
        return
    waiting, last = status.server["waiting_for"], status.server["archived_ago"]
    lost = [name for name, ago in status.facts("wal_lost_ago").items() if ago < DAY]
    if waiting is not None and (status.server["archive_fails"] or waiting > LONGEST_WAIT):
        text = f"broken: WAL has waited for {span(waiting)}. See journalctl -u patroni on {status.leader}."
        yield Row("Archiving", text, True)
        if status.server["archive_fails"] and status.topology["backups"]:
            stuck = status.server["archive_stuck_on"]
            yield Row("What helps", f"Look for {stuck} in that journal. TROUBLESHOOTING.md explains the errors.")
    elif lost:
        yield Row("Archiving", f"WAL was lost in the last day. Run pg-ha-backup check on {lost[0]}.", True)
    elif status.topology["backups"]:
        yield Row("Archiving", "no WAL file yet" if last is None else f"last WAL file {span(last)} ago")


def fullest_disks(status: Status) -> list[tuple[int, str, str]]:
    """Returns the percentage, path and host of each host's fullest disk, the fullest first."""
    found = []
    for name, disks in status.facts("disks").items():
        path, disk = max(disks.items(), key=lambda one: one[1]["percent"])
        found.append((disk["percent"], path, name))
    return sorted(found, key=lambda one: -one[0])


def full_disks(status: Status) -> Iterator[Row]:
    hosts: dict[str, list[str]] = {}
    for used, path, name in fullest_disks(status):
        if used >= FULL_PERCENT:
            hosts.setdefault(path, []).append(name)
            yield Row("Disks", f"{path} on {name} is {used}% full", True)
    if names := ", ".join(hosts.pop(REPOSITORY, [])):
        yield Row("What helps", f"Enlarge the disk on {names}, or expire old backups as in TROUBLESHOOTING.md.")
    for path, those in hosts.items():
        yield Row("What helps", "Enlarge the disk, or delete what you no longer need. To find the largest files:")
        yield Row("", f"On {', '.join(sorted(those))}, run: du -Dxah --threshold=50M {path} | sort -h | tail -n 20")
    if hosts:
        data = status.topology["postgresql"]["data_dir"]
        yield Row("", f"Delete nothing in {data}, in its pg_wal, in /var/lib/etcd or in {REPOSITORY}.")
        yield Row("", 'PostgreSQL starts again by itself. For more ways, see "A disk is full" in TROUBLESHOOTING.md.')


def resources(status: Status) -> Iterator[Row]:
    for used, path, name in fullest_disks(status)[:1]:
        if used < FULL_PERCENT:
            unlimited = status.server.get("limits_temp_files") is False
            risk = '. Without temp_file_limit, one query can fill one: see "A disk is full" in TROUBLESHOOTING.md.'
            yield Row("Disks", f"at most {used}% full ({path} on {name}){risk if unlimited else ''}")
    if ends := status.facts("certificates"):
        left, name = min((left, name) for name, left in ends.items())
        text = f"valid for {span(left)}" if left > 0 else "expired"
        soon = left < EXPIRES_SOON
        yield Row("Certificates", text + (f". Run pg-ha-certificates on {name}." if soon else ""), soon)


def identity(status: Status) -> Iterator[Row]:
    """initdb gives each cluster its own system identifier, and all copies keep it."""
    places = {"etcd": "keys", "the other site": "other_site"} | ({} if status.standby else {"the backups": "backup"})
    systems = status.facts("system") | {
        place: one["system"] for place, key in places.items() for one in status.facts(key).values() if one["system"]
    }
    holders = {system: [name for name in systems if systems[name] == system] for system in systems.values()}
    text = ". ".join(f"{system} in {', '.join(names)}" for system, names in holders.items())
    if len(holders) > 1:
        sites = "the other site" in systems and not any(
            "the other site" in names and set(names) & status.seen.keys() for names in holders.values()
        )
        advice = "Run promote.yml without options." if sites else "See TROUBLESHOOTING.md."
        yield Row("System ID", f"these are different clusters: {text}. Delete no data. {advice}", True)
    elif holders:
        yield Row("System ID", text)
