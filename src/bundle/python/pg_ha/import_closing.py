"""Keeps applications out of the source during a cutover, and proves that they are out.

A read-only default isn't enough, because a client can override it, and PgBouncer 1.26 does so by itself (NEWS.md). A
superuser sets a connection limit of 0, which would lock any other login out too. Such a login revokes CONNECT instead.
"""

from pg_ha.import_check import listed
from pg_ha.servers import NAME, Server, quoted
from pg_ha.system import Failure

# For each database, the roles with CONNECT and whether they can grant it. PUBLIC has an empty name.
Grants = dict[str, dict[str, bool]]

GRANTS = """SELECT coalesce(rolname, '') AS role, bool_or(is_grantable) AS grantable
    FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))) LEFT JOIN pg_roles ON pg_roles.oid = grantee
    WHERE datname = %s AND privilege_type = 'CONNECT' GROUP BY 1"""
ADMITTED = """SELECT DISTINCT rolname FROM pg_roles r, pg_database d WHERE datname = ANY(%s) AND datconnlimit <> 0
    AND rolcanlogin AND NOT rolsuper AND rolname <> session_user AND has_database_privilege(r.oid, d.oid, 'CONNECT')"""
# Without pg_read_all_stats, the type of another role's process is hidden.
CONNECTED = """SELECT DISTINCT rolname FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid
    WHERE datname = ANY(%s) AND application_name <> %s AND NOT rolsuper
    AND coalesce(backend_type, 'client backend') = 'client backend'"""


def granted(server: Server, database: str) -> dict[str, bool]:
    return {row["role"]: row["grantable"] for row in server.ask(GRANTS, database)}


def grantee(role: str) -> str:
    return quoted(role) if role else "PUBLIC"


def to_revoke(source: Server, databases: list[str]) -> Grants:
    return {} if source.is_superuser() else {name: granted(source, name) for name in source.existing(databases)}


def require_own_login(source: Server, databases: list[str]) -> None:
    """Nothing can keep out a client that shares the import's role."""
    login = source.value("SELECT session_user")
    if not source.is_superuser() and login in source.column(CONNECTED, databases, NAME):
        raise Failure(
            f"Another client is logged in to the source as {login}. The cutover can't lock that role out, because the "
            "import uses it. Stop that client and its pooler, or put another administrator's login in secrets/source."
        )


def revoke(source: Server, grants: Grants) -> None:
    """Leaves CONNECT only to the import's own role. Each database changes in one transaction."""
    for database in source.existing(grants):
        everyone = ", ".join(map(grantee, {"", *granted(source, database)}))
        target = f"CONNECT ON DATABASE {quoted(database)}"
        source.ask(f"REVOKE {target} FROM {everyone} CASCADE; GRANT {target} TO SESSION_USER")


def restore(server: Server, grants: Grants, login: str) -> None:
    """Undoes revoke, on the source or on a copy that was dumped in the meantime."""
    roles = {"", *server.column("SELECT rolname FROM pg_roles")}
    for database in server.existing(grants):
        target = f"CONNECT ON DATABASE {quoted(database)}"
        for role, grantable in grants[database].items():
            if role in roles:
                server.ask(f"GRANT {target} TO {grantee(role)}{' WITH GRANT OPTION' if grantable else ''}")
        if login in roles and login not in grants[database]:
            server.ask(f"REVOKE {target} FROM {quoted(login)}")


def require_closed(source: Server, databases: list[str]) -> None:
    """Only superusers and the import itself can be connected, or be able to connect."""
    if roles := source.column(ADMITTED, databases):
        raise Failure(
            f"{listed(roles)} can still connect to the source. If they are members of the import's role, put another "
            "administrator's login in secrets/source. Otherwise, grant the databases' owners to the import's role."
        )
    if roles := source.column(CONNECTED, databases, NAME):
        raise Failure(f"{listed(roles)} can still write to the source. Stop those sessions and their pooler.")
