"""Runs the steps of import.yml, as root. Every step can be repeated. See IMPORT.md.

pg-ha-import status             shows the import's progress and lag
pg-ha-import host               describes this host
pg-ha-import check [METHOD]     compares the source with the hosts that standard input describes. Changes nothing
pg-ha-import begin METHOD       records a new import
pg-ha-import copy               copies the data, or only the files for a physical copy
pg-ha-import stop SOURCE        stops this member, to follow the source. With "none", to become an empty cluster
pg-ha-import lead               starts this member before the others
pg-ha-import follows            waits until every member follows the source
pg-ha-import cut-over           stops writes on the source, and opens the cluster
pg-ha-import back               undoes a copy, or reopens the source after the cutover
pg-ha-import mark | end         stops site.yml from running, or lets it run again
"""

import contextlib
import fcntl
import json
import os
import shutil
import signal
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from pg_ha import config, import_logical, import_physical, import_survey, patroni, servers
from pg_ha.import_check import METHODS, OLDEST, Check
from pg_ha.logins import APPLICATION_PASSWORD
from pg_ha.servers import NAME, Row, Server, quoted
from pg_ha.system import Failure, dispatch, run, utc, write

STATE = Path("/var/lib/pg-ha/import.json")
# While this file exists, the preflight check stops site.yml and the other playbooks.
PENDING = Path("/var/lib/pg-ha/pending/import")
COPIER = Path("/run/pg-ha-import.pid")
ROLE_PASSWORDS = Path("/etc/pg-ha/role_passwords")
# The cutover only starts if the cluster can catch up within this many seconds.
NEARLY = 20

# The phases: copying, following, cutting-over (the source is closed), committed (the cluster has everything),
# open (the cluster accepts writes), done, and reverted.
state: Row = {}


def load() -> None:
    state.clear()
    state.update(json.loads(STATE.read_text()) if STATE.exists() else {})


def save(**changes: object) -> None:
    state.update(changes)
    write(STATE, json.dumps(state))


