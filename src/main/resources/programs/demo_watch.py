"""The demo's client: commits through the VIP, prints a line every second, and relays the published ports.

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
from collections.abc import Mapping
from contextlib import closing, suppress
from dataclasses import dataclass, field
from pathlib import Path

import psycopg2

SHARED = Path("/shared")
WRITES_PER_SECOND = 2
SHORTEST_OUTAGE = 1.5
# A host reports every second, but can wait 2 s for Patroni.
SILENT_SECONDS = 3.5
CAUSES = {"LEADER_POWEROFF": "a failed leader", "LB_POWEROFF": "a failed VIP host", "SWITCHOVER": "a switchover"}

Roles = dict[str, list[str]]


def read_roles(hosts: list[str]) -> Roles:
    roles = {host: ["down"] for host in hosts}
    for host in hosts:
        with suppress(FileNotFoundError):
            file = SHARED / "status" / host
            words = file.read_text(encoding="utf-8").split()
            if words == ["stopped"] or time.time() - file.stat().st_mtime < SILENT_SECONDS:
                roles[host] = words
    return roles


def having(roles: Roles, *wanted: str) -> set[str]:
    return {host for host, words in roles.items() if set(wanted) & set(words)}


def names(hosts: set[str]) -> str:
    return "+".join(sorted(hosts)) or "none"


def forecast(seen: list[Roles], forecasts: Mapping[str, str]) -> str:
    """Names the forecast that fits the roles from before an outage until after it."""
    failed = set().union(*(having(roles, "down") for roles in seen))
    leader = having(seen[0], "leader")
    cause = ""
    if len(failed) > 1 or any(having(roles, "stopped") for roles in seen):
        return "The demo has no forecast for a shutdown, or for several failed hosts."
    if failed & leader:
        cause = "LEADER_POWEROFF"
    elif failed & having(seen[0], "vip"):
        cause = "LB_POWEROFF"
    elif not failed and having(seen[-1], "leader") != leader:
        cause = "SWITCHOVER"
    if cause not in forecasts:
        return "The demo has no forecast for this case."
    expected, longest = forecasts[cause].split()
    return f"The forecast for {CAUSES[cause]} is {expected} s, and at most {longest} s."


@dataclass
class Ledger:
    """The commits that the server has confirmed to this run of the client."""

    connection: str
    run: str = field(default_factory=lambda: str(uuid.uuid4()))
    confirmed: set[int] = field(default_factory=set)
    outages: list[tuple[float, float]] = field(default_factory=list)
    last: float = 0
    rows: int = 0
    lock: threading.Lock = field(default_factory=threading.Lock)

    def query(self, statement: str, *values: object) -> list[int]:
        with closing(psycopg2.connect(self.connection)) as session, session, session.cursor() as cursor:
            cursor.execute(statement, values)
            return [row[0] for row in cursor]

    def write(self, number: int) -> None:
        with suppress(psycopg2.Error):
            [self.rows] = self.query(
                "CREATE TABLE IF NOT EXISTS demo_commits (run uuid, number int);"
                "INSERT INTO demo_commits VALUES (%s, %s); SELECT count(*) FROM demo_commits",
                self.run,
                number,
            )
            with self.lock:
                now = time.monotonic()
                if self.last and now - self.last > SHORTEST_OUTAGE:
                    self.outages.append((self.last, now))
                self.last = now
                self.confirmed.add(number)

    def keep_writing(self) -> None:
        # Each write has its own thread, so that a hanging one doesn't lengthen the outage.
        for number in itertools.count():
            if threading.active_count() < 20:
                threading.Thread(target=self.write, args=[number], daemon=True).start()
            time.sleep(1 / WRITES_PER_SECOND)

    def loss(self) -> str:
        with self.lock:
            confirmed = set(self.confirmed)
        lost = confirmed - set(self.query("SELECT number FROM demo_commits WHERE run = %s", self.run))
        return f"Lost so far: {len(lost)} of {len(confirmed)} confirmed commits."


def line(roles: Roles, write: str) -> str:
    away = having(roles, "down", "stopped")
    return f"leader {names(having(roles, 'leader')):<4}  VIP on {names(having(roles, 'vip')):<4}  {write}" + (
        f"  (down: {names(away)})" if away else ""
    )


def watch(ledger: Ledger, hosts: list[str]) -> None:
    history: dict[float, Roles] = {}
    while True:
        now = time.monotonic()
        history[now] = read_roles(hosts)
        works = now - ledger.last <= SHORTEST_OUTAGE
        write = f"write OK, {ledger.rows} rows" if works else f"NO WRITE for {now - ledger.last:.0f} s"
        print(time.strftime("%T"), line(history[now], write if ledger.last else "starting"))
        # The summary waits until a killed host counts as down.
        if works and ledger.outages and now - ledger.outages[0][1] > SILENT_SECONDS:
            began, ended = ledger.outages[0]
            seen = [roles for moment, roles in history.items() if moment > began - 2]
            with suppress(psycopg2.Error):
                print(f"==> Writes stopped for {ended - began:.0f} s.", forecast(seen, os.environ), ledger.loss())
                ledger.outages.pop(0)
        elif works and not ledger.outages:
            history = dict(list(history.items())[-5:])
        time.sleep(1)


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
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
    ledger = Ledger(os.environ["CONNECTION"])
    threading.Thread(target=ledger.keep_writing, daemon=True).start()
    watch(ledger, os.environ["HOSTS"].split())


if __name__ == "__main__":
    main()
