@import dev.pghaadvisor.component.addon.Pooler
@import dev.pghaadvisor.plan.network.Ports
@param dev.pghaadvisor.bundle.HostView host
#!/usr/bin/python3
"""Creates the roles and databases listed in /etc/pg-ha/roles.yml. Run as root.

  pg-ha-roles keep    on the leader: creates what is missing, updates privileges and passwords, and warns about roles and
                      databases that aren't in the file (it never drops them). On other hosts it does nothing
  pg-ha-roles logins  checks that every role can log in to its databases on this host
"""
import base64
import hashlib
import hmac
import os
import pwd
import re
import sys

import psycopg2
import yaml
from psycopg2 import sql

# Roles and databases that every cluster has.
OWN_ROLES = ["postgres", "replicator", "rewind_user"${host.addOns().pooled() ? ", \"" + Pooler.AUTH_USER + "\"" : ""}${host.addOns().monitoring() ? ", \"prometheus\"" : ""}]
OWN_DATABASES = ["postgres", "template0", "template1"]

# Each group's privileges on a database's objects, including objects that the database owner
# creates later.
GROUPS = {
    "read": [("USAGE", "SCHEMAS"), ("SELECT", "TABLES"), ("SELECT", "SEQUENCES")],
    "write": [("INSERT, UPDATE, DELETE", "TABLES"), ("USAGE", "SEQUENCES")],
}


def connect(database):
    # Keep this session's statements out of the log, because some contain password verifiers.
    return psycopg2.connect(dbname=database, user="postgres", host="/var/run/postgresql", port=${Ports.POSTGRESQL}, connect_timeout=5,
                            options="-c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic")


def ask(connection, question, *values):
    with connection.cursor() as cursor:
        cursor.execute(question, values)
        return cursor.fetchall()


def do(connection, statement, *names, **values):
    """Quotes every name as an identifier, so that none is interpreted as SQL."""
    with connection.cursor() as cursor:
        cursor.execute(sql.SQL(statement).format(*map(sql.Identifier, names)), values)


def verifier(password, salt, rounds):
    """Returns the verifier that PostgreSQL stores (RFC 5803), so that the password itself is never sent."""
    salted = hashlib.pbkdf2_hmac("sha256", password.encode(), salt, rounds)
    client = hashlib.sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    server = hmac.digest(salted, b"Server Key", "sha256")
    salt, client, server = (base64.b64encode(part).decode() for part in (salt, client, server))
    return "SCRAM-SHA-256$%d:%s$%s:%s" % (rounds, salt, client, server)


def fits(password, kept):
    parts = re.fullmatch(r"SCRAM-SHA-256\$([0-9]+):([^$]+)\$.+", kept or "")
    return bool(parts) and verifier(password, base64.b64decode(parts[2]), int(parts[1])) == kept


def keep_role(server, name, password):
    found = ask(server, "SELECT rolpassword, rolcanlogin FROM pg_authid WHERE rolname = %s", name)
    if found and found[0][1] and fits(password, found[0][0]):
        return
    do(server, ("ALTER" if found else "CREATE") + " ROLE {} LOGIN PASSWORD %(kept)s", name,
       kept=verifier(password, os.urandom(16), 4096))
    print(f"role {name}: " + ("password changed to the one in these files" if found else "created"))


def keep_database(server, name, owner):
    found = ask(server, "SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = %s", name)
    if not found:
        do(server, "CREATE DATABASE {} OWNER {}", name, owner)
        print(f"database {name}: created")
    elif found[0][0] != owner:
        warn(f"database {name} belongs to {found[0][0]}, but these files specify {owner} as its owner: "
             "to change that, use ALTER DATABASE ... OWNER TO and REASSIGN OWNED")
    if ask(server, "SELECT 1 FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))) AS entry "
                   "WHERE datname = %s AND entry.grantee = 0", name):
        do(server, "REVOKE ALL ON DATABASE {} FROM PUBLIC", name)
        print(f"database {name}: revoked access from PUBLIC")


