"""Restores backups on this host. The playbooks run these steps as root. TIME is described in restore.yml.
A backup's label can follow it.

  pg-ha-restore progress       shows what a running restore, rehearsal or table recovery is doing
  pg-ha-restore flush          on the leader: archives the WAL written so far
  pg-ha-restore plan TIME      shows which backup would be used; changes nothing
  pg-ha-restore rehearse TIME  restores a copy alongside the cluster, counts its rows and leaves it running
  pg-ha-restore discard        stops and deletes that copy
  pg-ha-restore recover TIME   restores a copy that will replace the cluster
  pg-ha-restore swap           with Patroni stopped: moves the data aside and puts a recovered copy in its place
  pg-ha-restore replica ...    builds a replica for Patroni
  pg-ha-restore step ...       runs one of the other steps of the playbooks
"""

import contextlib
import fcntl
import hashlib
import json
import os
import shutil
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from pg_ha import archiver, config, copies, head_start, last_wal, member, phases, space, tables
from pg_ha.copies import AUTO, COMPLETE, REHEARSAL, REPLACEMENT, TABLES, Copy, data, moment_of, plan, plan_for_cluster
from pg_ha.jobs import Job, Request, report
from pg_ha.repository import SEGMENT, Chain, Repository, patiently, position, state
from pg_ha.system import CommandFailure, Failure, become_postgres, dispatch, leads, sql, sync

KINDS = ("cluster", "rehearsal", "table")
# The exit status if a job is running for another request.
BUSY = 3
# Returns a statement for each table, which counts its rows.
COUNTS = (
    "SET search_path = pg_catalog; "
    "SELECT coalesce(json_agg(format('SELECT %L, count(*) FROM %s;', oid::regclass, oid::regclass)), '[]') "
    "FROM pg_class WHERE relkind IN ('r', 'p') AND relpersistence = 'p' AND oid >= 16384"
)


def cores() -> int:
    return config.section("postgresql").number("cores")


