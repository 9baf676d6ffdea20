"""Makes this site follow the leading one, with a rewind or a new copy. Every step can be repeated."""

import json
import os
import shutil
import sys
import time
from pathlib import Path

import yaml

from pg_ha import activity, config, logins, patroni, site_start, sites
from pg_ha.patroni import Json, ask
from pg_ha.site_link import (
    MARK,
    TERM,
    as_postgres,
    attempt,
    each,
    following,
    other_leader,
    receives,
    replicate,
    reserve_wal,
    slot,
    term,
    until,
)
from pg_ha.site_switch import runs, system
from pg_ha.system import Failure, run, sync, write

# Exists from the time that the old data is put aside until promote.yml ends. A second run keeps the new data.
NEW_COPY = Path("/var/lib/pg-ha/site-copied")
# Patroni populates an empty etcd from this file.
SHARED = "patroni.dynamic.json"
PATIENCE = 180
# Exists once this host knows that both sites have had data. site.yml keeps the same fact in secrets/.
PAIRED = Path("/var/lib/pg-ha/site-paired")
HACTL = "/usr/local/sbin/hactl"
# Ends the permission to rewind if promote.yml is interrupted.
EXPIRY = "pg-ha-site-protect"
# These depend on the number of members, so a site never takes them from the other one.
OWN_SETTINGS = (
    "synchronous_mode",
    "synchronous_mode_strict",
    "synchronous_node_count",
    "primary_start_timeout",
    "primary_stop_timeout",
    "maximum_lag_on_failover",
)
# patronictl can only change settings that exist.
CREATE_SETTINGS = (
    "import sys; from patroni.config import Config; from patroni.dcs import get_dcs; "
    "sys.exit(not get_dcs(Config(sys.argv[1], validator=None)).set_config_value(sys.stdin.read()))"
)


def data() -> Path:
    return config.section("postgresql").path("data_dir")


def partial() -> Path:
    return data().with_name("site-partial")


def leader() -> str:
    return until("the other site's leader. Check the firewall between the sites", 30, other_leader)


def fetch(source: str) -> None:
    """Copies the other site's leader into this host's empty data folder."""
    settings = ask("/config", host=source)
    # A slot that has lost its WAL can't be used again.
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
    # Patroni's other switch, no-slot, doesn't suit this copy, which has to advance the standby's slot.
    checksums = ["--no-verify-checksums"] if "no-verify-checksums" in postgresql["basebackup"] else []
    as_postgres("pg_basebackup", "-w", "-d", " ".join(target), *options, *checksums)
    own = patroni.settings()["bootstrap"]["dcs"]
    settings = {key: value for key, value in settings.items() if key not in ("pause", *OWN_SETTINGS)}
    settings |= {key: own[key] for key in OWN_SETTINGS if key in own}
    (settings.get("slots") or {}).pop(slot(), None)
    settings["standby_cluster"] = sites.standby_cluster()
    settings["postgresql"] |= sites.repairs(allowed=False)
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
    try:
        run("env", f"PGHOST={partial()}", "/usr/local/sbin/pg-ha-extensions", "check")
    except Failure as problem:
        raise Failure(f"This host can't use the copy, so it doesn't become the standby. {problem}") from None
    finally:
        as_postgres("pg_ctl", "stop", "-D", str(partial()), "-m", "fast", "-t", "3600")


def found(*, paired: bool = False, confirmed: bool = False) -> None:
    """Runs before a site without data starts. The second site needs a confirmation to create a cluster."""
    if (data() / "PG_VERSION").exists():
        return
    second = config.section("sites").text("name") == "second"
    if source := other_leader():
        fetch(source)
        PAIRED.touch()
        print("Copied the other site. This site starts as its standby.")
    elif second and not confirmed:
        raise Failure(
            "This host can't reach a leader in the first site. Run site.yml in the folder above first, and open "
            f"ports {config.section('postgresql').number('port')} and "
            f"{config.section('sites').number('patroni_port')} between the sites. If the first site is gone for good, "
            "add -e start_empty=yes, and then restore this site's backups."
        )
    elif each(lambda address: ask("/cluster", host=address, seconds=3)):
        other = "first" if second else "second"
        raise Failure(f"The {other} site runs, but this site has no data. Promote the {other} site with promote.yml.")
    elif second:
        # Settings in etcd override bootstrap.dcs, which would make this site a standby.
        settings = dict(patroni.settings()["bootstrap"]["dcs"])
        del settings["standby_cluster"]
        settings["postgresql"] = settings["postgresql"] | sites.repairs(allowed=True)
        run(sys.executable, "-c", CREATE_SETTINGS, patroni.CONFIG, text=json.dumps(settings), seconds=60)
    elif (paired or PAIRED.exists()) and not confirmed:
        raise Failure(
            "This site has no data, and the second site doesn't answer. That site might have the only copy. "
            "Take over there with promote.yml -e to=second -e fenced=yes, restore the link, and run site.yml again. "
            "To create an empty cluster here instead, add -e start_empty=yes."
        )
    else:
        site_start.PERMIT.touch()


def stored_settings() -> Json:
    """Reads the shared settings from etcd, which also works while Patroni is stopped."""
    return yaml.safe_load(run(HACTL, "show-config", seconds=60)) or {}


def last_settings() -> Json:
    """Returns the shared settings that this host's Patroni saw last."""
    try:
        return dict(json.loads((data() / SHARED).read_text()))
    except (OSError, ValueError):
        return {}


def store(values: dict[str, bool]) -> None:
    changes = [f"--set=postgresql.{name}={json.dumps(value)}" for name, value in values.items()]
    run(HACTL, "edit-config", "--quiet", "--force", *changes, seconds=60)


