"""Makes this site follow the leading one, with a rewind or a new copy. Every step can be repeated."""

import json
import os
import shutil
import time
from pathlib import Path

from pg_ha import config, patroni, sites
from pg_ha.patroni import ask
from pg_ha.site_link import (
    MARK,
    TERM,
    as_postgres,
    attempt,
    each,
    other_leader,
    receives,
    replicate,
    reserve_wal,
    slot,
    term,
    until,
)
from pg_ha.site_switch import runs
from pg_ha.system import Failure, run, sync, write

# Exists from the time that the old data is put aside until promote.yml ends. A second run keeps the new data.
NEW_COPY = Path("/var/lib/pg-ha/site-copied")
# Patroni populates an empty etcd from this file.
SHARED = "patroni.dynamic.json"
PATIENCE = 180


def data() -> Path:
    return config.section("postgresql").path("data_dir")


def partial() -> Path:
    return data().with_name("site-partial")


def leader() -> str:
    return until("the other site's leader. Check the firewall between the sites", 30, other_leader)


def fetch(source: str) -> None:
    """Copies the other site's leader into this host's empty data folder."""
    settings = ask("/config", host=source)
    # A slot that has lost its WAL can't be used again. Patroni creates a new one.
    attempt(lambda: replicate(source, f"DROP_REPLICATION_SLOT {slot()}"))
    reserve_wal(source)
    shutil.rmtree(partial(), ignore_errors=True)
    run("install", "-d", "-o", "postgres", "-g", "postgres", data().parent)
    postgresql = patroni.settings()["postgresql"]
    login = postgresql["authentication"]["replication"]
    target = [f"host={source} user={login['username']}", *(f"{key}={login[key]}" for key in login if "ssl" in key)]
    rate = next(option["max-rate"] for option in postgresql["basebackup"] if "max-rate" in option)
    os.environ["PGPASSWORD"] = patroni.environment()["PATRONI_REPLICATION_PASSWORD"]
    options = f"--pgdata={partial()}", f"--slot={slot()}", "--checkpoint=fast", f"--max-rate={rate}"
    as_postgres("pg_basebackup", "-w", "-d", " ".join(target), *options)
    settings.pop("pause", None)
    (settings.get("slots") or {}).pop(slot(), None)
    settings["standby_cluster"] = sites.standby_cluster()
    for name, text in (("standby.signal", ""), (SHARED, json.dumps(settings))):
        write(partial() / name, text)
        shutil.chown(partial() / name, "postgres", "postgres")
    make_consistent()
    partial().rename(data())
    sync(data().parent)


def make_consistent() -> None:
    """Patroni would take a fresh copy for a crashed leader, and write to it in single-user mode."""
    options = "-c listen_addresses= -c unix_socket_directories=. -c ssl=off -c restore_command= -c primary_conninfo="
    options += f" -c hba_file={partial()}/pg_hba.conf -c ident_file={partial()}/pg_ident.conf"
    log = str(partial().with_suffix(".log"))
    try:
        as_postgres("pg_ctl", "start", "-D", str(partial()), "-l", log, "-t", "86400", "-o", options)
    except Failure:
        raise Failure(f"PostgreSQL can't start the copy. See {log}. The leading site isn't affected.") from None
    as_postgres("pg_ctl", "stop", "-D", str(partial()), "-m", "fast", "-t", "3600")


def found() -> None:
    """Runs before a site without data starts. Only the first site may create a new cluster."""
    if (data() / "PG_VERSION").exists():
        return
    if source := other_leader():
        fetch(source)
        print("Copied the other site. This site starts as its standby.")
    elif config.section("sites").text("name") == "second":
        raise Failure(
            "This host can't reach a leader in the first site. Run site.yml in the folder above first, and open "
            f"ports {config.section('postgresql').number('port')} and "
            f"{config.section('sites').number('patroni_port')} between the sites."
        )
    elif each(lambda address: ask("/cluster", host=address, seconds=3)):
        raise Failure(
            "The second site runs, but this site has no data. Promote the second site with promote.yml first."
        )


def attach() -> None:
    """Reserves WAL for a standby that was installed without Ansible."""
    if sites.follows(attempt(lambda: ask("/config")) or {}) and (source := other_leader()):
        reserve_wal(source)


def stop() -> None:
    # Disable Patroni, so that a reboot doesn't start it.
    run("systemctl", "disable", "--now", "patroni.service")
    # In maintenance mode, Patroni leaves PostgreSQL running.
    if runs():
        as_postgres("pg_ctl", "stop", "-D", str(data()), "-m", "fast", "-t", "300")


def clear() -> None:
    shared = data() / SHARED
    resumed = NEW_COPY.exists() and shared.exists() and sites.follows(json.loads(shared.read_text()))
    if (data() / "PG_VERSION").exists() and not resumed:
        aside = data().with_name(time.strftime("before-rejoin-%Y%m%d-%H%M%S"))
        data().rename(aside)
        sync(data().parent)
        print(f"The previous data is in {aside}.")
    NEW_COPY.touch()


def copy() -> None:
    """Runs once all members have stopped and put their data aside."""
    if not (data() / "PG_VERSION").exists():
        fetch(leader())
    name = config.section("cluster").text("name")
    # The old settings in etcd would make the copy a leader, and the system identifier can differ.
    forget = "/usr/local/sbin/hactl", "remove", name
    until("the leader lock to expire", PATIENCE, lambda: run(*forget, text=f"{name}\nYes I am aware\n") or "done", 2)
    run("systemctl", "enable", "--now", "patroni.service")
    try:
        until("this host to follow the other site", 600, lambda: receives() and sites.follows(ask("/config")), 1)
    except Failure as problem:
        NEW_COPY.unlink(missing_ok=True)
        raise Failure(f"{problem} See journalctl -u patroni. The same command now makes a new copy.") from None
    print("This site is a new copy, and follows the other one.")


def rewind() -> None:
    """Patroni demotes any leader here, and rewinds each member that has diverged."""
    source = leader()
    until("Patroni and etcd in this site", PATIENCE, lambda: ask("/config"))
    reserve_wal(source)
    following = {"standby_cluster": sites.standby_cluster(), "slots": {slot(): None}, "pause": None, MARK: None}
    ask("/config", following | {TERM: term(ask("/config", host=source))})
    end = time.monotonic() + PATIENCE
    while not attempt(lambda: streams(source)):
        if time.monotonic() > end:
            raise Failure(
                "This site doesn't stream yet. See journalctl -u patroni. If it is still rewinding or replaying WAL, "
                "run the same command again. If the WAL that it needs is gone, use rejoin=copy. "
                "The leading site isn't affected."
            )
        time.sleep(1)
    print("This site follows the other one again.")


def streams(source: str) -> bool:
    ours = {member["name"] for member in ask("/cluster")["members"]}
    standbys = ask("/patroni", host=source).get("replication", [])
    return any(standby["application_name"] in ours and standby["state"] == "streaming" for standby in standbys)
