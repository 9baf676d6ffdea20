"""Tests how the import's check chooses a method, and what it refuses."""

import unittest

import support  # noqa: F401

from pg_ha import scram
from pg_ha.cluster import NOT_LESS_THAN_THE_LEADER
from pg_ha.import_check import Check
from pg_ha.servers import Row

GB = 1024**3
SETTINGS = {
    **dict.fromkeys([*NOT_LESS_THAN_THE_LEADER, "max_replication_slots", "max_logical_replication_workers"], "10"),
    "max_slot_wal_keep_size": "2048",
    "wal_level": "logical",
    **dict.fromkeys(["search_path", "TimeZone", "work_mem"], ""),
}


def database(name: str, **changes: object) -> Row:
    empty: Row = {key: [] for key in ("tables", "without_key", "unlogged", "extensions", "extension_data", "sorted_by")}
    return {
        **empty,
        "views": [],
        "datname": name,
        "datcollate": "C",
        "locales": ["C"],
        "large_objects": 0,
        "bytes": 0,
        **changes,
    }


def role(name: str, password: str = "secret", **changes: object) -> Row:
    login = {"rolcanlogin": True, "rolpassword": scram.verifier(password), "expired": None}
    return {"rolname": name, **login, "databases": [], **changes}


def server(*databases: Row) -> Row:
    return {
        **{key: [] for key in ("tablespaces", "closed", "missing_rights", "subscriptions", "slots")},
        **{key: [] for key in ("prepared", "powerless", "extension_updates", "old_writers", "unlisted_databases")},
        "reserved": ["user"],
        "first_role": "postgres",
        "clients": 1,
        "senders": 0,
        "refuses_subscribers": "",
        "superuser": True,
        "version": 17,
        "build": "x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19)",
        "standby": False,
        "admits_replicas": True,
        "databases": [database("postgres"), *databases],
        "libraries": {"c": "2.41", "i": "153.128"},
        "roles": [role("postgres", rolsuper=True)],
        "settings": {name: {"setting": value, "value": value, "changed": False} for name, value in SETTINGS.items()},
    }


