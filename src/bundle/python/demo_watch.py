"""The demo's client: writes, reads and waits through the VIP, prints what it sees, and relays the published ports.

Its settings are the environment variables in compose.yaml.
"""

import itertools
import os
import signal
import subprocess
import sys
import threading
import time
import uuid
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, field
from pathlib import Path

import psycopg2

SHARED = Path("/shared")
TRIES_PER_SECOND = 2
SHORTEST_OUTAGE = 1.5
# A host reports every second, but can wait 2 s for Patroni.
SILENT_SECONDS = 3.5
# The waiting query is short and repeats, because a long one would hold back your own CREATE INDEX CONCURRENTLY.
QUERY_SECONDS = 5
# After writes have resumed, a query gets this long before it counts as still waiting.
GRACE_SECONDS = 10
AWAY = ("no answer", "stopped", "unplugged")

Roles = dict[str, list[str]]


def read_roles(hosts: list[str]) -> Roles:
    roles = {host: ["no answer"] for host in hosts}
    for host in hosts:
        with suppress(FileNotFoundError):
            file = SHARED / "status" / host
            words = file.read_text(encoding="utf-8").split()
            if words == ["stopped"] or time.time() - file.stat().st_mtime < SILENT_SECONDS:
                roles[host] = words
    return roles


def having(roles: Roles, word: str) -> str:
    return "+".join(host for host, words in roles.items() if word in words)


def query(connection: str, statement: str, *values: object) -> list[int]:
    with closing(psycopg2.connect(connection)) as session, session, session.cursor() as cursor:
        cursor.execute(statement, values)
        return [row[0] for row in cursor]


def in_background(work: Callable[..., None], *arguments: object) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()


@dataclass
class Probe:
    """Repeats an attempt on new connections, and notes the gaps between its successes."""

    last: float = 0
    outages: list[tuple[float, float]] = field(default_factory=list)
    lock: threading.Lock = field(default_factory=threading.Lock)

    def repeat(self, attempt: Callable[[int], object]) -> None:
        # Each attempt has its own thread, so that a hanging one doesn't lengthen the outage.
        for number in itertools.count():
            if threading.active_count() < 60:
                in_background(self.once, attempt, number)
            time.sleep(1 / TRIES_PER_SECOND)

    def once(self, attempt: Callable[[int], object], number: int) -> None:
        with suppress(psycopg2.Error):
            attempt(number)
            with self.lock:
                now = time.monotonic()
                if self.last and now - self.last > SHORTEST_OUTAGE:
                    self.outages.append((self.last, now))
                self.last = now

    def state(self, name: str, now: float) -> str:
        if not self.last:
            return f"no {name} yet"
        return f"{name} OK" if now - self.last <= SHORTEST_OUTAGE else f"NO {name.upper()} for {now - self.last:.0f} s"

    def longest_gap(self, since: float, now: float) -> float:
        return max((end - start for start, end in [*self.outages, (self.last or since, now)] if end > since), default=0)


@dataclass
class Ledger:
    """The commits that the server has confirmed to this run of the client."""

    connection: str
    run: str = field(default_factory=lambda: str(uuid.uuid4()))
    confirmed: set[int] = field(default_factory=set)

    def write(self, number: int) -> None:
        query(
            self.connection,
            "CREATE TABLE IF NOT EXISTS demo_commits (run uuid, number int);"
            "INSERT INTO demo_commits VALUES (%s, %s) RETURNING number",
            self.run,
            number,
        )
        self.confirmed.add(number)

    def loss(self) -> str:
        confirmed = self.confirmed.copy()
        lost = confirmed - set(query(self.connection, "SELECT number FROM demo_commits WHERE run = %s", self.run))
        return f"Lost so far: {len(lost)} of {len(confirmed)} commits."


@dataclass
class WaitingQuery:
    """A session that is always waiting for the leader's reply."""

    connection: str
    sent: float = 0
    errors: list[float] = field(default_factory=list)
    session: int = 0

    def start(self) -> None:
        """Opens a new session. The old one can hang for hours, and is ignored from now on."""
        self.session += 1
        self.sent = 0
        in_background(self.keep_waiting, self.session)

    def keep_waiting(self, number: int) -> None:
        while self.session == number:
            with suppress(psycopg2.Error), closing(psycopg2.connect(self.connection)) as session:
                session.autocommit = True
                while self.session == number:
                    self.sent = time.monotonic()
                    session.cursor().execute("SELECT pg_sleep(%s)", [QUERY_SECONDS])
            if self.session == number and self.sent:
                self.errors.append(time.monotonic())
                self.sent = 0
            time.sleep(1 / TRIES_PER_SECOND)

    def hangs(self, now: float) -> bool:
        return bool(self.sent) and now - self.sent > QUERY_SECONDS + SHORTEST_OUTAGE

    def error_since(self, began: float) -> float | None:
        # The session can break just before the last write is noted.
        return next((max(error - began, 0) for error in self.errors if error > began - 1 / TRIES_PER_SECOND), None)

    def fate(self, began: float, now: float) -> str:
        error = self.error_since(began)
        if error is not None:
            return f"error after {error:.0f} s"
        if self.hangs(now):
            return f"STILL WAITING after {now - began:.0f} s"
        return "not interrupted" if self.sent else "wasn't connected"


