"""Moves the writes from the source to the cluster, or back. Only one of them accepts writes at any time."""

import contextlib
import time
from collections.abc import Iterator
from pathlib import Path

from pg_ha import config, import_logical, import_physical, import_source, import_survey, servers
from pg_ha.import_check import holds_data, listed
from pg_ha.import_record import START_OVER, same_source, save, state
from pg_ha.servers import Server, quoted, until
from pg_ha.system import Failure, run, utc

# The cutover only starts if the cluster can catch up within this many seconds.
NEARLY = 20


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


def prepare(source: Server, cluster: Server) -> None:
    """Does the slow work while the source still accepts writes, and refuses a cutover that would fail or take long."""
    if state["method"] == "logical":
        import_logical.require_same_schema(source)
    require_complete(source, cluster)
    if state["method"] == "physical":
        import_physical.catch_up(source, cluster, NEARLY)
        return
    import_logical.require_replaceable(cluster, list(state["limits"]))
    import_logical.copy_roles(source, cluster)
    if state["method"] == "logical":
        import_logical.catch_up(source, NEARLY)


def drain(source: Server, cluster: Server) -> str:
    """Closes the source and brings the rest over. Returns the proof that everything has arrived."""
    databases = list(state["limits"])
    source.close_to_writes(databases)
    if source.ask("SELECT 1 FROM pg_prepared_xacts"):
        raise Failure("The source has prepared transactions. Commit them or roll them back.")
    require_complete(source, cluster)
    if state["method"] == "physical":
        proof = import_physical.catch_up(source, cluster, 60)
    else:
        proof = import_logical.finish(source, cluster)
    # After this, a failover can't lose what the source won't send again.
    end = cluster.value(
        "SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END"
    )
    behind = "SELECT 1 FROM pg_stat_replication WHERE usename = 'replicator' AND flush_lsn < %s"
    until("the replicas to catch up", 300, lambda: not cluster.ask(behind, end))
    if writers := source.writers(databases):
        raise Failure(f"{listed(writers)} can still write to the source. Stop those sessions.")
    return proof


def complete_cluster(cluster: Server) -> None:
    """Creates what a new cluster gets at its first start, and what site.yml adds."""
    user, database = (config.section("cluster").text(key) for key in ("application_user", "database"))
    if not cluster.ask("SELECT 1 FROM pg_roles WHERE rolname = %s", user):
        cluster.ask(f"CREATE ROLE {quoted(user)} LOGIN")
    if not cluster.ask("SELECT 1 FROM pg_database WHERE datname = %s", database):
        cluster.ask(f"CREATE DATABASE {quoted(database)} OWNER {quoted(user)}")
        cluster.ask(f"REVOKE ALL ON DATABASE {quoted(database)} FROM PUBLIC")
    for command in ("pooler setup", "logins repair", "metrics setup", "roles keep"):
        program, verb = f"/usr/local/sbin/pg-ha-{command}".split()
        if Path(program).exists():
            run(program, verb)


def open_cluster(cluster: Server) -> None:
    require_leader("leader", "standby_leader")
    if state["method"] == "physical":
        import_physical.promote(cluster)
    import_logical.unsubscribe(cluster)
    cluster.open_to_writes(state["limits"], state["read_only"])
    complete_cluster(cluster)


def release(source: Server) -> None:
    """Removes what the copy has added to the source, other than the role replicator."""
    if state["method"] != "dump":
        source.drop_slots()
    if state["method"] == "logical":
        import_logical.unpublish(source)


def cut_over() -> None:
    source, cluster = same_source(), servers.cluster()
    if state["phase"] in ("following", "cutting-over"):
        with keeping_the_copy():
            # A physical copy follows a DROP DATABASE.
            physical = state["method"] == "physical"
            (import_source.require_same_server if physical else import_source.require_same_databases)(source)
    if state["phase"] == "following":
        try:
            prepare(source, cluster)
        except Failure as failure:
            raise Failure(f"{failure} The cutover hasn't closed the source.") from None
        save(phase="cutting-over", closed=time.time())
    if state["phase"] == "cutting-over":
        try:
            proof = drain(source, cluster)
        except (Failure, OSError) as failure:
            try:
                source.open_to_writes(state["limits"], state["read_only"])
            except Failure:
                raise Failure(
                    f"{failure} The source couldn't be reopened. Once it answers, run stage=cutover or stage=back. "
                    + import_source.IF_LOST
                ) from None
            save(phase="following")
            raise Failure(f"{failure} The source accepts writes again.") from None
        save(phase="committed", proof=proof)
    if state["phase"] == "committed":
        try:
            open_cluster(cluster)
        except Failure as failure:
            raise Failure(f"{failure} The source stays closed. Run stage=cutover again to open the cluster.") from None
        save(phase="open", opened=time.time())
    if state["phase"] == "open":
        try:
            release(source)
            import_logical.prepare_for_queries(source, cluster, again=True)
        except Failure as failure:
            raise Failure(
                f"{failure} The cluster accepts writes. Run stage=cutover again to finish. "
                "If the source is lost, add -e source_lost=yes."
            ) from None
        save(phase="done")
    if state["phase"] != "done":
        raise Failure("There is no complete copy. Run stage=copy first.")
    print(f"{state['proof']} Writes stopped for {state['opened'] - state['closed']:.1f} s.")


def require_undecided() -> None:
    if state["phase"] not in ("copying", "following", "cutting-over", "abandoned"):
        raise Failure("The cutover went ahead in the meantime. Run stage=cutover to finish it.")


def abandon() -> None:
    """Undoes a copy. The members of a standby cluster get their own data back afterwards."""
    require_undecided()
    source, cluster = same_source(), servers.cluster()
    with keeping_the_copy():
        if state["phase"] == "cutting-over":
            import_source.require_same_server(source)
            source.open_to_writes(state["limits"], state["read_only"])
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
    servers.cluster().close_to_writes(list(state["limits"]))
    source.open_to_writes(state["limits"], state["read_only"])
    save(phase="reverted")
    print(
        f"The source accepts writes again. The cutover was at {utc(state['closed'])}. "
        "Later writes exist only in the cluster, whose imported databases are now closed."
    )
