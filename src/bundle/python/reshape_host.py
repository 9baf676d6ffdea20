"""Runs one step of reshape.yml on a host, as root. Every step can run twice, and prints only what it changed.

reshape_host.py STEP PLAN HOST    PLAN is the output of reshape_plan.py, as base64

The survey runs before any file is installed, so this program needs no other module of the bundle.
"""

import base64
import json
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar
from urllib.parse import urlsplit

Json = dict[str, Any]
T = TypeVar("T")

PENDING = Path("/var/lib/pg-ha/pending")
IMPORT = Path("/var/lib/pg-ha/import.json")
PATRONI = Path("/etc/patroni/config.yml")
ETCD = Path("/etc/default/etcd")
ETCD_JOIN = Path("/etc/default/etcd-join")
# Written before the cutover, so that the cutover has nothing to look up.
CANDIDATE = Path("/run/pg-ha-candidate")
MOST_LAG_MB = 16


class Failure(Exception):
    """An error with a message for the administrator."""


def run(*words: str, seconds: float | None = 330) -> str:
    try:
        done = subprocess.run(
            words, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=seconds, check=False, cwd="/"
        )
    except (subprocess.TimeoutExpired, FileNotFoundError) as problem:
        raise Failure(str(problem)) from None
    if done.returncode:
        raise Failure(f"{' '.join(words[:3])}: {(done.stderr + done.stdout).strip()}")
    return done.stdout.strip()


def attempt(action: Callable[[], T]) -> T | None:
    try:
        return action()
    except Failure:
        return None


def until(what: str, seconds: int, action: Callable[[], T | None]) -> T:
    """Repeats an action until it returns something."""
    end = time.monotonic() + seconds
    while True:
        reason = ""
        try:
            if found := action():
                return found
        except Failure as problem:
            reason = f": {problem}"
        if time.monotonic() > end:
            raise Failure(f"waited {seconds} s for {what}{reason}")
        time.sleep(1)


def active(unit: str) -> bool:
    return attempt(lambda: run("systemctl", "is-active", unit)) is not None


def serve(unit: str) -> None:
    if said := run("pg-ha-serve", unit):
        print(said)


def disable(unit: str) -> None:
    if active(unit) or attempt(lambda: run("systemctl", "is-enabled", unit)) == "enabled":
        run("systemctl", "disable", "--now", unit)
        print(f"stopped {unit}")


def sql(statement: str) -> str:
    return run("runuser", "-u", "postgres", "--", "psql", "--port=5432", "-XAtq", "-c", statement)


def leads() -> bool:
    return active("patroni.service") and attempt(lambda: sql("SELECT pg_is_in_recovery()")) == "f"


def members() -> list[Json]:
    """Returns Patroni's members. Host is an address without the port."""
    found: list[Json] = json.loads(run("hactl", "list", "-f", "json", seconds=30) or "[]")
    return [
        {**member, "Host": member["Host"].split(":")[0], "Role": member["Role"].replace("Standby Leader", "Leader")}
        for member in found
    ]


def etcdctl(*words: str, at: list[str] | None = None) -> str:
    wrapper = shutil.which("pg-ha-etcdctl")
    urls = ",".join(f"{'https' if wrapper else 'http'}://{address}:2379" for address in at or ["127.0.0.1"])
    return run(wrapper or "etcdctl", f"--endpoints={urls}", "--command-timeout=5s", *words)


def etcd_members(at: list[str] | None = None) -> dict[str, Json]:
    """Returns the members by address. A member has no name until it has started."""
    found = json.loads(etcdctl("member", "list", "-w", "json", at=at))["members"]
    return {str(urlsplit(member["peerURLs"][0]).hostname): member for member in found}


def etcd_folder(cluster: str) -> Path:
    return Path("/var/lib/etcd", cluster, "member")