def protect() -> None:
    if sites.unprotected(stored_settings()):
        store(sites.repairs(allowed=False))


def attach() -> None:
    """Protects whichever site is the standby, even an unhealthy one. Reserves WAL if this site is the standby."""
    settings = attempt(stored_settings) or {}
    others = each(lambda address: ask("/config", host=address, seconds=3))
    if others or sites.follows(settings) or slot() in (settings.get("slots") or {}):
        PAIRED.touch()
    if sites.unprotected(settings):
        store(sites.repairs(allowed=False))
        print("This site is the standby, and no longer rewinds or deletes its data by itself.")
    if exposed := [address for address, theirs in others.items() if sites.unprotected(theirs)]:
        ask("/config", {"postgresql": sites.repairs(allowed=False)}, exposed[0])
        print("The other site is the standby, and no longer rewinds or deletes its data by itself.")
    if sites.follows(settings) and (source := other_leader()) and not is_foreign(source):
        reserve_wal(source)


def is_foreign(address: str) -> bool:
    """Returns whether that host is known to have another system identifier than this one."""
    theirs, ours = ask("/patroni", host=address).get("database_system_identifier"), system()
    return bool(theirs and ours and theirs != ours)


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


def vacate() -> None:
    """Lets site.yml build this standby again, such as with the files for a new major version."""
    leader()
    if (data() / "PG_VERSION").exists() and not sites.follows(last_settings()):
        raise Failure("This site isn't the standby. Use promote.yml with rejoin=copy. Nothing was changed.")
    stop()
    NEW_COPY.unlink(missing_ok=True)
    clear()
    NEW_COPY.unlink()


def forget() -> None:
    name = config.section("cluster").text("name")
    # The old settings in etcd would make the copy a leader, and the system identifier can differ.
    remove = HACTL, "remove", name
    until("the leader lock to expire", PATIENCE, lambda: run(*remove, text=f"{name}\nYes I am aware\n") or "done", 2)


def copy() -> None:
    """Runs once all members have stopped and put their data aside."""
    if not (data() / "PG_VERSION").exists():
        fetch(leader())
    forget()
    run("systemctl", "enable", "--now", "patroni.service")
    try:
        until("this host to follow the other site", 600, lambda: receives() and sites.follows(ask("/config")), 1)
    except Failure as problem:
        NEW_COPY.unlink(missing_ok=True)
        raise Failure(f"{problem} See journalctl -u patroni. The same command now makes a new copy.") from None
    print("This site is a new copy, and follows the other one.")


def rewind_source() -> str:
    source = leader()
    if is_foreign(source):
        raise Failure("The other site holds a different cluster. To see your choices, run promote.yml without options.")
    return source


def reuses_a_timeline(source: str) -> bool:
    """Patroni only compares timeline numbers, so it misses such a fork (rewind.py, _check_timeline_and_lsn)."""
    newest = max(data().glob("pg_wal/????????.history"), default=None)
    if not newest:
        return False
    number = int(newest.stem, 16)
    if number == int(replicate(source, "IDENTIFY_SYSTEM").split("|")[1]) and not sites.follows(last_settings()):
        return True
    theirs = attempt(lambda: replicate(source, f"TIMELINE_HISTORY {number}"))
    return bool(theirs and theirs.partition("|")[2].split() != newest.read_text().split())


def allow_rewind() -> None:
    """Runs before the members restart, because Patroni only looks for a fork at its start if it can rewind."""
    if reuses_a_timeline(rewind_source()):
        raise Failure("Both sites began a timeline with the same number, so a rewind can't work. Use rejoin=copy.")
    attempt(lambda: run("systemctl", "stop", f"{EXPIRY}.timer"))
    run("systemd-run", f"--unit={EXPIRY}", "--collect", "--on-active=10min", "/usr/local/sbin/pg-ha-site", "protect")
    until("etcd in this site", PATIENCE, stored_settings)
    store({"use_pg_rewind": True})


def rewind() -> None:
    """Patroni demotes any leader here, and rewinds each member that has diverged."""
    try:
        source = rewind_source()
        until("Patroni and etcd in this site", PATIENCE, lambda: ask("/config"))
        reserve_wal(source)
        change = following() | {"pause": None, MARK: None, TERM: term(ask("/config", host=source))}
        change["postgresql"]["use_pg_rewind"] = True
        ask("/config", change)
        wait_for_rewinds(source)
    finally:
        protect()
    print("This site follows the other one again.")


def wait_for_rewinds(source: str) -> None:
    deadline = activity.Deadline(PATIENCE)
    while not attempt(lambda: streams(source) and on_timeline_of(source)):
        if deadline.has_passed():
            raise Failure(
                "This site doesn't stream yet. See journalctl -u patroni. If it is still rewinding or replaying WAL, "
                "run the same command again. If the rewind failed or its WAL is gone, use rejoin=copy. "
                "The leading site isn't affected."
            )
        time.sleep(1)


def on_timeline_of(source: str) -> bool:
    """Each member rewinds by itself, so the permission must last until the slowest one has finished."""
    hosts = [source, *(member["host"] for member in ask("/cluster")["members"])]
    answers = [logins.log_in("replication", host, "IDENTIFY_SYSTEM", "replication=true") for host in hosts]
    return len({answer.split("|")[1] for answer in answers}) == 1


def streams(source: str) -> bool:
    ours = {member["name"] for member in ask("/cluster")["members"]}
    standbys = ask("/patroni", host=source).get("replication", [])
    return any(standby["application_name"] in ours and standby["state"] == "streaming" for standby in standbys)
