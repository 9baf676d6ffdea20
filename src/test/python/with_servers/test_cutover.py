"""Tests that a cutover proves the contents, and always leaves applications a database."""

import contextlib
import os
import signal
import threading
from collections.abc import Callable
from typing import Any
from unittest import mock

import psycopg2
from throwaway import PASSWORD, ServersTest

from pg_ha import import_cutover, import_logical, import_proof, servers
from pg_ha.servers import until

AWKWARD = """
CREATE TABLE "Odd 100% {name}" (a float8, b timestamptz, c interval, d bytea, e money, f regclass, "g%" text);
ALTER TABLE "Odd 100% {name}" REPLICA IDENTITY FULL;
INSERT INTO "Odd 100% {name}" VALUES (1 / 3.0, now(), '-1 day 2 hours', 'a', 1.5, 'orders', NULL);
ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY every ON orders USING (true);
CREATE MATERIALIZED VIEW keyed AS SELECT count(*) FROM orders; CREATE UNIQUE INDEX ON keyed (count);
CREATE MATERIALIZED VIEW keyless AS SELECT 1 AS one;
CREATE TABLE ddl (id serial PRIMARY KEY, tag text);
CREATE FUNCTION log_ddl() RETURNS event_trigger LANGUAGE plpgsql
    AS 'BEGIN INSERT INTO public.ddl (tag) VALUES (tg_tag); END';
CREATE EVENT TRIGGER log_ddl ON ddl_command_end EXECUTE FUNCTION log_ddl();
CREATE ROLE admins ROLE web; CREATE ROLE "Gone TO ""x"; ALTER ROLE web SET work_mem = '9MB';
ALTER DATABASE shop SET work_mem = '7MB'; ALTER ROLE ALL SET timezone = 'Asia/Tokyo'"""
LATER = """REVOKE admins FROM web; DROP ROLE "Gone TO ""x"; ALTER ROLE web RESET work_mem;
ALTER DATABASE shop RESET work_mem; ALTER DATABASE shop SET search_path = "$user", public, "a, b";
ALTER ROLE web IN DATABASE shop SET synchronous_commit = off; ALTER DATABASE shop CONNECTION LIMIT 40"""
REWRITE = "ALTER TABLE orders ALTER amount TYPE numeric USING amount * 100"


class Killed(BaseException):
    """Ends a step without any cleanup."""


def kill() -> None:
    raise Killed


def after(owner: object, name: str, event: Callable[[], object]) -> Any:
    original = getattr(owner, name)

    def followed(*values: object) -> None:
        original(*values)
        event()

    return mock.patch.object(owner, name, followed)