def restarts(new_config: str) -> list[str]:
    """Returns the settings that will change, or have changed, and that only a restart applies."""
    import yaml  # Only database hosts have this library.

    live = yaml.safe_load(run("hactl", "show-config", seconds=30))
    before, after = yaml.safe_load(PATRONI.read_text(encoding="utf-8")), yaml.safe_load(new_config)
    shared = live["postgresql"]["parameters"]
    old = {**shared, **before["postgresql"]["parameters"]}
    new = {**shared, **after["bootstrap"]["dcs"]["postgresql"]["parameters"], **after["postgresql"]["parameters"]}
    # pg-ha-cluster keeps the level while a logical slot exists.
    if any(slot and "plugin" in slot for slot in (live.get("slots") or {}).values()):
        new["wal_level"] = old["wal_level"]
    rows = sql("SELECT name, pending_restart FROM pg_settings WHERE context = 'postmaster'").splitlines()
    # A promotion removes the recovery settings from the file, which leaves them pending. Patroni ignores that too.
    found = [row.split("|") for row in rows if not row.startswith(("listen_addresses|", "recovery_target"))]
    return [name for name, pending in found if pending == "t" or str(old.get(name)) != str(new.get(name))]


def before_joining(data: Path) -> Json:
    """Returns what decides whether an imported server can become a database host."""
    facts: Json = {
        "free": shutil.disk_usage(next(folder for folder in (data, *data.parents) if folder.exists())).free,
        "foreign_data": any(data.glob("*")) and not shutil.which("hactl"),
    }
    if IMPORT.exists():
        facts["import"] = json.loads(IMPORT.read_text(encoding="utf-8")).get("phase")
    if active("patroni.service"):
        facts["bytes"] = attempt(lambda: int(sql("SELECT sum(pg_database_size(oid)) FROM pg_database")))
    return facts


def survey(given: Json, _: str) -> None:
    facts: Json = {
        "data": Path(given["data_dir"], "PG_VERSION").exists(),
        "etcd_data": any(etcd_folder(given["cluster"]).glob("wal/*.wal")),
        "haproxy": active("haproxy.service"),
        **before_joining(Path(given["data_dir"])),
    }
    claim = Path("/etc/pg-ha/claim")
    if vip := re.search(r"VIP ([0-9.]+)", claim.read_text() if claim.exists() else ""):
        facts["vip"] = bool(run("ip", "-o", "address", "show", "to", vip[1]))
    if active("patroni.service"):
        facts["members"] = attempt(members)
        facts["paused"] = "pause: true" in (attempt(lambda: run("hactl", "show-config", seconds=30)) or "")
        facts["simple"] = attempt(listens_everywhere)
        facts["restarts"] = given["config"] and attempt(lambda: restarts(given["config"]))
    if active("etcd.service"):
        facts["etcd_members"] = list(attempt(etcd_members) or {})
    print(json.dumps(facts))


def candidate(plan: Json, found: list[Json]) -> str | None:
    """Returns the best member that stays. In synchronous mode, Patroni only accepts a synchronous replica."""
    staying = {plan["addresses"][name] for name, roles in plan["roles"].items() if "postgresql" in roles}
    confirming = [member for member in found if member["Role"] in ("Sync Standby", "Quorum Standby")]
    # Earlier files lack this command.
    damaged = (attempt(lambda: run("/usr/local/sbin/pg-ha-cluster", "damaged")) or "").split()
    ready = [
        (member["Member"] in damaged, lag, member["Member"])
        for member in confirming or found
        if member["Role"] != "Leader"
        and member["Host"] in staying
        and member["State"] in ("running", "streaming")
        and not member.get("Tags", {}).get("nofailover")
        and isinstance(lag := member.get("Lag in MB", member.get("Replay Lag")), int)
        and lag <= MOST_LAG_MB
    ]
    return str(min(ready)[-1]) if ready else None


def switch_over(plan: Json, host: str, to: str) -> None:
    """Pooled clients can't wait here, because this host leaves or restarts its PgBouncer."""
    if shutil.which("pg-ha-switchover"):
        try:
            run("pg-ha-switchover", "plain", to)
        except Failure as problem:
            if leads():
                raise Failure(f"{problem} Run reshape.yml again.") from None
    else:
        switch_over_with_older_files(plan, host, to)
    print(f"switched over to {to}")


def switch_over_with_older_files(plan: Json, host: str, to: str) -> None:
    """A host that leaves doesn't get the new files."""
    leader = host if plan["roles"][host] else host.removeprefix("former-")
    # Patroni doesn't retry this write to etcd, for example after its token for an etcd with logins has expired.
    for _ in range(3):
        said = run("hactl", "switchover", plan["cluster"], "--leader", leader, "--candidate", to, "--force")
        if "failed to write failover key" not in said:
            break
    # patronictl exits successfully even if Patroni rejects the switchover.
    if "Switchover failed" in said and leads():
        raise Failure(said[said.index("Switchover failed") :].splitlines()[0] + ". Run reshape.yml again.")


