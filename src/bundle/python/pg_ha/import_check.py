"""Decides from two surveys which methods can import a server without losing data, and what must change first."""

import hashlib
import math
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from pg_ha import import_answers, scram
from pg_ha.cluster import NOT_LESS_THAN_THE_LEADER
from pg_ha.servers import MOST_CONNECTIONS, NAME, Row

METHODS = ("physical", "logical", "dump")
THROUGH_SQL = ("logical", "dump")
# Below this size, a dump takes less than a minute and needs no change on the source.
SMALL = 200 * 1024 * 1024
OLDEST = 11
# This version's release notes say to double max_locks_per_transaction.
SMALLER_LOCK_TABLE = 19
# The WAL that the source writes during a copy, as a share of the data. Assumes 5 MB/s of WAL, and a copy at 20 MB/s.
WAL_SHARE = 0.25
# Settings that change what applications see. The others depend on the hardware, or belong to Patroni.
BEHAVIOUR = re.compile(
    r"(?i)timezone|datestyle|intervalstyle|search_path|default_(?!transaction_read_only|tablespace).*|bytea_output"
    r"|(statement|lock|transaction|idle_.*)_timeout|lc_(monetary|numeric|time)|work_mem|enable_.*|jit|xmloption"
    r"|standard_conforming_strings|backslash_quote|array_nulls|extra_float_digits|temp_.*(buffers|limit)|.*[.].*"
    r"|max_(pred_)?locks_per_transaction|max_stack_depth|transform_null_equals|lo_compat_privileges|xmlbinary"
)
# Settings that only describe the source's own installation, or that other lines of the report cover.
LOCAL = re.compile(
    r".*_(file|directory)|unix_socket_.*|listen_addresses|port|cluster_name|shared_preload_libraries"
    r"|archive_(mode|command|library)"
)
OWN_ROLES = ("postgres", "replicator", "rewind_user", "prometheus", "pooler.auth")


class Trap(NamedTuple):
    """A reason against some methods, which names the objects and the fix."""

    methods: tuple[str, ...]
    reason: str


def listed(names: Iterable[str]) -> str:
    found = list(names)
    return ", ".join(found[:10]) + (f" and {len(found) - 10} more" if len(found) > 10 else "")


def still_prepared(names: list[str]) -> str:
    return f"The source has prepared transactions ({listed(names)}). Use COMMIT PREPARED or ROLLBACK PREPARED."


def locale(name: str) -> str:
    """glibc lists en_US.UTF-8 as en_US.utf8."""
    return name.lower().replace("-", "")


def has_rows(database: Row) -> bool:
    return bool(database["tables"] or database["large_objects"])


def holds_data(database: Row) -> bool:
    """The database "postgres" exists on both sides, and is usually empty."""
    return database["datname"] != "postgres" or has_rows(database) or bool(database["extension_data"])


def fits(role: Row, password: str) -> bool:
    if not (role["rolpassword"] or "").startswith("md5"):
        return scram.fits(password, role["rolpassword"])
    md5 = hashlib.md5((password + role["rolname"]).encode(), usedforsecurity=False).hexdigest()
    return bool(role["rolpassword"] == f"md5{md5}")


