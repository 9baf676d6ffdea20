"""Imports databases through SQL: with logical replication, or with a dump."""

import hashlib
import re
import time
from collections.abc import Callable

from pg_ha.import_check import OWN_ROLES
from pg_ha.import_survey import relations, tables
from pg_ha.servers import NAME, Row, Server, quoted, until
from pg_ha.system import Failure

OMITTED = ("--no-publications", "--no-subscriptions", "--no-tablespaces")
# Counting every row stops writes for too long in larger databases.
COUNTED_BYTES = 2 * 1024**3
WAITING = "SELECT count(*) FROM pg_subscription_rel WHERE srsubstate <> 'r'"


def copy_roles(source: Server, cluster: Server) -> None:
    """Copies every role with its password, except those that the cluster itself needs."""
    superuser = source.value("SELECT current_setting('is_superuser') = 'on'")
    options = ["--roles-only", f"--database={source.login['dbname']}", *([] if superuser else ["--no-role-passwords"])]
    text = source.output("pg_dumpall", source.login["dbname"], *options).decode()
    existing = cluster.column("SELECT quote_ident(rolname) FROM pg_roles")
    own = "|".join(re.escape(name if name.isidentifier() else quoted(name)) for name in OWN_ROLES)
    kept = [
        # Since PostgreSQL 16, a grantor needs the admin option, which an older server didn't record.
        re.sub(r" GRANTED BY .*;$", ";", line)
        for line in text.split("\n")
        if not re.match(f"ALTER ROLE ({own}) ", line) and line.removeprefix("CREATE ROLE ")[:-1] not in existing
    ]
    cluster.output("psql", "postgres", "-Xq1", "-v", "ON_ERROR_STOP=1", "-f", "-", text="\n".join(kept).encode())


def schema(source: Server, database: str) -> str:
    """Returns a checksum of the schema, without the comments and pg_dump's random key."""
    text = source.output("pg_dump", database, "--schema-only", *OMITTED)
    return hashlib.sha256(re.sub(rb"(?m)^(--|\\(un)?restrict ).*", b"", text)).hexdigest()


def drop_database(cluster: Server, database: str) -> None:
    cluster.leave(database)
    cluster.ask(f"DROP DATABASE IF EXISTS {quoted(database)} WITH (FORCE)")


def subscribed(cluster: Server) -> list[str]:
    query = "SELECT datname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE subname = %s"
    return cluster.column(query, NAME)


def subscribe(source: Server, cluster: Server, state: Row, save: Callable[[], None]) -> None:
    copy_roles(source, cluster)
    for number, database in enumerate(state["limits"]):
        if database in subscribed(cluster):
            continue
        state.setdefault("schemas", {})[database] = schema(source, database)
        save()
        drop_database(cluster, database)
        cluster.load(source, database, "--schema-only", *OMITTED)
        # An application that connected too early would write rows that the source doesn't have.
        cluster.ask(f"ALTER DATABASE {quoted(database)} CONNECTION LIMIT 0")
        published = relations(source, database, "relkind = 'r' AND relpersistence = 'p'")
        members = f" FOR TABLE {', '.join(f'ONLY {table}' for table in published)}" if published else ""
        source.ask(f"DROP PUBLICATION IF EXISTS {NAME}; CREATE PUBLICATION {NAME}{members}", at=database)
        slot = f"{NAME}_{number}"
        source.ask("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = %s", slot)
        statement = f"CREATE SUBSCRIPTION {NAME} CONNECTION %s PUBLICATION {NAME} WITH (slot_name = {slot})"
        cluster.ask(statement, source.dsn(database), at=database)


def errors(cluster: Server) -> int:
    return sum(cluster.column("SELECT apply_error_count + sync_error_count FROM pg_stat_subscription_stats"))


def waiting(cluster: Server, state: Row) -> int:
    return sum(cluster.value(WAITING, at=database) for database in state["limits"])


def copy(source: Server, cluster: Server, state: Row, save: Callable[[], None]) -> None:
    subscribe(source, cluster, state, save)
    before = errors(cluster)
    while waiting(cluster, state):
        if errors(cluster) > before + 5:
            raise Failure("The copy keeps failing. See journalctl -u patroni on this host, then run this stage again.")
        time.sleep(2)
    prepare_for_queries(cluster, state)