def retire(plan: Json, host: str) -> None:
    if "patroni.service" in plan["stop"][host] and leads():
        sql("CHECKPOINT")
        switch_over(plan, host, until("a replica that can take over", 90, lambda: candidate(plan, members())))
        until("this host to step down", 60, lambda: not leads())
    for unit in plan["stop"][host]:
        disable(unit)


def trim_etcd(plan: Json, _: str) -> None:
    found = etcd_members()
    for address in found.keys() - set(plan["etcd_members"]):
        status = json.loads(etcdctl("endpoint", "status", "-w", "json"))[0]["Status"]
        # A handover avoids an election.
        if status["leader"] == found[address]["ID"]:
            etcdctl("move-leader", f"{status['header']['member_id']:x}", at=[address])
        remove_member(found[address], plan["voters"])


def remove_member(member: Json, at: list[str]) -> None:
    # etcd refuses changes until its members have been connected for five seconds.
    until("etcd to remove a member", 30, lambda: etcdctl("member", "remove", f"{member['ID']:x}", at=at))
    print(f"removed {member['peerURLs'][0]} from etcd")


def set_aside(folder: Path) -> None:
    if folder.exists():
        print(f"moved {folder} to {folder.rename(folder.with_name(f'removed-{int(time.time())}'))}")


def retire_etcd(plan: Json, _: str) -> None:
    disable("etcd.service")
    set_aside(etcd_folder(plan["cluster"]))


def drop_slots(plan: Json, _: str) -> None:
    """Patroni keeps an absent member's slot for member_slots_ttl, so shorten that until the slots are gone."""
    removed = plan["removed"]
    until("the removed members to expire", 180, lambda: all(one["Host"] not in removed.values() for one in members()))
    slots = ", ".join(f"'{re.sub('[.-]', '_', name)}'" for name in removed)
    query = f"SELECT count(*) FROM pg_replication_slots WHERE slot_name IN ({slots})"
    usual = re.search(r"(?m)^member_slots_ttl: (\S+)$", run("hactl", "show-config"))
    if usual and sql(query) != "0":
        run("hactl", "edit-config", "--force", "-q", "-s", "member_slots_ttl=1")
        try:
            until("Patroni to drop the slots", 90, lambda: sql(query) == "0")
        finally:
            run("hactl", "edit-config", "--force", "-q", "-s", f"member_slots_ttl={usual[1]}")
        print(f"dropped the slots {slots}")


def join_etcd(plan: Json, host: str) -> None:
    """Adds this host as a learner, which doesn't count towards the quorum until it has caught up."""
    address, folder = plan["addresses"][host], etcd_folder(plan["cluster"])
    others = [voter for voter in plan["voters"] if voter != address]
    settings = dict(line.split("=", 1) for line in ETCD.read_text().splitlines() if line.startswith("ETCD_"))
    member = etcd_members(others).get(address)
    if member is None or not any(folder.glob("wal/*.wal")):
        run("systemctl", "stop", "etcd.service")
        set_aside(folder)
        if member is not None:
            remove_member(member, others)
        peer = f"--peer-urls={settings['ETCD_INITIAL_ADVERTISE_PEER_URLS']}"
        said = until("etcd to add a member", 60, lambda: etcdctl("member", "add", host, "--learner", peer, at=others))
        ETCD_JOIN.write_text("".join(re.findall(r"(?m)^ETCD_INITIAL_CLUSTER(?:_STATE)?=.*\n", said + "\n")))
        print("joined etcd")
    if active("etcd.service"):
        spare_restart(settings)
    else:
        serve("etcd.service")
    member = etcd_members(others)[address]
    if member.get("isLearner"):
        until("the new member to catch up", 120, lambda: etcdctl("member", "promote", f"{member['ID']:x}", at=others))
    ETCD_JOIN.unlink(missing_ok=True)