class CutoverTests(ServersTest):
    def assert_arrived(self) -> None:
        self.assert_same("SELECT orders::text FROM orders")
        self.assert_same("SELECT rolname FROM pg_roles WHERE oid >= 16384 AND rolname <> 'app'")
        self.assert_same("SELECT roleid::regrole::text FROM pg_auth_members WHERE member = 'web'::regrole")
        self.assert_same("SELECT a FROM pg_db_role_setting, unnest(setconfig) a WHERE a !~ 'read_only'")
        self.write(self.cluster)
        self.assertRaisesRegex(psycopg2.Error, "too many connections", self.write, self.source)

    def test_a_logical_copy_under_writes_and_changes(self) -> None:
        self.source.sql(AWKWARD)
        self.copy("logical")
        self.assertNotIn(PASSWORD[:6], self.cluster.sql("SELECT subconninfo FROM pg_subscription")[0])
        self.source.sql(LATER)
        change = "ALTER FUNCTION log_ddl SET search_path = public; CREATE VIEW late AS SELECT id FROM orders"
        self.source.sql(change)
        self.refused(r"function log_ddl\(\) in public, view late.*hasn't closed", "cut-over")
        self.cluster.sql(f"SET session_replication_role = replica; {change}")
        cursor = self.session("web").cursor()

        def keep_writing() -> None:
            with contextlib.suppress(psycopg2.Error):
                while True:
                    cursor.execute("INSERT INTO orders (amount) SELECT 1 FROM pg_sleep(0.002)")

        threading.Thread(target=keep_writing, daemon=True).start()
        self.set(import_proof, "LARGE", 0)
        self.set(import_proof, "AGAIN_SECONDS", 0)
        with after(import_logical, "unsubscribe", kill):
            self.assertRaises(Killed, self.step, "cut-over")
        self.assertIn("The source is closed", self.step("status"))
        said = self.step("cut-over")
        self.assertRegex(said, "Compared only before .*public.orders in shop. Not compared: materialized views")
        self.assertRegex(said, "views date from .*: public.keyless in shop.*web IN DATABASE shop RESET synchronous_c")
        self.assertEqual(self.cluster.sql("TABLE keyed"), self.source.sql("SELECT count(*) FROM orders"))
        self.assertEqual(self.cluster.sql("SELECT datconnlimit FROM pg_database WHERE datname = 'shop'"), [40])
        self.assertFalse(import_logical.password_file().exists())
        self.assert_arrived()

    def test_changed_values_fail_the_proof(self) -> None:
        self.copy("logical")
        self.set(import_proof, "AGAIN_SECONDS", 0)
        with after(import_proof, "before_closing", lambda: self.source.sql(REWRITE)):
            self.refused("contents of public.orders in shop differ.*accepts writes again", "cut-over")
        self.write(self.source)
        self.source.sql("UPDATE orders SET amount = 5")
        self.source.sql("ALTER TABLE orders DROP amount, ADD amount numeric")
        self.refused("contents of public.orders in shop differ.*hasn't closed", "cut-over")

    def test_the_status_shows_errors_and_going_back_resumes(self) -> None:
        self.copy("logical")
        self.cluster.sql("INSERT INTO orders VALUES (3)")
        self.write(self.source)
        until("the error", 30, lambda: "public.orders" in self.step("status").partition("last error was")[2])
        self.source.sql("ALTER TABLE orders DROP CONSTRAINT orders_pkey")
        self.assertIn("Updates of public.orders in shop can fail", self.step("status"))
        with after(import_logical, "drop_database", kill):
            self.assertRaises(Killed, self.step, "abandon")
        self.step("abandon")
        self.source.sql("UPDATE orders SET amount = 0")
        self.assertEqual(self.source.sql("TABLE pg_replication_slots"), [])
        self.assertEqual(self.cluster.sql("SELECT to_regrole('web')", "postgres"), [None])

    def test_a_dump_survives_timeouts_lost_connections_and_a_kill(self) -> None:
        self.source.sql(AWKWARD)
        self.copy("dump")
        self.assertIn("The rehearsal took", self.step("status"))
        self.source.sql(LATER)
        if self.source.version >= 14:
            self.source.sql("ALTER ROLE ALL SET idle_session_timeout = '1min'")
            self.assertEqual(servers.source().value("SHOW idle_session_timeout"), "0")
        with after(import_logical, "drop_database", kill):
            self.assertRaises(Killed, self.step, "cut-over")
        cut = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'pg_ha_import'"
        with after(import_logical, "add_collations", lambda: self.source.sql(cut)):
            self.assertIn("Every table had the same checksum", self.step("cut-over"))
        self.assert_arrived()

    def test_a_failed_cutover_reopens_the_source_or_says_that_it_is_closed(self) -> None:
        self.copy("dump")
        with after(servers.Server, "close_to_writes", lambda: os.kill(os.getpid(), signal.SIGTERM)):
            self.refused("accepts writes again", "cut-over")
        self.write(self.source)
        with after(servers.Server, "close_to_writes", self.source.stop):
            with mock.patch.object(import_cutover, "REOPEN_SECONDS", 0):
                for verb in ("cut-over", "cut-over", "abandon"):
                    self.refused("can still be closed .*stage=back", verb)
            self.assertEqual(self.cluster.sql("SELECT count(*) FROM orders"), [2])
            self.source.start()
        restart = threading.Timer(0.5, self.source.start)
        with after(servers.Server, "close_to_writes", lambda: (self.source.stop(), restart.start(), 1 / 0)):
            self.refused("accepts writes again", "cut-over")
        restart.join()
        self.write(self.source)

    def test_a_cutover_needs_a_cluster_that_applications_can_use(self) -> None:
        def wait_for(names: str) -> None:
            self.cluster.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{names}'", "postgres")
            self.cluster.sql("SELECT pg_reload_conf()", "postgres")

        wait_for("*")
        self.addCleanup(wait_for, "")
        self.copy("dump")
        self.refused("No replica is streaming.*hasn't closed", "cut-over")
        wait_for("")
        self.source.sql("CREATE ROLE clerk LOGIN PASSWORD 'secret'")
        self.session("clerk")
        self.refused("clerk uses shop .*ignore_logins=yes.*hasn't closed", "cut-over")
        self.step("cut-over", "ignore-logins")
        self.assert_arrived()