def prepare_for_queries(cluster: Server, state: Row) -> None:
    """Neither statistics nor materialized views are replicated. A view's ID is higher than those that it reads."""
    for database in state["limits"]:
        cluster.ask("ANALYZE", at=database)
        refresh_views(cluster, database)


def refresh_views(cluster: Server, database: str) -> None:
    views = "SELECT oid::regclass::text FROM pg_class WHERE relkind = 'm' ORDER BY oid"
    for view in cluster.column(views, at=database):
        cluster.ask(f"REFRESH MATERIALIZED VIEW {view}", at=database)


def require_unchanged(source: Server, cluster: Server, state: Row) -> None:
    start_over = "Run stage=back, then copy again."
    if cluster.value("SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)") != state["timeline"]:
        raise Failure(f"The cluster had a failover during the copy, so it might lack rows. {start_over}")
    if changed := [database for database, known in state["schemas"].items() if schema(source, database) != known]:
        raise Failure(f"The schema of {', '.join(changed)} has changed on the source. {start_over}")


def catch_up(source: Server, seconds: float) -> None:
    """Waits until every slot has passed the source's current position."""
    # A commit flushes the WAL, including that of earlier asynchronous commits.
    source.ask("BEGIN; SET LOCAL synchronous_commit = local; SELECT txid_current(); COMMIT")
    position = source.value("SELECT pg_current_wal_flush_lsn()")
    behind = "SELECT 1 FROM pg_replication_slots WHERE starts_with(slot_name, %s) AND confirmed_flush_lsn < %s"
    until("the cluster to catch up", seconds, lambda: not source.ask(behind, NAME, position))


def copy_sequences(source: Server, cluster: Server, database: str) -> None:
    names = relations(source, database, "relkind = 'S'")
    for start in range(0, len(names), 500):
        some = names[start : start + 500]
        reads = [f"SELECT {number}, last_value, is_called FROM {name}" for number, name in enumerate(some)]
        rows = source.ask(" UNION ALL ".join(reads) + " ORDER BY 1", at=database)
        values = [row["last_value"] for row in rows], [row["is_called"] for row in rows]
        query = "SELECT setval(a, b, c) FROM unnest(%s::regclass[], %s::bigint[], %s) AS sequences(a, b, c)"
        cluster.ask(query, some, *values, at=database)


def compare(source: Server, cluster: Server, state: Row) -> str:
    """Compares the number of rows in every table, unless that would take too long. Returns what was proven."""
    if state["bytes"] > COUNTED_BYTES and state["method"] == "logical":
        return "The cluster has applied the source's WAL to its end. Rows weren't counted, because of the size."
    total = 0
    for database in state["limits"]:
        for table in tables(source, database):
            theirs, ours = (side.value(f"SELECT count(*) FROM ONLY {table}", at=database) for side in (source, cluster))
            if theirs != ours:
                raise Failure(f"{table} in {database} has {theirs} rows on the source, but {ours} in the cluster.")
            total += ours
    return f"Every table has the same number of rows on both sides, {total} in total."


def finish(source: Server, cluster: Server, state: Row) -> str:
    """Brings the rest over while the source accepts no writes."""
    if state["method"] == "dump":
        for database in state["limits"]:
            drop_database(cluster, database)
            cluster.load(source, database, *OMITTED)
    else:
        catch_up(source, 60)
        for database in state["limits"]:
            copy_sequences(source, cluster, database)
    return compare(source, cluster, state)


def unsubscribe(cluster: Server) -> None:
    """Also drops the subscriptions' slots on the source."""
    for database in subscribed(cluster):
        cluster.ask(f"ALTER SUBSCRIPTION {NAME} DISABLE", at=database)
        cluster.ask(f"DROP SUBSCRIPTION {NAME}", at=database)


def unpublish(source: Server, state: Row) -> None:
    for database in state["limits"]:
        source.ask(f"DROP PUBLICATION IF EXISTS {NAME}", at=database)
