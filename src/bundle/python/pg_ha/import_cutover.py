"""Moves the writes from the source to the cluster, or back. Only one of them accepts writes at any time."""

import contextlib
import math
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from pg_ha import (
    config,
    import_archiving,
    import_closing,
    import_extensions,
    import_logical,
    import_logins,
    import_physical,
    import_proof,
    import_roles,
    import_schema,
    import_source,
    import_survey,
    import_timeout,
    import_traps,
    import_views,
    import_waiting,
    servers,
)
from pg_ha.import_check import holds_data, listed, still_prepared
from pg_ha.import_record import START_OVER, announce, same_source, save, state
from pg_ha.servers import Server, quoted, until
from pg_ha.system import AS_POSTGRES, MEMBER_PORT, Failure, run, utc

SUPERUSER = Path("/etc/patroni/superuser.sql")
# The cutover only starts if the cluster can catch up within this many seconds.
NEARLY = 20
# Long enough for the source to restart.
REOPEN_SECONDS = 60
# A schema that takes longer to read isn't compared again while the source is closed.
SCHEMA_SECONDS = 3
CLOSED = "The source can still be closed to applications. Once it answers, run stage=cutover or stage=back."


def require_leader(*roles: str) -> None:
    if import_physical.role() not in roles:
        name = config.section("host").text("name")
        raise Failure(f"The import runs on {name}, which no longer leads. Switch over to it with hactl switchover.")


@contextlib.contextmanager
def keeping_the_copy() -> Iterator[None]:
    """Adds the way out to a failed check of the source."""
    try:
        yield
    except Failure as failure:
        raise Failure(f"{failure} The copy wasn't changed. {import_source.IF_LOST}") from None


def require_complete(source: Server, cluster: Server) -> None:
    """Refuses if the source has gained data that the method doesn't carry."""
    method = state["method"]
    if method == "logical":
        import_logical.require_same_timeline(cluster)
    require_leader("standby_leader" if method == "physical" else "leader")
    if method != "physical" and (closed := import_survey.closed_databases(source)):
        raise Failure(f"The source now has template or closed databases, which would be lost: {listed(closed)}.")
    for row in import_survey.databases(source):
        name, database = row["datname"], import_survey.contents(source, row)
        if name not in state["limits"]:
            if holds_data(database):
                raise Failure(f"The database {name} on the source isn't part of this copy. {START_OVER}")
        elif method != "dump" and database["unlogged"]:
            raise Failure(
                f"Unlogged tables in {name} now have rows, which would be lost: {listed(database['unlogged'])}."
            )
        elif method == "logical":
            import_logical.require_published(source, database)


def require_standby(cluster: Server) -> None:
    streams = "SELECT 1 FROM pg_stat_replication WHERE usename = 'replicator' AND state = 'streaming'"
    if cluster.value("SHOW synchronous_standby_names") and not cluster.ask(streams):
        raise Failure("No replica is streaming, so the cluster's commits would hang. See hactl list.")


def require_logins(source: Server, cluster: Server) -> None:
    """Includes the users from the start of the copy, because applications are often stopped for the cutover."""
    databases = list(state["limits"])
    earlier = [import_logins.Session(*one) for one in state.get("sessions", [])]
    seen = import_logins.sessions(source, databases)
    seen += [one for one in earlier if one.role not in {now.role for now in seen}]
    if found := list(import_logins.problems(source, cluster, databases, seen, copied=True)):
        if state["method"] == "physical":
            found.append("A changed answers.yaml can only be installed after the cutover, or after stage=back.")
        raise Failure(" ".join([*found[-20:], import_logins.OVERRIDE]))


def get_close(catch_up: Callable[[], object]) -> None:
    """Each round applies what the source wrote during the last one, so the rounds must get shorter."""
    announce("Waiting for the cluster to catch up.")
    last = math.inf
    while last > NEARLY:
        start = time.monotonic()
        catch_up()
        took = time.monotonic() - start
        if took >= last:
            raise Failure(
                f"The source writes faster than the cluster follows, which is {took:.0f} s behind. "
                "Pause bulk jobs, or cut over at a quieter time."
            )
        last = took
    announce("")


def require_ready(source: Server, cluster: Server, *, ignore_logins: bool) -> None:
    """Refuses a cutover that would fail, take long or lock applications out."""
    method, databases = state["method"], source.existing(state["limits"])
    require_complete(source, cluster)
    require_standby(cluster)
    import_closing.require_own_login(source, databases)
    if names := import_survey.prepared(source):
        raise Failure(still_prepared(names))
    traps = [*import_traps.find(source, cluster, databases)]
    traps += import_extensions.find(source, cluster, databases, [import_extensions.on_this_host()])
    if reasons := [trap.reason for trap in traps if method in trap.methods]:
        raise Failure(f"The source has changed since the check: {'; '.join(reasons)}.")
    if method != "physical":
        import_logical.require_replaceable(cluster, databases)
        import_roles.copy(source, cluster)
    if not ignore_logins:
        require_logins(source, cluster)
    if method == "physical":
        get_close(lambda: import_physical.catch_up(source, cluster))
    elif method == "dump":
        with keeping_the_copy():
            import_source.require_intact(source, cluster)
    else:
        start = time.monotonic()
        import_schema.require_same(source, cluster)
        save(large_schema=time.monotonic() > start + SCHEMA_SECONDS)
        import_roles.drop_stale(source, cluster)
        import_logical.store_password(source)
        import_timeout.suspend(cluster)
        get_close(lambda: import_waiting.catch_up(source, cluster))