class CheckTests(unittest.TestCase):
    def setUp(self) -> None:
        self.shop = database("shop", tables=["public.orders"], bytes=GB, sorted_by=["c"], locales=["en_US.UTF-8"])
        self.source, self.cluster = server(self.shop), server(database("app"))
        self.host: Row = {"name": "pg1", "address": "192.0.2.11", "glibc": "2.41", "free": 9 * GB}
        self.host.update(locales=["C", "en_US.utf8"], extensions=[])
        self.inventory: Row = {}

    def report(self, method: str = "") -> Row:
        passwords = {"app": "ours", "replicator": "ours"}
        check = Check(self.source, self.cluster, [self.host], passwords, list(passwords), inventory=self.inventory)
        return check.report(method)

    def set(self, name: str, value: str) -> None:
        self.source["settings"][name] = {"setting": value, "value": value, "changed": True}

    def chooses(self, method: str, reason: str = "") -> None:
        report = self.report()
        self.assertEqual((report["method"], report["ready"]), (method, True), report["lines"])
        self.assertIn(reason, "\n".join(report["lines"]))

    def refuses(self, reason: str, method: str = "") -> None:
        report = self.report(method)
        self.assertFalse(report["ready"])
        self.assertIn(reason, "\n".join(report["lines"]))

    def test_the_same_system_is_copied_physically(self) -> None:
        self.chooses("physical")

    def test_the_wal_limit_grows_with_the_data(self) -> None:
        self.host["free"], self.shop["bytes"] = 9000 * GB, 3000 * GB
        self.chooses("physical", "of 2048 MB. For a busy source of this size, set 750GB")
        self.set("max_slot_wal_keep_size", "-1")
        self.refuses("max_slot_wal_keep_size = '750GB'")
        self.shop["bytes"] = GB
        self.refuses("max_slot_wal_keep_size = '10GB'")

    def test_applications_and_replicas_keep_their_connections(self) -> None:
        self.source["senders"] = 8
        self.refuses("SET max_wal_senders", "logical")
        self.set("superuser_reserved_connections", "3")
        self.refuses("only has 6 free", "dump")

    def test_another_version_is_copied_logically_or_dumped_if_it_is_small(self) -> None:
        self.source["version"] = 15
        self.chooses("logical", "major versions differ")
        self.shop["bytes"] = GB // 10
        self.chooses("dump")

    def test_another_collation_library_only_matters_if_it_is_used(self) -> None:
        self.source["libraries"] = {"c": "2.36", "i": "153.120"}
        self.chooses("logical", "glibc differs")
        self.refuses("corrupt text indexes", "physical")
        self.shop["sorted_by"] = ["i"]
        self.chooses("logical", "ICU differs")
        self.shop["sorted_by"] = []
        self.chooses("physical")

    def test_an_unknown_library_needs_the_same_build(self) -> None:
        self.source["libraries"] = {}
        self.chooses("physical")
        self.source["build"] = "x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14)"
        self.chooses("logical", "unknown on the source")

    def test_other_reasons_against_a_physical_copy(self) -> None:
        for change in (
            {"tablespaces": ["fast"]},
            {"superuser": False},
            {"first_role": "admin"},
            {"databases": [self.shop]},
            {"settings": self.source["settings"] | {"wal_segment_size": {"setting": "1048576", "changed": False}}},
            {"build": "aarch64-unknown-linux-gnu"},
            {"roles": [role("postgres", rolsuper=True), role("replicator")]},
        ):
            with self.subTest(change):
                self.source = server(self.shop) | change
                self.chooses("logical", "Not physical")

    def test_what_logical_replication_would_drop_needs_a_dump(self) -> None:
        for fact, value in (
            ("without_key", ["a"]),
            ("large_objects", 1),
            ("extension_data", ["a"]),
            ("unlogged", ["a"]),
        ):
            with self.subTest(fact):
                self.source = server(self.shop | {fact: value}) | {"version": 15}
                self.chooses("dump", "writes stop until all 1024 MB")
                self.refuses("Not logical", "logical")

    def test_a_physical_copy_would_empty_unlogged_tables(self) -> None:
        self.shop["unlogged"] = ["public.cache"]
        self.refuses("public.cache in shop", "physical")

    def test_a_source_that_cannot_cap_its_slots_is_dumped(self) -> None:
        self.source["version"] = 12
        self.chooses("dump", "fill the source's disk")

    def test_only_a_physical_copy_carries_special_databases(self) -> None:
        for change in (
            {"closed": ["archive"]},
            {"databases": [self.shop, database("postgres", tables=["public.a"])]},
            {"databases": [self.shop, database("postgres", extension_data=["cron.job"])]},
        ):
            with self.subTest(change):
                self.source = server(self.shop) | change
                self.chooses("physical")
                self.source["version"] = 15
                self.refuses("No method would keep all data")

    def test_a_cluster_with_data_is_never_replaced(self) -> None:
        for change in ({"tables": ["public.a"]}, {"large_objects": 1}):
            self.cluster = server(database("app") | change)
            self.refuses("already has data in app")

    def test_every_problem_is_reported_at_once(self) -> None:
        self.source.update(version=18, standby=True, subscriptions=["feed"], missing_rights=["pg_signal_backend"])
        self.source["roles"].append(role("app"))
        self.shop["extensions"] = ["postgis"]
        self.host.update(locales=["C"], free=GB)
        for reason in ("newer", "is a replica", "feed", "pg_signal_backend", "role app", "postgis", "en_US", "MB free"):
            self.refuses(reason)

    def test_streaming_needs_a_cap_on_the_slot(self) -> None:
        self.set("max_slot_wal_keep_size", "-1")
        for method in ("physical", "logical"):
            self.refuses("SET max_slot_wal_keep_size", method)
        self.assertTrue(self.report("dump")["ready"])

    def test_a_managed_service_has_no_alter_system(self) -> None:
        self.source["superuser"] = False
        self.set("wal_level", "replica")
        self.refuses("provider's settings, or as a superuser: wal_level = logical")

    def test_the_copy_never_becomes_a_synchronous_standby_of_the_source(self) -> None:
        self.set("synchronous_standby_names", "ANY 1 (*)")
        self.chooses("dump", "could confirm the source's commits")

    def test_another_import_keeps_its_slots(self) -> None:
        self.source["slots"] = ["pg_ha_import_0"]
        self.refuses("slots of another import")

    def test_every_method_keeps_two_phase_commit(self) -> None:
        self.set("max_prepared_transactions", "20")
        self.refuses("postgresqlSettings: {max_prepared_transactions: 20}", "dump")

    def test_slots_in_use_are_not_free(self) -> None:
        self.source["slots"] = list("abcdefgh")
        self.refuses("SET max_replication_slots")

    def test_a_standby_needs_the_limits_of_the_source(self) -> None:
        self.set("max_locks_per_transaction", "128")
        self.refuses("postgresqlSettings: {max_locks_per_transaction: 128}")

    def test_a_chosen_lock_limit_should_double_for_version_19(self) -> None:
        self.set("max_locks_per_transaction", "256")
        for source, cluster, warned in ((17, 18, False), (18, 19, True), (19, 19, False)):
            self.source["version"], self.cluster["version"] = source, cluster
            self.assertEqual("set 512 in postgresqlSettings" in str(self.report("dump")["lines"]), warned)

    def test_a_new_limit_for_temporary_files_is_announced(self) -> None:
        for limit, warned in (("13GB", True), ("-1", False)):
            self.cluster["settings"]["temp_file_limit"] = {"setting": limit, "value": limit, "changed": True}
            self.assertEqual("its own temp_file_limit" in str(self.report()["lines"]), warned)

    def test_settings_and_roles_that_applications_would_miss_are_listed(self) -> None:
        self.set("search_path", '"$user", shop')
        self.set("shared_buffers", "1GB")
        self.source["roles"].append(role("clerk", databases=["shop"]))
        self.chooses("physical", """postgresqlSettings: {search_path: '"$user", shop'}""")
        self.chooses("physical", "importedRoles: [clerk shop]")

    def test_the_other_changed_settings_are_listed_without_secrets(self) -> None:
        self.set("autovacuum_vacuum_scale_factor", "0.02")
        self.set("restore_command", "fetch --key Zq7wXk93")
        self.set("hba_file", "/etc/postgresql/17/main/pg_hba.conf")
        self.set("wal_level", "logical")
        self.chooses("physical", "of the source: autovacuum_vacuum_scale_factor = 0.02, restore_command.")

    def block(self) -> list[str]:
        return "\n".join(self.report()["lines"]).split("\n\n")[1].splitlines()

    def test_one_block_has_each_field_once_with_the_entries_of_the_user(self) -> None:
        self.inventory = {"postgresqlSettings": {"max_connections": "10", "work_mem": "9MB"}, "importedRoles": ["a b"]}
        for name, value in {"max_connections": "150", "TimeZone": "Europe/Berlin", "work_mem": "1MB"}.items():
            self.set(name, value)
        self.source["roles"].append(role("clerk", databases=["shop"]))
        self.source["unlisted_databases"] = [["a", "shop"]]
        settings = "postgresqlSettings: {max_connections: 150, work_mem: 9MB, timezone: Europe/Berlin}"
        self.assertEqual(self.block(), [settings, "importedRoles: [a b shop, clerk shop]"])
        self.refuses("replaces these settings of the source: work_mem = 1MB.")

    def test_the_block_has_nothing_that_the_advisor_or_the_next_check_would_refuse(self) -> None:
        for name, value in {"x.token": "Zq7wXk93", "default_with_oids": "on", "max_locks_per_transaction": "9"}.items():
            self.set(name, value)
        roles = [role("cron", rolpassword=None), role("gone", expired=True), *map(role, ["a.b", "root", "user", "web"])]
        self.source["roles"] += [{**one, "databases": ["shop"]} for one in roles]
        self.assertEqual(self.block(), ["importedRoles: [web shop]"])
        self.chooses("physical", "over the network (cron, gone)")
        self.chooses("physical", "some names (a.b, root, user)")

    def test_a_pasted_block_is_not_printed_again(self) -> None:
        self.set("auto_explain.log_analyze", "on")
        self.set("max_connections", "150")
        self.inventory = {"postgresqlSettings": {"auto_explain.log_analyze": "on", "max_connections": "150"}}
        self.refuses("of answers.yaml yet. Run site.yml.")
        self.cluster["settings"]["max_connections"] = self.source["settings"]["max_connections"]
        self.assertNotRegex(str(self.report()), "answers.yaml|auto_explain|Not ready")