def keep_groups(server, name, owner):
    """Creates the groups in one transaction. Privileges that the owner later revokes on individual tables stay revoked."""
    read, write = f"{name}:read", f"{name}:write"
    if ask(server, "SELECT 1 FROM pg_roles WHERE rolname = %s AND has_database_privilege(oid, %s, 'CONNECT')", write, name):
        return
    inside = connect(name)
    with inside:
        for group in (read, write):
            if not ask(inside, "SELECT 1 FROM pg_roles WHERE rolname = %s", group):
                do(inside, "CREATE ROLE {}", group)
        do(inside, "GRANT {} TO {}", read, write)
        do(inside, "GRANT CONNECT ON DATABASE {} TO {}", name, read)
        schemas = [schema for schema, in ask(inside, "SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_' "
                                                     "AND nspname <> 'information_schema'")]
        for group, rights in ((read, GROUPS["read"]), (write, GROUPS["write"])):
            for right, what in rights:
                for schema in schemas:
                    place = "SCHEMA {}" if what == "SCHEMAS" else f"ALL {what} IN SCHEMA {{}}"
                    do(inside, f"GRANT {right} ON {place} TO {{}}", schema, group)
                do(inside, f"ALTER DEFAULT PRIVILEGES FOR ROLE {{}} GRANT {right} ON {what} TO {{}}", owner, group)
    inside.close()
    print(f"database {name}: created groups for read and write access")


def keep_rights(server, name, rights):
    wanted = {f"{database}:{right}" for database, right in rights.items() if right != "owner"}
    present = {group for group, in ask(server, "SELECT pg_get_userbyid(roleid) FROM pg_auth_members "
                                               "WHERE pg_get_userbyid(member) = %s", name) if ":" in group}
    for group in sorted(wanted - present):
        do(server, "GRANT {} TO {}", group, name)
        print(f"role {name}: added to {group}")
    for group in sorted(present - wanted):
        do(server, "REVOKE {} FROM {}", group, name)
        print(f"role {name}: removed from {group}")


def keep(databases, roles, passwords):
    server = connect("postgres")
    server.autocommit = True
    if ask(server, "SELECT pg_is_in_recovery()")[0][0]:
        return
    for name in roles:
        keep_role(server, name, passwords[name])
    for name, owner in databases.items():
        keep_database(server, name, owner)
        if any(rights.get(name, "owner") != "owner" for rights in roles.values()):
            keep_groups(server, name, owner)
    for name, rights in roles.items():
        keep_rights(server, name, rights)
    for name, in ask(server, "SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname <> ALL (%s) ORDER BY 1",
                     [*OWN_ROLES, *roles, *databases.values()]):
        warn(f"role {name} exists in PostgreSQL but not in these files: it stays until you drop it")
    for name, in ask(server, "SELECT datname FROM pg_database WHERE datname <> ALL (%s) ORDER BY 1",
                     [*OWN_DATABASES, *databases]):
        warn(f"database {name} exists in PostgreSQL but not in these files: it stays until you drop it")


def warn(text):
    print(text, file=sys.stderr)


def logins(roles, passwords):
    refused = []
    for name, rights in roles.items():
        for database in rights:
            try:
                psycopg2.connect(dbname=database, user=name, password=passwords[name], host="127.0.0.1", port=${Ports.POSTGRESQL},
                                 connect_timeout=5).close()
            except psycopg2.OperationalError as error:
                refused.append(f"{name} can't connect to {database}: {error}".strip())
    if refused:
        sys.exit("\n".join(refused))


def main(verb):
    if verb not in ("keep", "logins"):
        sys.exit(__doc__)
    with open("/etc/pg-ha/roles.yml", encoding="utf-8") as file:
        wanted = yaml.safe_load(file)
    with open("/etc/pg-ha/role_passwords", encoding="utf-8") as file:
        passwords = dict(line.split() for line in file)
    # PostgreSQL's superuser can only connect through the socket, as the postgres system user.
    postgres = pwd.getpwnam("postgres")
    os.setgroups([])
    os.setgid(postgres.pw_gid)
    os.setuid(postgres.pw_uid)
    # libpq looks for files in the home directory and fails if that directory isn't readable.
    os.environ["HOME"] = postgres.pw_dir
    if verb == "keep":
        keep(wanted["databases"], wanted["roles"], passwords)
    else:
        logins(wanted["roles"], passwords)


if __name__ == "__main__":
    main(sys.argv[1] if len(sys.argv) == 2 else "")