def prepare(source: Server, cluster: Server, *, ignore_logins: bool, ignore_archiving: bool) -> None:
    """Does the slow work while the source still accepts writes."""
    if not ignore_archiving and (problem := next(import_archiving.problems(source, cluster), None)):
        raise Failure(f"{problem} {import_archiving.OVERRIDE}")
    require_ready(source, cluster, ignore_logins=ignore_logins)
    if state["method"] == "logical":
        import_proof.before_closing(source, cluster)
        import_views.fill(source, cluster)
        # That can take hours.
        require_ready(source, cluster, ignore_logins=ignore_logins)
    limits = source.value("SELECT jsonb_object_agg(datname, datconnlimit) FROM pg_database")
    save(
        limits={name: limits.get(name, limit) for name, limit in state["limits"].items()},
        read_only=import_survey.read_only_databases(source),
        connect=import_closing.to_revoke(source, list(state["limits"])),
        closed_by=source.value("SELECT session_user"),
    )


def wait_for_replicas(cluster: Server) -> None:
    end = cluster.value(
        "SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END"
    )
    behind = "SELECT flush_lsn FROM pg_stat_replication WHERE usename = 'replicator' AND flush_lsn < %s ORDER BY 1"
    until("the replicas to catch up", 300, lambda: not cluster.ask(behind, end), lambda: cluster.ask(behind, end))


def drain(source: Server, cluster: Server) -> str:
    """Closes the source and brings the rest over. Returns the proof that everything has arrived."""
    databases = list(state["limits"])
    import_closing.revoke(source, state.get("connect", {}))
    source.close_to_writes(databases)
    import_closing.require_closed(source, databases)
    if names := source.column("SELECT quote_literal(gid) FROM pg_prepared_xacts"):
        raise Failure(still_prepared(names))
    require_complete(source, cluster)
    if state["method"] == "physical":
        proof = import_physical.catch_up(source, cluster)
    else:
        import_logical.finish(source, cluster)
        proof = import_proof.after_closing(source, cluster)
        if state.get("large_schema"):
            proof += " The schema was last compared just before the source closed."
        else:
            import_schema.require_same(source, cluster)
    # After this, a failover can't lose what the source won't send again.
    wait_for_replicas(cluster)
    require_standby(cluster)
    import_source.require_same_server(source)
    if writers := source.writers(databases):
        raise Failure(f"{listed(writers)} can still write to the source. Stop those sessions.")
    import_closing.require_closed(source, databases)
    return proof


def restore_grants(server: Server) -> None:
    import_closing.restore(server, state.get("connect", {}), state.get("closed_by", ""))


def complete_cluster(cluster: Server) -> None:
    """Creates what a new cluster gets at its first start, and what site.yml adds."""
    user, database = (config.section("cluster").text(key) for key in ("application_user", "database"))
    if not cluster.ask("SELECT 1 FROM pg_roles WHERE rolname = %s", user):
        cluster.ask(f"CREATE ROLE {quoted(user)} LOGIN")
    if not cluster.ask("SELECT 1 FROM pg_database WHERE datname = %s", database):
        cluster.ask(f"CREATE DATABASE {quoted(database)} OWNER {quoted(user)}")
        cluster.ask(f"REVOKE ALL ON DATABASE {quoted(database)} FROM PUBLIC")
    # A physical copy has the source's superuser, without our settings for it.
    if SUPERUSER.exists():
        run(*AS_POSTGRES, "psql", MEMBER_PORT, "-XAtqw", "-v", "ON_ERROR_STOP=1", "-f", SUPERUSER)
    for command in ("pooler setup", "logins repair", "metrics setup", "roles keep"):
        program, verb = f"/usr/local/sbin/pg-ha-{command}".split()
        if Path(program).exists():
            run(program, verb)


def open_cluster(cluster: Server) -> None:
    require_leader("leader", "standby_leader")
    if state["method"] == "physical":
        import_physical.promote(cluster)
    import_logical.unsubscribe(cluster)
    if state["method"] == "dump":
        restore_grants(cluster)
    cluster.open_to_writes(state["limits"], state["read_only"])
    complete_cluster(cluster)


def release(source: Server) -> None:
    """Removes what the copy has added to the source, other than the role replicator."""
    if state["method"] != "dump":
        source.drop_slots()
    if state["method"] == "logical":
        import_logical.unpublish(source)


