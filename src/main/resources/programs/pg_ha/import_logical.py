"""Imports databases through SQL: with logical replication, or with a dump."""

import hashlib
import re
import time

from pg_ha.import_check import OWN_ROLES, has_rows, listed
from pg_ha.import_record import START_OVER, save, state
from pg_ha.import_source import TIMELINE, require_intact
from pg_ha.import_survey import COLLATIONS, QUALIFIED, RELATIONS, WITHOUT_KEY, contents, databases, relations, tables
from pg_ha.servers import NAME, Row, Server, quoted, until
from pg_ha.system import Failure

OMITTED = ("--no-publications", "--no-subscriptions", "--no-tablespaces")
# Counting every row stops writes for too long in larger databases.
COUNTED_BYTES = 2 * 1024**3
PERMANENT = "relkind = 'r' AND relpersistence = 'p'"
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


def require_replaceable(cluster: Server, names: list[str]) -> None:
    """The import only replaces a database that it has created itself, or an empty one."""
    for database in databases(cluster):
        name = database["datname"]
        if name in names and name not in state["created"] and has_rows(contents(cluster, database)):
            raise Failure(f"The cluster's database {name} now has data, which the import would replace.")


def add_collations(source: Server, cluster: Server, database: str) -> None:
    """A dump expects the collations that initdb found, but the hosts might have gained their locales since."""
    known = cluster.column("SELECT collname FROM pg_collation")
    if all(name in known for name in source.column(COLLATIONS, at=database)):
        return
    cluster.ask("ALTER DATABASE template0 ALLOW_CONNECTIONS true")
    try:
        cluster.ask("SELECT pg_import_system_collations('pg_catalog')", at="template0")
    finally:
        cluster.leave("template0")
        cluster.ask("ALTER DATABASE template0 ALLOW_CONNECTIONS false")


def create(source: Server, cluster: Server, database: str, *options: str) -> None:
    require_replaceable(cluster, [database])
    save(created=sorted({*state["created"], database}))
    drop_database(cluster, database)
    add_collations(source, cluster, database)
    cluster.load(source, database, *options, *OMITTED)
    # An application that connected too early would write rows that the source doesn't have.
    cluster.ask(f"ALTER DATABASE {quoted(database)} CONNECTION LIMIT 0")


def rehearse(source: Server, cluster: Server) -> None:
    """Loads the schemas, so that a dump's likely errors appear while the source still accepts writes."""
    copy_roles(source, cluster)
    for database in state["limits"]:
        create(source, cluster, database, "--schema-only")


def subscribe(source: Server, cluster: Server) -> None:
    copy_roles(source, cluster)
    for number, database in enumerate(state["limits"]):
        if database in subscribed(cluster):
            continue
        save(schemas={**state["schemas"], database: schema(source, database)})
        create(source, cluster, database, "--schema-only")
        published = relations(source, database, PERMANENT)
        if keyless := relations(source, database, f"{PERMANENT} AND {WITHOUT_KEY}"):
            raise Failure(f"Publishing {listed(keyless)} would block updates on the source. Add a primary key.")
        members = f" FOR TABLE {', '.join(f'ONLY {table}' for table in published)}" if published else ""
        source.ask(f"DROP PUBLICATION IF EXISTS {NAME}; CREATE PUBLICATION {NAME}{members}", at=database)
        slot = f"{NAME}_{number}"
        source.ask("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = %s", slot)
        statement = f"CREATE SUBSCRIPTION {NAME} CONNECTION %s PUBLICATION {NAME} WITH (slot_name = {slot})"
        cluster.ask(statement, source.dsn(database), at=database)


def errors(cluster: Server) -> int:
    return sum(cluster.column("SELECT apply_error_count + sync_error_count FROM pg_stat_subscription_stats"))


def waiting(cluster: Server) -> int:
    return sum(cluster.value(WAITING, at=database) for database in state["limits"])


def copy(source: Server, cluster: Server) -> None:
    require_same_timeline(cluster)
    subscribe(source, cluster)
    before = errors(cluster)
    while waiting(cluster):
        if errors(cluster) > before + 5:
            raise Failure("The copy keeps failing. See journalctl -u patroni on this host, then run this stage again.")
        time.sleep(2)
    prepare_for_queries(source, cluster, again=False)