def spare_restart(settings: dict[str, str]) -> None:
    """A member with data ignores ETCD_INITIAL_*, so a new list of members alone needs no restart."""
    pid, started = (
        run("systemctl", "show", "--value", "--timestamp=unix", "-p", name, "etcd.service")
        for name in ("MainPID", "ExecMainStartTimestamp")
    )
    running = Path(f"/proc/{pid}/environ").read_text().split("\0")
    authority = settings.get("ETCD_TRUSTED_CA_FILE")
    if all(f"{name}={value}" in running for name, value in settings.items() if "_INITIAL_" not in name) and (
        authority is None or Path(authority).stat().st_mtime <= int(started[1:]) + 1
    ):
        (PENDING / "restart:etcd.service").unlink(missing_ok=True)


def admit(plan: Json, host: str) -> None:
    """A new replica needs its pg_hba lines. A new Keepalived that hears no peer would take the VIP as well."""
    if active("patroni.service") and (PENDING / "reload:patroni.service").exists():
        run("systemctl", "reload", "patroni.service")
        print("reloaded patroni.service")
    if "keepalived" in plan["roles"][host] and active("keepalived.service"):
        serve("keepalived.service")


def listens_everywhere() -> bool:
    return sql("SHOW listen_addresses") == "0.0.0.0"


def convert(plan: Json, host: str) -> None:
    """Starts HAProxy. In the simple design, PostgreSQL and PgBouncer occupy the VIP's ports on every database host."""
    roles = plan["roles"][host]
    if "postgresql" in roles and leads() and listens_everywhere():
        return
    serve("pg-ha-firewall.service")
    if "postgresql" in roles and until("PostgreSQL", 300, lambda: sql("SELECT 1")) and listens_everywhere():
        run("systemctl", "reload", "patroni.service")
        waiting = "SELECT name FROM pg_settings WHERE name = 'listen_addresses' AND pending_restart"
        until("Patroni to reload", 90, lambda: sql(waiting) or not listens_everywhere())
        if listens_everywhere():
            run("hactl", "restart", plan["cluster"], host, "--role", "replica", "--force", seconds=None)
        until("PostgreSQL to restart", 300, lambda: not listens_everywhere())
        run("pg-ha-cluster", "settled", "300", seconds=None)
        print("restarted PostgreSQL")
    if "pgbouncer" in roles and "0.0.0.0:6432" in run("ss", "-Hltn"):
        run("systemctl", "restart", "pgbouncer.service")
        print("restarted pgbouncer.service")
    if "haproxy" in roles and not active("haproxy.service"):
        run("systemctl", "daemon-reload")
        serve("haproxy.service")


def get_ready(plan: Json, host: str) -> None:
    CANDIDATE.unlink(missing_ok=True)
    if "postgresql" in plan["roles"][host] and leads() and listens_everywhere():
        sql("CHECKPOINT")
        CANDIDATE.write_text(until("a replica that can take over", 120, lambda: candidate(plan, members())))


def cut_over(plan: Json, host: str) -> None:
    """Runs on all hosts at once, so that the VIP moves during the switchover."""
    if CANDIDATE.exists():
        try:
            switch_over(plan, host, CANDIDATE.read_text())
        finally:
            # Not earlier, because PostgreSQL needs the VIP to tell waiting clients that their sessions end.
            run("systemctl", "stop", "--no-block", "keepalived.service")
            # If this host still leads, HAProxy must be able to reach it.
            serve("pg-ha-firewall.service")
            run("systemctl", "reload", "patroni.service")
    elif "haproxy" in plan["roles"][host]:
        changed = PENDING / "reload:keepalived.service"
        if changed.exists() or not active("keepalived.service"):
            run("systemctl", "restart", "keepalived.service")
            changed.unlink(missing_ok=True)
            print("restarted keepalived.service")
    if "haproxy" not in plan["roles"][host]:
        disable("keepalived.service")


STEPS: dict[str, Callable[[Json, str], None]] = {
    step.__name__.replace("_", "-"): step
    for step in (survey, retire, trim_etcd, retire_etcd, drop_slots, join_etcd, admit, convert, get_ready, cut_over)
}

if __name__ == "__main__":
    if len(sys.argv) != 4 or sys.argv[1] not in STEPS:
        sys.exit(__doc__)
    os.environ.update(LC_ALL="C.UTF-8", LANGUAGE="", NO_PROXY="*")
    os.environ["PATH"] = f"/usr/local/sbin:/usr/sbin:/sbin:{os.environ['PATH']}"
    try:
        STEPS[sys.argv[1]](json.loads(base64.b64decode(sys.argv[2])), sys.argv[3])
    except Failure as failure:
        sys.exit(str(failure))