@contextlib.contextmanager
def working_on(copy: Copy) -> Iterator[None]:
    """Continues as postgres, and keeps other commands away from the copy."""
    become_postgres()
    with (state() / f"{copy.name}.lock").open("a+", encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            lock.seek(0)
            raise Failure(
                f"Another pg-ha-restore (process {lock.read()}) is working on {copy.folder}. Wait for it, or stop it."
            ) from None
        lock.truncate(0)
        lock.write(str(os.getpid()))
        lock.flush()
        yield


def flush() -> None:
    become_postgres()
    # An empty cluster on new hosts has nothing to add to the backups.
    if leads() and sql("SELECT system_identifier FROM pg_control_system()") == Repository().system:
        # Recovery stops at the first commit after its target, so such a commit must exist.
        sql("SET synchronous_commit = local; SELECT pg_logical_emit_message(true, 'pg-ha', '')")
        archiver.archive_open_file()
        archiver.await_repair()
        archiver.require_sole_writer(Repository())


def show_plan(planner: Callable[..., copies.Plan], target: str, label: str, *replaced: Copy) -> None:
    become_postgres()
    folders = tuple(copy.folder for copy in replaced)
    chosen = planner(target, *folders, label=label)
    print(chosen, space.room_for_wal(space.free_in(data().parent, folders) - chosen.chain.backup["info"]["size"]))


def count_rows(counts: list[str], *, damaged: bool) -> list[str]:
    """In a damaged backup, a table that can't be read must not hide the others. Halving the list finds it."""
    try:
        return [f"{line} rows" for line in REHEARSAL.sql("".join(counts), "-F", ": ").splitlines()]
    except CommandFailure as failure:
        if not damaged:
            raise
        if len(counts) == 1:
            table = counts[0].rpartition(" FROM ")[2].removesuffix(";")
            return [f"{table}: can't be read. {str(failure).rpartition('ERROR:')[2].strip()}"]
    half = len(counts) // 2
    return count_rows(counts[:half], damaged=True) + count_rows(counts[half:], damaged=True)


def rehearse(target: str, label: str = "") -> None:
    with working_on(REHEARSAL):
        began = time.monotonic()
        chosen = plan(target, REHEARSAL.folder, label=label)
        REHEARSAL.discard()
        REHEARSAL.fetch(chosen.chain.backup, max(1, cores() // 2))
        # Archiving stays off, because the copy's timeline must never reach the repository.
        last = REHEARSAL.replay(chosen, {})
        print(chosen, last, f"Restored in {time.monotonic() - began:.0f} s.", sep="\n")
        query = "SELECT json_agg(datname ORDER BY datname) FROM pg_database WHERE datallowconn AND NOT datistemplate"
        for database in json.loads(REHEARSAL.sql(query)):
            report(f"Counting the rows in {database}.")
            os.environ["PGDATABASE"] = database
            try:
                lines = count_rows(sorted(json.loads(REHEARSAL.sql(COUNTS))), damaged=bool(chosen.damage))
            except CommandFailure as failure:
                if not chosen.damage:
                    raise
                print(f"{database} can't be read. {failure}")
                continue
            for line in lines:
                print(f"{database}.{line}")


def delete(*unwanted: Copy) -> None:
    for copy in unwanted:
        with working_on(copy):
            copy.discard()


def discard() -> None:
    if os.getuid() == 0:
        Job("rehearsal").stop()
    # The copy of an unfinished restore.yml belongs to that playbook.
    unfinished = member.record().get("phase") in phases.REVERSIBLE
    delete(REHEARSAL, *(() if unfinished else (REPLACEMENT, COMPLETE)))


def discard_unfinished() -> None:
    """Stops a running rehearsal or table recovery. A finished rehearsal's copy stays."""
    rehearsing = Job("rehearsal").runs()
    if rehearsing:
        Job("rehearsal").stop()
    Job("table").stop()
    delete(TABLES, *([REHEARSAL] if rehearsing else []))


def current_passwords() -> dict[str, str]:
    lines = Path("/etc/patroni_env.conf").read_text(encoding="utf-8").splitlines()
    words = dict(line.split("=", 1) for line in lines if "=" in line)
    application = Path("/etc/patroni/application_password").read_text(encoding="utf-8").strip()
    return {
        "replicator": words["PATRONI_REPLICATION_PASSWORD"],
        "rewind_user": words["PATRONI_REWIND_PASSWORD"],
        config.section("cluster").text("application_user"): application,
    }


def require_archived(request: Request, system: str | None) -> None:
    if request.get("lacks") or system in request["unarchived"]:
        until = f", which reach {max(request['lacks'])}" if request.get("lacks") else ""
        raise Failure(
            f"The leader couldn't archive its last changes{until}. "
            "Fix archiving, or accept losing them with -e to=reachable."
        )


def recover(request: Request) -> None:
    """Prepares the copy that will replace the cluster's data. See phases.recovery for the request."""
    target, label, passwords = request["to"], request.get("label", ""), current_passwords()
    identity = json.dumps([moment_of(target) or target, label, request["mark"], passwords])
    ready = hashlib.sha256(identity.encode()).hexdigest()
    with working_on(REPLACEMENT):
        if COMPLETE.note().get("ready") == ready:
            print(COMPLETE.note()["last"])
            return
        chosen = patiently(lambda: plan_for_cluster(target, REPLACEMENT.folder, COMPLETE.folder, label=label))
        system = chosen.chain.repository.system
        require_archived(request, system)
        COMPLETE.discard()
        REPLACEMENT.fetch(chosen.chain.backup, cores())
        if not request["replay"]:
            return
        # PostgreSQL picks the first timeline without a history file, and the repository might lack the newest ones.
        if copies.control(data(), "Database system identifier") == system:
            for history in data().glob("pg_wal/*.history"):
                shutil.copy(history, REPLACEMENT.folder / "pg_wal")
        # Without an archive_command, the new timeline's WAL stays in pg_wal until Patroni starts.
        last = REPLACEMENT.replay(chosen, {"archive_mode": "on"})
        if target == "latest" and system not in request.get("closed", []):
            last += " Any later commits aren't in the archive, so this restore lacks them."
        last = f"{last} {chosen.damage}".strip()
        # The passwords might have changed since the recovery target.
        REPLACEMENT.sql(
            "SET log_statement = none; SET log_min_error_statement = panic;"
            + "".join(f'ALTER ROLE "{role}" PASSWORD {tables.literal(word)};' for role, word in passwords.items())
        )
        report("Writing the copy to disk.")
        REPLACEMENT.pg_ctl("stop", "-m", "fast")
        (REPLACEMENT.folder / f"{AUTO}.kept").rename(REPLACEMENT.folder / AUTO)
        (REPLACEMENT.folder / member.SHARED).unlink(missing_ok=True)
        REPLACEMENT.set_note(ready=ready, last=last)
        REPLACEMENT.folder.rename(COMPLETE.folder)
        sync(data().parent)
        print(last)


def prepare_replica(request: Request) -> None:
    with working_on(REPLACEMENT):
        head_start.prepare(request["to"], cores(), request.get("label", ""))


def recover_table(request: Request) -> None:
    with working_on(TABLES):
        tables.recover(request["to"], request["database"], request["table"])


def replica(*options: str) -> None:
    """Fails unless the repository has WAL up to the leader's position. The replica would otherwise wait forever."""
    become_postgres()
    leader = next(option for option in options if option.startswith("--connstring=")).split("=", 1)[1]
    system, timeline, lsn, _ = sql("IDENTIFY_SYSTEM", "-d", leader + " replication=true").split("|")
    # Without a prepared copy, Patroni can clone the leader at once.
    repository = patiently(Repository) if head_start.is_prepared() else Repository()
    if repository.system != system:
        raise Failure("The repository has no backup of this cluster.")
    if head_start.is_prepared():
        with working_on(REPLACEMENT):
            head_start.adopt(int(timeline), position(lsn))
        return
    chain = Chain(repository, int(timeline))
    if chain.backup.get("error"):
        raise Failure("The last backup might have damaged pages that the leader lacks.")
    # The leader keeps the last few WAL files anyway.
    if chain.wal()[0] < position(lsn) // SEGMENT - 4:
        raise Failure("The archived WAL doesn't reach the leader's position.")
    copies.unpack(chain.backup, data(), cores())
    (data() / "recovery.signal").unlink()


def progress() -> None:
    running = [f"{job.kind}: {job.progress()}" for job in map(Job, KINDS) if job.runs()]
    record = member.record()
    if record and record["phase"] != "done":
        running.append(f"The restore to {record['target']} is in the phase '{record['phase']}'.")
    print("\n".join(running) or "Nothing is being restored on this host.")


def given() -> Request:
    """Reads a playbook's request. Unlike arguments, standard input passes through Ansible unchanged."""
    return dict(json.load(sys.stdin))


def decide() -> None:
    request = given()
    print(json.dumps(phases.decide(request["members"], request["to"], again=request["again"])))


def check_table() -> None:
    request = given()
    become_postgres()
    print(tables.check(request["to"], request["database"], request["table"]))


def launch(kind: str) -> None:
    request = given()
    job = Job(kind)
    if kind == "cluster":
        kept = {"lacks": request.get("lacks", []), "label": request.get("label", "")}
        request = phases.recovery(request["members"], request["to"], stopped=request["stopped"]) | kept
        # The start time keeps a copy from an earlier restore from being reused.
        request["mark"] += f" {member.record()['began']}"
    elif job.runs() and job.request() != request:
        print(f"Another run is still busy: {job.progress()} Wait for it, or run {phases.CANCEL}.", file=sys.stderr)
        sys.exit(BUSY)
    job.start(request)
    job.wait()


def launch_replica(target: str, label: str = "") -> None:
    Job("cluster").start({"to": target, "label": label, "replica": member.record()["began"]})


def recover_now(target: str, label: str = "") -> None:
    recover({"to": target, "label": label, "mark": str(time.time()), "replay": True, "unarchived": []})


def run_job(kind: str) -> None:
    jobs: dict[str, Callable[[Request], None]] = {
        "cluster": lambda request: prepare_replica(request) if request.get("replica") else recover(request),
        "rehearsal": lambda request: rehearse(request["to"], request.get("label", "")),
        "table": recover_table,
    }
    jobs[kind](Job(kind).request())


STEPS: dict[str, Callable[..., object]] = {
    "status": lambda: print(json.dumps(member.status())),
    "decide": decide,
    "check-rehearsal": lambda target, label="": show_plan(plan, target, label, REHEARSAL),
    "check-table": check_table,
    "check-cancel": lambda: print(phases.check_cancel(given()["members"])),
    "launch": launch,
    "launch-replica": launch_replica,
    "wait": lambda kind: Job(kind).wait(),
    "begin": member.begin,
    "checkpoint": member.checkpoint,
    "stop": member.stop,
    "archive-rest": last_wal.archive,
    "unarchived": last_wal.print_unarchived,
    "commit": member.commit,
    "lead": member.lead,
    "start": member.rejoin,
    "finish": member.finish,
    "undo": member.undo,
    "restart": member.restart,
    "discard-unfinished": discard_unfinished,
}

VERBS: dict[str, Callable[..., object]] = {
    "progress": progress,
    "flush": flush,
    "plan": lambda target, label="": show_plan(plan_for_cluster, target, label, REPLACEMENT, COMPLETE),
    "rehearse": rehearse,
    "discard": discard,
    "recover": recover_now,
    "swap": member.swap,
    "replica": replica,
    "step": lambda *words: dispatch(__doc__, STEPS, words),
    "job": run_job,
}


def main(words: list[str]) -> None:
    os.chdir("/")
    if words[:1] != ["replica"]:
        os.environ["PGOPTIONS"] = copies.SESSION
    dispatch(__doc__, VERBS, words)