def alone(step: Callable[[], None]) -> Callable[[], None]:
    """A step outlives an interrupted playbook, so the next run waits for it."""

    def locked() -> None:
        with STATE.with_suffix(".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            load()
            step()

    return locked


def usable_locales() -> list[str]:
    """PostgreSQL only sees a locale that was installed before it started."""
    cluster, usable = servers.cluster(), []
    for name in run("locale", "-a").split():
        with contextlib.suppress(Failure):
            cluster.ask("SELECT set_config('lc_monetary', %s, true)", name)
            usable.append(name)
    return usable


def host() -> None:
    folder = Path("/usr/share/postgresql", config.section("postgresql").path("bin_dir").parent.name, "extension")
    facts = {
        "name": config.section("host").text("name"),
        "address": config.section("host").text("address"),
        "locales": usable_locales(),
        "extensions": [path.stem for path in folder.glob("*.control")],
        "glibc": str(os.confstr("CS_GNU_LIBC_VERSION")).split()[-1],
        "free": shutil.disk_usage(import_physical.data().parent).free,
        "role": import_physical.role(),
        "standby": PENDING.exists(),
        "import": state,
    }
    print(json.dumps(facts))


def check(method: str = "") -> None:
    if method not in ("", *METHODS):
        raise Failure(f"There is no method {method}. Use one of {', '.join(METHODS)}.")
    source = servers.source()
    if int(source.value("SHOW server_version_num")) < OLDEST * 10000:
        raise Failure(f"The source is older than PostgreSQL {OLDEST}. Move it with pg_dump and psql instead.")
    found = import_survey.survey(source) | {"admits_replicas": import_survey.admits_replicas(source)}
    passwords = (
        dict(line.split() for line in ROLE_PASSWORDS.read_text().splitlines()) if ROLE_PASSWORDS.exists() else {}
    )
    passwords[config.section("cluster").text("application_user")] = APPLICATION_PASSWORD.read_text().strip()
    passwords["replicator"] = patroni.environment()["PATRONI_REPLICATION_PASSWORD"]
    hosts = [json.loads(line) for line in sys.stdin if line.startswith("{")]
    admitted = [*config.section("import").texts("roles"), *passwords]
    print(json.dumps(Check(found, import_survey.survey(servers.cluster()), hosts, passwords, admitted).report(method)))


def begin(method: str) -> None:
    source = servers.source()
    found = [one for one in import_survey.databases(source) if one["datname"] != "postgres"]
    if import_survey.tables(source, "postgres"):
        found += [one for one in import_survey.databases(source) if one["datname"] == "postgres"]
    state.clear()
    save(
        phase="copying",
        method=method,
        bytes=sum(database["bytes"] for database in found),
        limits={database["datname"]: database["datconnlimit"] for database in found},
        timeline=servers.cluster().value("SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)"),
        source={
            "host": source.login["host"],
            "port": source.login.get("port", "5432"),
            "ssl": source.value("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"),
            "tls": config.section("cluster").flag("tls"),
        },
    )


def same_source() -> Server:
    source = servers.source()
    known = state["source"]
    if (source.login["host"], source.login.get("port", "5432")) != (known["host"], known["port"]):
        raise Failure(f"This import is from {known['host']}:{known['port']}, but secrets/source names another server.")
    return source


def copy() -> None:
    if state["phase"] != "copying":
        return
    COPIER.write_text(str(os.getpid()))
    source, cluster = same_source(), servers.cluster()
    if state["method"] == "physical":
        # After the members have been stopped, the files are in use or about to be.
        if not import_physical.ORIGINAL.exists():
            import_physical.fetch(source)
        return
    if state["method"] == "logical":
        import_logical.copy(source, cluster, state, save)
    else:
        import_logical.copy_roles(source, cluster)
    save(phase="following")


def follows() -> None:
    members = len(config.section("patroni").texts("members"))
    while import_physical.streaming() < members:
        time.sleep(2)
    if state["phase"] == "copying":
        save(phase="following")


def status() -> None:
    if state.get("phase") not in ("copying", "following"):
        print(f"The import is {state['phase']}." if state else "This host has no import.")
        return
    said = [f"{state['method'].capitalize()} import of {state['bytes'] >> 20} MB: {state['phase']}."]
    with contextlib.suppress(Failure, OSError):
        if import_physical.partial().exists():
            said.append(f"{run('du', '-sm', import_physical.partial()).split()[0]} MB copied.")
        elif state["method"] == "logical":
            size = "SELECT sum(pg_database_size(oid)) FROM pg_database WHERE datname = ANY(%s)"
            said.append(f"{int(servers.cluster().value(size, list(state['limits'])) or 0) >> 20} MB copied.")
            said.append(f"{import_logical.waiting(servers.cluster(), state)} tables to go.")
    slots = """SELECT wal_status, pg_current_wal_lsn() - coalesce(confirmed_flush_lsn, restart_lsn) AS lag
        FROM pg_replication_slots WHERE starts_with(slot_name, %s)"""
    found = same_source().ask(slots, NAME) if state["method"] != "dump" else []
    if any(slot["wal_status"] == "lost" for slot in found):
        said.append("The source has dropped WAL that the copy needs. Run stage=back, then copy again.")
    elif found:
        said.append(f"Lag: {max(int(slot['lag'] or 0) for slot in found) >> 10} kB.")
    print(" ".join(said))


def require_ready(source: Server, cluster: Server) -> None:
    """Refuses a cutover while the source still accepts writes, if the cutover would fail or take long."""
    if import_physical.role() not in ("leader", "standby_leader"):
        name = config.section("host").text("name")
        raise Failure(f"The import runs on {name}, which no longer leads. Switch over to it, or run stage=back.")
    known = {*state["limits"], "postgres"}
    added = [database["datname"] for database in import_survey.databases(source) if database["datname"] not in known]
    if added:
        raise Failure(f"The source has new databases: {', '.join(added)}. Run stage=back, then copy again.")
    if state["method"] == "physical":
        import_physical.catch_up(source, cluster, NEARLY)
    elif state["method"] == "logical":
        import_logical.require_unchanged(source, cluster, state)
        import_logical.catch_up(source, NEARLY)


def drain(source: Server, cluster: Server) -> str:
    """Closes the source and brings the rest over. Returns the proof that everything has arrived."""
    source.close_to_writes(list(state["limits"]))
    if source.ask("SELECT 1 FROM pg_prepared_xacts"):
        raise Failure("The source has prepared transactions. Commit them or roll them back.")
    for database in state["limits"] if state["method"] != "dump" else ():
        unlogged = import_survey.relations(source, database, "relkind = 'r' AND relpersistence = 'u'")
        if filled := import_survey.with_rows(source, database, unlogged):
            raise Failure(f"The unlogged table {filled[0]} in {database} now has rows, which would be lost.")
    if state["method"] == "physical":
        return import_physical.catch_up(source, cluster, 60)
    return import_logical.finish(source, cluster, state)


def complete_cluster(cluster: Server) -> None:
    """Creates what a new cluster gets at its first start, and what site.yml adds."""
    user, database = (config.section("cluster").text(key) for key in ("application_user", "database"))
    if not cluster.ask("SELECT 1 FROM pg_roles WHERE rolname = %s", user):
        cluster.ask(f"CREATE ROLE {quoted(user)} LOGIN")
    if not cluster.ask("SELECT 1 FROM pg_database WHERE datname = %s", database):
        cluster.ask(f"CREATE DATABASE {quoted(database)} OWNER {quoted(user)}")
        cluster.ask(f"REVOKE ALL ON DATABASE {quoted(database)} FROM PUBLIC")
    for command in ("logins repair", "pooler setup", "metrics setup", "roles keep"):
        program, verb = f"/usr/local/sbin/pg-ha-{command}".split()
        if Path(program).exists():
            run(program, verb)


def cut_over() -> None:
    source, cluster = same_source(), servers.cluster()
    if state["phase"] == "following":
        require_ready(source, cluster)
        save(phase="cutting-over", closed=time.time())
    if state["phase"] == "cutting-over":
        try:
            save(proof=drain(source, cluster), phase="committed")
        except Failure as failure:
            source.open_to_writes(state["limits"])
            save(phase="following")
            raise Failure(f"{failure} The source accepts writes again.") from None
    if state["phase"] == "committed":
        if state["method"] == "physical":
            import_physical.promote(cluster)
        import_logical.unsubscribe(cluster)
        cluster.open_to_writes(state["limits"])
        complete_cluster(cluster)
        save(phase="open", opened=time.time())
    if state["phase"] == "open":
        release(source)
        if state["method"] != "physical":
            import_logical.prepare_for_queries(cluster, state)
        save(phase="done")
    print(f"{state['proof']} Writes stopped for {state['opened'] - state['closed']:.1f} s.")


def release(source: Server) -> None:
    """Removes what the copy has added to the source, other than the role replicator."""
    if state["method"] == "logical":
        import_logical.unpublish(source, state)
    source.drop_slots()


def back() -> None:
    source, cluster = same_source(), servers.cluster()
    if state["phase"] in ("committed", "open"):
        raise Failure("The cutover isn't complete. Run stage=cutover again first.")
    if state["phase"] in ("done", "reverted"):
        if import_physical.role() != "leader":
            raise Failure(f"Switch over to {config.section('host').text('name')} first, which ran the import.")
        cluster.close_to_writes(list(state["limits"]))
        source.open_to_writes(state["limits"])
        save(phase="reverted")
        print(
            f"The source accepts writes again, with everything up to {utc(state['closed'])}. "
            "Later writes exist only in the cluster, whose imported databases are now closed."
        )
        return
    if state["phase"] == "cutting-over":
        source.open_to_writes(state["limits"])
    if state["method"] == "physical":
        for folder in (import_physical.partial(), import_physical.complete()):
            shutil.rmtree(folder, ignore_errors=True)
    else:
        import_logical.unsubscribe(cluster)
        for database in state["limits"]:
            import_logical.drop_database(cluster, database)
        complete_cluster(cluster)
    release(source)
    STATE.unlink()
    print("The copy is gone, and the source has kept every write.")


def go_back() -> None:
    """Ends a copy that is still running. A cutover is waited for instead."""
    if state["phase"] == "copying":
        with contextlib.suppress(OSError, ValueError):
            copier = int(COPIER.read_text())
            if b"pg-ha-import" in Path(f"/proc/{copier}/cmdline").read_bytes():
                os.killpg(os.getpgid(copier), signal.SIGTERM)
    alone(back)()


def end() -> None:
    if import_physical.ORIGINAL.exists():
        import_physical.restore_config()
        run("systemctl", "reload", "patroni.service")
    PENDING.unlink(missing_ok=True)


def main(words: Sequence[str]) -> None:
    verbs: dict[str, Callable[..., object]] = {
        "status": status,
        "host": host,
        "check": check,
        "begin": begin,
        "copy": alone(copy),
        "stop": lambda source: import_physical.stop(None if source == "none" else json.loads(source)),
        "lead": import_physical.lead,
        "follows": follows,
        "cut-over": alone(cut_over),
        "back": go_back,
        "mark": PENDING.touch,
        "end": end,
    }
    dispatch(__doc__, verbs, words, load)