def prepare_for_queries(source: Server, cluster: Server, *, again: bool) -> None:
    """Neither statistics nor materialized views are replicated. A dump only lacks the statistics."""
    for database in state["limits"]:
        if state["method"] == "logical":
            refresh_views(source, cluster, database)
        if state["method"] == ("dump" if again else "logical"):
            # VACUUM also makes the cutover's row counts fast.
            cluster.ask("VACUUM (ANALYZE)", at=database)


def refresh_views(source: Server, cluster: Server, database: str) -> None:
    """pg_dump creates a view after those that it reads, so the IDs give the order."""
    filled = relations(source, database, "relkind = 'm' AND relispopulated")
    for view in cluster.column(f"SELECT {QUALIFIED} {RELATIONS} AND relkind = 'm' ORDER BY c.oid", at=database):
        if view in filled:
            cluster.ask(f"REFRESH MATERIALIZED VIEW {view}", at=database)


def require_same_timeline(cluster: Server) -> None:
    if cluster.value("SELECT pg_is_in_recovery()") or cluster.value(TIMELINE) != state["timeline"]:
        raise Failure(f"The cluster's leader has changed since the copy began, so it might lack rows. {START_OVER}")


def require_same_schema(source: Server) -> None:
    if changed := [database for database, known in state["schemas"].items() if schema(source, database) != known]:
        raise Failure(f"The schema of {listed(changed)} has changed on the source. Undo the change, or start over.")


def require_published(source: Server, database: Row) -> None:
    """A table that was dropped and created again leaves the publication, although the schema looks the same."""
    name = database["datname"]
    published = f"""c.oid IN (SELECT prrelid FROM pg_publication_rel
        JOIN pg_publication p ON p.oid = prpubid WHERE pubname = '{NAME}')"""
    if missing := relations(source, name, f"{PERMANENT} AND NOT {published}"):
        raise Failure(f"The copy of {name} lacks the new tables {listed(missing)}. {START_OVER}")
    if database["large_objects"] or database["extension_data"]:
        raise Failure(f"{name} now has large objects or extension data, which need a dump. {START_OVER}")


def catch_up(source: Server, seconds: float) -> None:
    """Waits until each database's slot has passed the source's current position."""
    slots = [f"{NAME}_{number}" for number in range(len(state["limits"]))]
    count = "SELECT count(*) FROM pg_replication_slots WHERE slot_name = ANY(%s) AND "
    if source.value(count + "wal_status <> 'lost'", slots) != len(slots):
        raise Failure(f"The source has dropped a slot or WAL that the copy needs. {START_OVER}")
    position = source.wal_end()
    passed = count + "confirmed_flush_lsn >= %s"
    until("the cluster to catch up", seconds, lambda: source.value(passed, slots, position) == len(slots))


def copy_sequences(source: Server, cluster: Server, database: str) -> None:
    names = relations(source, database, "relkind = 'S'")
    for start in range(0, len(names), 500):
        some = names[start : start + 500]
        reads = [f"SELECT {number}, last_value, is_called FROM {name}" for number, name in enumerate(some)]
        rows = source.ask(" UNION ALL ".join(reads) + " ORDER BY 1", at=database)
        values = [row["last_value"] for row in rows], [row["is_called"] for row in rows]
        query = "SELECT setval(a, b, c) FROM unnest(%s::regclass[], %s::bigint[], %s) AS sequences(a, b, c)"
        cluster.ask(query, some, *values, at=database)


def compare(source: Server, cluster: Server) -> str:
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


def finish(source: Server, cluster: Server) -> str:
    """Brings the rest over while the source accepts no writes."""
    if state["method"] == "dump":
        if state.get("dumped"):
            # The dump from a failed cutover is about to be replaced.
            require_intact(source, cluster)
        save(dumped=False)
        for database in state["limits"]:
            create(source, cluster, database)
        save(dumped=True)
    else:
        catch_up(source, 60)
        for database in state["limits"]:
            copy_sequences(source, cluster, database)
    return compare(source, cluster)


def unsubscribe(cluster: Server) -> None:
    """Leaves the slots on the source, so that the cluster can open even if the source is gone."""
    for database in subscribed(cluster):
        cluster.ask(f"ALTER SUBSCRIPTION {NAME} DISABLE", at=database)
        cluster.ask(f"ALTER SUBSCRIPTION {NAME} SET (slot_name = NONE)", at=database)
        cluster.ask(f"DROP SUBSCRIPTION {NAME}", at=database)


def unpublish(source: Server) -> None:
    for database in source.existing(state["limits"]):
        source.ask(f"DROP PUBLICATION IF EXISTS {NAME}", at=database)