@dataclass
class Check:
    """Compares the source with the cluster.

    hosts: each database host's address, locales, extensions, C library and free space
    passwords: the passwords that the bundle's files give their roles
    admitted: the roles that the files let in
    blockers: other problems that stop every method
    remarks: other notes for every method
    inventory: the fields of answers.yaml
    access: by field, the entries that the source's sessions and local logins need
    """

    source: Row
    cluster: Row
    hosts: list[Row]
    passwords: dict[str, str]
    admitted: list[str]
    traps: Sequence[Trap] = ()
    blockers: Sequence[str] = ()
    remarks: Sequence[str] = ()
    inventory: Row = field(default_factory=dict)
    access: dict[str, list[str]] = field(default_factory=dict)

    def databases(self) -> list[Row]:
        return [database for database in self.source["databases"] if holds_data(database)]

    def size(self) -> int:
        return sum(database["bytes"] for database in self.databases())

    def wal_gb(self) -> int:
        return math.ceil(self.size() * WAL_SHARE / 1024**3)

    def free_connections(self) -> int:
        reserved = sum(int(self.setting(f"{who}reserved_connections") or 0) for who in ("", "superuser_"))
        return max(0, int(self.setting("max_connections")) - reserved - int(self.source["clients"]))

    def each(self, fact: str) -> list[str]:
        return [f"{name} in {database['datname']}" for database in self.databases() for name in database[fact]]

    def setting(self, name: str, side: Row | None = None) -> str:
        return str((side or self.source)["settings"].get(name, {}).get("setting", ""))

    def problems(self) -> Iterator[str]:
        """Yields what stops every method."""
        if self.source["version"] > self.cluster["version"]:
            yield f"The source is newer than the cluster. Build the cluster with PostgreSQL {self.source['version']}."
        if self.source["standby"]:
            yield "The source is a replica. Put its primary into secrets/source."
        if rights := self.source["missing_rights"]:
            yield f"The login in secrets/source can't close the source. Grant it the roles {listed(rights)}."
        if names := self.source["subscriptions"]:
            yield f"The subscriptions {listed(names)} would keep writing to the source. Disable them."
        if names := self.source["prepared"]:
            yield still_prepared(names)
        if names := [name for name in self.source["slots"] if name.startswith(NAME)]:
            yield f"The source has slots of another import ({listed(names)}). End that import, or drop them."
        if (free := self.free_connections()) <= MOST_CONNECTIONS:
            yield (
                f"The import uses up to {MOST_CONNECTIONS} connections, and the source only has {free} free, so "
                "applications could be refused. End idle sessions, or raise its max_connections."
            )
        if not self.databases():
            yield "The source has no database to import."
        if used := [database["datname"] for database in self.cluster["databases"] if has_rows(database)]:
            yield f"The cluster already has data in {listed(used)}. An import needs an empty cluster."
        locales = {name for database in self.source["databases"] for name in database["locales"]}
        extensions = {name for database in self.source["databases"] for name in database["extensions"]}
        for host in self.hosts:
            for name in sorted(name for name in locales if locale(name) not in map(locale, host["locales"])):
                yield f"{host['name']} lacks the locale {name}. Run site.yml to add locales-all, then hactl restart."
            if missing := sorted(extensions - set(host["extensions"])):
                yield f"{host['name']} lacks the extensions {listed(missing)}. Install their packages there."
            if host["free"] < self.size() * 1.2:
                yield f"{host['name']} has only {host['free'] >> 20} MB free for {self.size() >> 20} MB and the WAL."
        yield from self.clashes()
        yield from self.blockers

    def clashes(self) -> Iterator[str]:
        """The playbooks set the passwords of the bundle's roles, so those must not be an application's own."""
        roles = {role["rolname"]: role for role in self.source["roles"]}
        for name, password in self.passwords.items():
            if name in roles and name not in OWN_ROLES and not fits(roles[name], password):
                if self.source["superuser"]:
                    problem = f"The role {name} has another password in secrets/ than on the source."
                else:
                    problem = f"The cluster has its own role {name}, and this login can't compare the passwords."
                yield f"{problem} See 'If a role exists on both sides' in IMPORT.md."

    def against(self, method: str) -> list[str]:
        """Returns why a method would lose data or can't work, whatever the settings are."""
        reasons = list({"physical": self.against_physical, "logical": self.against_logical}.get(method, list)())
        if method != "dump" and self.source["version"] < 13:
            reasons.append("before PostgreSQL 13, an abandoned copy could fill the source's disk")
        if method != "dump" and (unlogged := self.each("unlogged")):
            reasons.append(f"unlogged tables would arrive empty ({listed(unlogged)}): empty them or SET LOGGED")
        if method != "physical" and any(database["datname"] == "postgres" for database in self.databases()):
            reasons.append(
                'the database "postgres" has data: stop its applications, connect to template1, and run '
                "ALTER DATABASE postgres RENAME TO a new name, then CREATE DATABASE postgres"
            )
        if method != "physical" and (closed := self.source["closed"]):
            reasons.append(f"it skips template and closed databases ({listed(closed)}): make them ordinary ones")
        if method != "dump" and "*" in self.setting("synchronous_standby_names"):
            reasons.append("the copy could confirm the source's commits: replace * in its synchronous_standby_names")
        return reasons + [trap.reason for trap in self.traps if method in trap.methods]

    def against_physical(self) -> Iterator[str]:
        source, cluster = self.source, self.cluster
        roles = {role["rolname"]: role for role in source["roles"]}
        if source["version"] != cluster["version"]:
            yield f"the major versions differ ({source['version']} and {cluster['version']})"
        if not source["superuser"] or not roles.get("postgres", {}).get("rolsuper"):
            yield "it needs a superuser's login, and a superuser named postgres"
        elif "replicator" in roles and not fits(roles["replicator"], self.passwords["replicator"]):
            yield "the source has its own role replicator, whose name the cluster needs"
        if source["first_role"] != "postgres":
            yield f"the source's first superuser is {source['first_role']}, but upgrade.yml needs it to be postgres"
        if not any(database["datname"] == "postgres" for database in source["databases"]):
            yield 'Patroni needs the database "postgres": create it'
        # The first three are compiled in, and the programs for backups count WAL in the cluster's segments.
        for name in ("block_size", "wal_block_size", "segment_size", "wal_segment_size"):
            if self.setting(name) != self.setting(name, cluster):
                yield f"{name} differs ({self.setting(name)} and {self.setting(name, cluster)})"
        if source["build"].split("-")[0] != cluster["build"].split("-")[0]:
            yield "the processors differ"
        if source["tablespaces"]:
            yield f"the source has tablespaces ({listed(source['tablespaces'])})"
        for provider in sorted({provider for database in source["databases"] for provider in database["sorted_by"]}):
            theirs = source["libraries"].get(provider)
            ours = {host["glibc"] for host in self.hosts} if provider == "c" else {cluster["libraries"].get("i")}
            # With only C.UTF-8, the source doesn't know its library's version. The same build implies the same one.
            if {theirs} != ours if theirs else source["build"] != cluster["build"]:
                library = "glibc" if provider == "c" else "ICU"
                yield f"{library} differs ({theirs or 'unknown'} on the source), which can corrupt text indexes"

    def against_logical(self) -> Iterator[str]:
        if keyless := self.each("without_key"):
            yield f"some tables have no key ({listed(keyless)}): add a primary key, or set REPLICA IDENTITY FULL"
        if names := [database["datname"] for database in self.databases() if database["large_objects"]]:
            yield f"it doesn't carry the large objects in {listed(names)}"
        if data := self.each("extension_data"):
            yield f"it doesn't carry the data of extensions ({listed(data)})"

    def best(self) -> str | None:
        order = ("physical", "dump", "logical") if self.size() < SMALL else METHODS
        return next((method for method in order if not self.against(method)), None)

    def change(self, name: str, value: str, then: str = "-- then restart PostgreSQL") -> str:
        if self.source["superuser"]:
            return f"ALTER SYSTEM SET {name} = {value}; {then}"
        flags = " (rds.logical_replication on RDS, cloudsql.logical_decoding on Cloud SQL)"
        return f"In the provider's settings, or as a superuser: {name} = {value}{flags if name == 'wal_level' else ''}"

    def on_the_source(self, method: str) -> Iterator[str]:
        """Yields what the user must change on the source."""
        if method == "dump":
            return
        if self.setting("max_slot_wal_keep_size") == "-1":
            yield self.change("max_slot_wal_keep_size", f"'{max(10, self.wal_gb())}GB'", "SELECT pg_reload_conf();") + (
                " -- at most half of the free space, so that an abandoned copy can't fill the disk"
            )
        enough = ("logical",) if method == "logical" else ("replica", "logical")
        if self.setting("wal_level") not in enough:
            yield self.change("wal_level", enough[0])
        # Each database needs one, and one database at a time copies two tables.
        ours = len(self.databases()) + 2 if method == "logical" else 3
        slots = len(self.source["slots"])
        for name, used in (("max_replication_slots", slots), ("max_wal_senders", max(slots, self.source["senders"]))):
            if int(self.setting(name)) < (needed := used + ours):
                yield self.change(name, str(needed + 10))
        if method == "logical" and (reason := self.source["refuses_subscribers"]):
            yield f"Give the login REPLICATION, or rds_replication on RDS. The source refused to replicate: {reason}"
        if method == "physical" and not self.source["admits_replicas"]:
            for host in self.hosts:
                yield f"In pg_hba.conf, then reload: host replication replicator {host['address']}/32 scram-sha-256"

    def needed_settings(self, method: str) -> dict[str, str]:
        """Returns the settings without which the cluster can't follow the source, or take its place."""
        count = len(self.databases())
        least = {
            "physical": {name: int(self.setting(name)) for name in NOT_LESS_THAN_THE_LEADER},
            "logical": {
                "max_logical_replication_workers": count + 2,
                "max_worker_processes": count + 5,
                "max_replication_slots": count + 2,
            },
        }.get(method, {})
        least["max_prepared_transactions"] = int(self.setting("max_prepared_transactions"))
        if method == "logical" and self.cluster["version"] >= 18:
            least["max_active_replication_origins"] = count + 2
        return {name: str(value) for name, value in least.items() if int(self.setting(name, self.cluster)) < value}

    def differing_settings(self) -> dict[str, str]:
        """pg_settings lacks the settings of a library that isn't loaded, so a value in answers.yaml counts too."""
        ours, stated = self.cluster["settings"], self.inventory.get("postgresqlSettings", {})
        return {
            name.lower(): row["value"]
            for name, row in self.source["settings"].items()
            if row["changed"] and row["value"] not in (ours.get(name, {}).get("value"), stated.get(name.lower()))
        }

    def lost_settings(self) -> dict[str, str]:
        """Returns the settings that applications would miss. A value that the user chose stays."""
        known = {name.lower() for name in self.cluster["settings"]}
        lost = {}
        for name, value in self.differing_settings().items():
            # One change can't both lower and raise such limits, and a higher one does no harm.
            if name in NOT_LESS_THAN_THE_LEADER and int(value) < int(self.setting(name, self.cluster)):
                continue
            wanted = BEHAVIOUR.fullmatch(name) and name not in self.inventory.get("postgresqlSettings", {})
            if wanted and (name in known or "." in name) and import_answers.takes_setting(name, value):
                lost[name] = value
        return lost

    def other_settings(self, carried: dict[str, str]) -> list[str]:
        """Only numbers and switches are shown, because a command or a connection string can contain a secret."""
        return [
            f"{name} = {value}" if re.fullmatch(r"on|off|-?[\d.]+[a-zA-Z]{0,3}", value) else name
            for name, value in self.differing_settings().items()
            if name not in carried and not LOCAL.fullmatch(name)
        ]

    def locked_out(self) -> list[list[str]]:
        """Returns each login that the cluster's pg_hba.conf would reject, followed by its databases."""
        names = [database["datname"] for database in self.databases()]
        return [
            [role["rolname"], *usable]
            for role in self.source["roles"]
            if role["rolcanlogin"] and role["rolname"] not in (*OWN_ROLES, *self.admitted, *self.source["powerless"])
            if (usable := [name for name in names if name in role["databases"]])
        ]

    def roles_to_import(self) -> tuple[list[str], list[str]]:
        """Returns the lines for importedRoles, and notes about the logins that such a line wouldn't let in."""
        no_password = {role["rolname"] for role in self.source["roles"] if not role["rolpassword"] or role["expired"]}
        lines, without, unusual = [], set(), set()
        for role, *databases in [*self.locked_out(), *self.source["unlisted_databases"]]:
            odd = {name for name in (role, *databases) if not import_answers.takes_name(name, self.cluster["reserved"])}
            unusual |= odd
            if role in no_password:
                without.add(role)
            elif role not in odd and (usable := [name for name in databases if name not in odd]):
                lines.append(" ".join([role, *usable]))
        notes = []
        if without:
            notes.append(
                f"Roles without a valid password can't log in over the network ({listed(sorted(without))}). "
                "If one needs to, set its password on the source, and check again."
            )
        if unusual:
            notes.append(f"importedRoles can't take some names ({listed(sorted(unusual))}). Give them lines in pgHba.")
        return lines, notes

    def notes(self, method: str) -> Iterator[str]:
        if method == "dump" and self.size() >= SMALL:
            yield f"With a dump, writes stop until all {self.size() >> 20} MB have been copied and indexed."
        if method != "dump" and 0 <= (kept := int(self.setting("max_slot_wal_keep_size"))) < self.wal_gb() * 1024:
            yield (
                f"The copy fails if it falls behind by more than the source's max_slot_wal_keep_size of {kept} MB. "
                f"For a busy source of this size, set {self.wal_gb()}GB if its disk has room."
            )
        if not self.source["superuser"]:
            yield "Only a superuser can read passwords. After the copy, set each role's password again on the leader."
            yield "Without a superuser, the cutover can't lock out the import's own role. Stop whatever else uses it."
        if method != "physical" and (names := self.source["powerless"]):
            yield f"The provider's roles arrive without a login, attributes or memberships: {listed(names)}."
        if method != "physical" and (names := self.source["extension_updates"]):
            yield f"The copy updates these extensions: {listed(names)}."
        if method != "physical" and (names := self.each("views")):
            yield f"Materialized views are computed again ({listed(names)}). To keep old rows, copy them to a table."
        if method == "logical" and (names := self.source["old_writers"]):
            yield f"The copy will wait for the long transactions of these processes: {listed(names)}."
        if self.source["clients"] > int(limit := self.setting("max_connections", self.cluster)):
            yield f"The source has {self.source['clients']} sessions, but the cluster's max_connections is {limit}."
        limit = self.setting("temp_file_limit", self.cluster)
        if limit not in ("", "-1", self.setting("temp_file_limit")):
            yield "The cluster has its own temp_file_limit, which can end large sorts and index builds. See CONNECT.md."
        locks = self.source["settings"].get("max_locks_per_transaction", {})
        if locks.get("changed") and self.source["version"] < SMALLER_LOCK_TABLE <= self.cluster["version"]:
            yield (
                f"The source's max_locks_per_transaction of {locks['value']} allows fewer locks in PostgreSQL "
                f"{self.cluster['version']}. To keep as many, set {2 * int(locks['value'])} in postgresqlSettings."
            )
        if slots := self.source["slots"]:
            yield f"Replication slots aren't copied ({listed(slots)}). Set their consumers up again after the cutover."
        if self.source["tablespaces"]:
            yield f"Tables in the tablespaces {listed(self.source['tablespaces'])} move to the default one."
        if method == "physical" and self.setting("data_checksums") == "off":
            yield "The source has no data checksums, so the cluster won't have any."
        preloaded = [
            {name.strip(' "') for name in self.setting("shared_preload_libraries", side).split(",")} - {""}
            for side in (self.source, self.cluster)
        ]
        if libraries := sorted(preloaded[0] - preloaded[1]):
            yield f"The source preloads {listed(libraries)}. Add those that you need to preloadLibraries."
        yield "Applications can't log in as postgres, and PgBouncer accepts no role with SUPERUSER or REPLICATION."

    def facts(self) -> Iterator[str]:
        source = self.source
        names = listed(
            f"{one['datname']} ({one['datcollate']}, {len(one['tables'])} tables)" for one in self.databases()
        )
        yield f"The source runs PostgreSQL {source['version']}, with {self.size() >> 20} MB: {names or 'nothing'}."
        glibc, icu = (source["libraries"].get(provider) or "unknown" for provider in "ci")
        yield f"Collation libraries: glibc {glibc} and ICU {icu}. The cluster has glibc {self.hosts[0]['glibc']}."
        extensions = {name for database in source["databases"] for name in database["extensions"]} - {"plpgsql"}
        yield f"Extensions: {listed(sorted(extensions)) or 'none'}."
        yield f"Roles: {listed(role['rolname'] for role in source['roles'])}."

    def report(self, wanted: str) -> Row:
        """Returns the method, whether the copy can start, and the lines to show."""
        method = wanted or self.best() or ""
        lines = [
            *self.facts(),
            *(f"Not {one}: {reason}." for one in METHODS for reason in self.against(one)),
            *self.remarks,
        ]
        problems = list(self.problems())
        changes, needed = [], {}
        if not method or self.against(method):
            problems.append(f"The method {method} can't be used." if method else "No method would keep all data.")
            method = ""
        else:
            changes, needed = list(self.on_the_source(method)), self.needed_settings(method)
            lines += [f"Method: {method}.", *self.notes(method)]
        lines += [f"Fix first: {problem}" for problem in problems]
        lines += [f"Change on the source: {change}" for change in changes]
        if needed:
            lines.append(f"Fix first: The cluster needs a higher {' and '.join(needed)}.")
        settings = self.lost_settings() | needed
        roles, notes = self.roles_to_import()
        lines += notes
        if others := self.other_settings(settings):
            lines.append(f"The cluster also replaces these settings of the source: {', '.join(others)}.")
        additions = {"postgresqlSettings": settings, "importedRoles": roles, **self.access}
        lines += import_answers.block(self.inventory, additions)
        ready = not (problems or changes or needed)
        lines.append("Ready to copy." if ready else "Not ready. Make these changes, then check again.")
        return {"method": method, "ready": ready, "lines": lines}