@dataclass
class Client:
    ledger: Ledger
    writes: Probe
    reads: Probe | None
    queries: dict[str, WaitingQuery]

    def line(self, roles: Roles, now: float) -> str:
        parts = [f"leader {having(roles, 'leader') or 'none':<4}", f"VIP on {having(roles, 'vip') or 'none':<4}"]
        parts.append(self.writes.state("write", now))
        if self.reads:
            parts.append(self.reads.state("read", now))
        parts += [f"query hangs ({name})" for name, one in self.queries.items() if one.hangs(now)]
        parts += [f"({word}: {hosts})" for word in AWAY if (hosts := having(roles, word))]
        return "  ".join(parts)

    def summary(self, now: float) -> list[str]:
        """Describes the outages since the last summary, once the queries have failed or had their time."""
        if not self.writes.outages or now - self.writes.last > SHORTEST_OUTAGE:
            return []
        outages = list(self.writes.outages)
        # A busy laptop can cause a short gap just before an experiment, so the longest outage starts the clock.
        began, _ = max(outages, key=lambda outage: outage[1] - outage[0])
        ended = outages[-1][1]
        if now - ended < GRACE_SECONDS and any(one.error_since(began) is None for one in self.queries.values()):
            return []
        gaps = " and ".join(f"{end - start:.0f} s" for start, end in outages)
        lines = [f"Writes stopped for {gaps}. {self.ledger.loss()}"]
        if self.reads:
            gap = self.reads.longest_gap(began, now)
            lines.append(f"Reads stopped for {gap:.0f} s." if gap > SHORTEST_OUTAGE else "Reads kept working.")
        del self.writes.outages[: len(outages)]
        return lines + [f"Waiting query, {name}: {one.fate(began, now)}" for name, one in self.queries.items()]

    def watch(self, hosts: list[str]) -> None:
        while True:
            now = time.monotonic()
            print(time.strftime("%T"), self.line(read_roles(hosts), now))
            with suppress(psycopg2.Error):
                if summary := self.summary(now):
                    print("\n".join(f"==> {line}" for line in summary))
                    for one in self.queries.values():
                        if one.hangs(now):
                            one.start()
            time.sleep(1)


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    subprocess.run(["ip", "address", "replace", os.environ["ADDRESS"] + "/24", "dev", "eth0"], check=True)
    for target in os.environ["RELAYS"].split():
        listen = f"TCP4-LISTEN:{target.split(':')[1]},fork,reuseaddr,nodelay"
        # Option 6:18 is TCP_USER_TIMEOUT, which covers unacknowledged data.
        timeouts = "connect-timeout=3,keepalive,keepidle=10,keepintvl=5,setsockopt-int=6:18:15000"
        subprocess.Popen(["socat", listen, f"TCP4:{target},nodelay,{timeouts}"], stderr=subprocess.DEVNULL)
    print("Starting. If no write works within two minutes, run: docker compose logs pg1")
    while not (SHARED / "status").exists():
        time.sleep(0.2)
    os.chdir(SHARED / "secrets")
    os.environ["PGPASSWORD"] = Path("application").read_text(encoding="utf-8").strip()
    ours, read_port = os.environ["CONNECTION"], os.environ.get("READ_PORT")
    queries = {"default settings": WaitingQuery(os.environ["DEFAULT_CONNECTION"]), "our settings": WaitingQuery(ours)}
    client = Client(Ledger(ours), Probe(), Probe() if read_port else None, queries)
    in_background(client.writes.repeat, client.ledger.write)
    if client.reads:
        # libpq uses the last value of each option.
        replicas = f"{ours} port={read_port} target_session_attrs=any"
        in_background(client.reads.repeat, lambda _: query(replicas, "SELECT 1"))
    for one in queries.values():
        one.start()
    client.watch(os.environ["HOSTS"].split())


if __name__ == "__main__":
    main()