def reopen(source: Server) -> None:
    """Uses new connections, because the old ones might be why the cutover failed."""
    end = time.monotonic() + REOPEN_SECONDS
    while True:
        try:
            with source.session("-c statement_timeout=10s") as fresh:
                import_source.require_same_server(fresh)
                fresh.open_to_writes(state["limits"], state["read_only"])
                restore_grants(fresh)
            return
        except Failure as failure:
            if time.monotonic() > end:
                raise Failure(f"Reopening the source failed. {sentence(failure)}") from None
            time.sleep(1)


def sentence(error: BaseException) -> str:
    return (str(error) if isinstance(error, Failure | OSError) else repr(error)).rstrip(".") + "."


@contextlib.contextmanager
def leaving(situation: str) -> Iterator[None]:
    """Whatever fails, the administrator must learn which side accepts writes."""
    try:
        yield
    except (Exception, KeyboardInterrupt) as error:
        raise Failure(f"{sentence(error)} {situation}") from None


def drain_or_reopen(source: Server, cluster: Server) -> str:
    try:
        return drain(source, cluster)
    except (Exception, KeyboardInterrupt) as error:
        try:
            reopen(source)
        except (Failure, KeyboardInterrupt) as second:
            raise Failure(f"{sentence(error)} {sentence(second)} {CLOSED} {import_source.IF_LOST}") from None
        # If the disk is full, the next run closes the source again and continues.
        with contextlib.suppress(OSError):
            save(phase="following")
        raise Failure(f"{sentence(error)} The source accepts writes again.") from None


def cut_over(*, ignore_logins: bool = False, ignore_archiving: bool = False) -> None:
    source, cluster = same_source(), servers.cluster()
    untouched = "The cutover hasn't closed the source."
    unfinished = "The source stays closed. Run stage=cutover again to open the cluster."
    if state["phase"] in ("following", "cutting-over"):
        with leaving(untouched if state["phase"] == "following" else CLOSED), keeping_the_copy():
            # A physical copy follows a DROP DATABASE.
            physical = state["method"] == "physical"
            (import_source.require_same_server if physical else import_source.require_same_databases)(source)
    if state["phase"] == "following":
        with leaving(untouched):
            prepare(source, cluster, ignore_logins=ignore_logins, ignore_archiving=ignore_archiving)
            save(phase="cutting-over", closed=time.time())
    if state["phase"] == "cutting-over":
        proof = drain_or_reopen(source, cluster)
        with leaving(unfinished):
            save(phase="committed", proof=proof)
    if state["phase"] == "committed":
        with leaving(unfinished):
            open_cluster(cluster)
            save(phase="open", opened=time.time())
    if state["phase"] == "open":
        with leaving(
            "The cluster accepts writes. Run stage=cutover again to finish. "
            "If the source is lost, add -e source_lost=yes."
        ):
            wait_for_replicas(cluster)
            release(source)
            if state["method"] == "dump":
                import_logical.analyze(cluster)
            notes = import_views.update(cluster) if state["method"] == "logical" else []
            save(phase="done", notes=notes + import_roles.weak_commits(cluster))
    if state["phase"] != "done":
        raise Failure("There is no complete copy. Run stage=copy first.")
    print(state["proof"], f"Writes stopped for {state['opened'] - state['closed']:.1f} s.", *state.get("notes", []))


def require_undecided() -> None:
    if state["phase"] not in ("copying", "following", "cutting-over", "abandoned"):
        raise Failure("The cutover went ahead in the meantime. Run stage=cutover to finish it.")


def abandon() -> None:
    """Undoes a copy. The members of a standby cluster get their own data back afterwards."""
    require_undecided()
    source, cluster = same_source(), servers.cluster()
    with keeping_the_copy():
        if state["phase"] == "cutting-over":
            with leaving(CLOSED):
                import_source.require_same_server(source)
                reopen(source)
            save(phase="following")
        import_source.require_intact(source, cluster)
    save(phase="abandoned")
    if state["method"] == "physical":
        import_physical.discard()
    else:
        require_leader("leader")
        import_logical.unsubscribe(cluster)
        for database in state["created"]:
            import_logical.drop_database(cluster, database)
        # What is created from here on isn't the import's to delete.
        save(created=[])
        import_roles.remove(cluster)
        complete_cluster(cluster)
    release(source)
    print("The source answers and has its databases. The copy is gone.")


def revert() -> None:
    if state["phase"] not in ("done", "reverted"):
        raise Failure("The cutover isn't complete. Run stage=cutover again first.")
    require_leader("leader")
    source = same_source()
    # Don't close the cluster unless the source can take over.
    try:
        import_source.require_same_databases(source)
    except Failure as failure:
        raise Failure(f"{failure} Nothing was changed.") from None
    if state.get("unproven"):
        release(source)
    with leaving("Both sides can be closed now. Run stage=back again."):
        servers.cluster().close_to_writes(list(state["limits"]))
        reopen(source)
    save(phase="reverted")
    print(
        f"The source accepts writes again. The cutover was at {utc(state['closed'])}. "
        "Later writes exist only in the cluster, whose imported databases are now closed."
    )
