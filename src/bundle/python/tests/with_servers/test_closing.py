"""Tests that a login without a superuser's rights closes the source, even to a client that overrides read-only."""

import psycopg2
from cutovers import CutoverTest, after

from pg_ha import import_proof

PRIVILEGES = "SELECT unnest(datacl)::text FROM pg_database WHERE datname = 'shop'"


class ClosingTests(CutoverTest):
    def setUp(self) -> None:
        super().setUp()
        self.source.sql("""CREATE ROLE admin LOGIN CREATEROLE PASSWORD 'secret'
                IN ROLE web, pg_monitor, pg_signal_backend;
            ALTER DATABASE shop OWNER TO web; REVOKE TEMPORARY ON DATABASE shop FROM PUBLIC""")
        self.log_in("admin", "secret")
        self.before = self.source.sql(PRIVILEGES)

    def write_like_pgbouncer(self) -> None:
        """PgBouncer 1.26 gives a new server connection the value that its client had before."""
        with self.session("web").cursor() as cursor:
            cursor.execute("SET default_transaction_read_only = off")
            cursor.execute("INSERT INTO orders (amount) VALUES (1)")

    def copy_with_password(self) -> None:
        self.copy("dump")
        self.cluster.sql("ALTER ROLE web PASSWORD 'secret'")

    def test_no_client_writes_after_the_cutover_and_the_way_back_restores_its_rights(self) -> None:
        self.copy_with_password()
        self.step("cut-over")
        self.assertRaisesRegex(psycopg2.Error, "permission denied for database", self.write_like_pgbouncer)
        self.write(self.cluster)
        self.assertEqual(len(self.cluster.sql(PRIVILEGES)), len(self.before))
        self.step("revert")
        self.assertCountEqual(self.source.sql(PRIVILEGES), self.before)
        self.write(self.source)

    def test_a_client_that_got_in_after_all_undoes_the_cutover(self) -> None:
        self.copy_with_password()
        with after(import_proof, "after_closing", lambda: self.source.sql("GRANT CONNECT ON DATABASE shop TO web")):
            self.refused("web can still connect.*accepts writes again", "cut-over")
        self.assertCountEqual(self.source.sql(PRIVILEGES), self.before)

    def test_a_client_with_the_imports_own_role_stops_the_cutover(self) -> None:
        self.copy_with_password()
        self.session("admin")
        self.refused("logged in to the source as admin.*hasn't closed", "cut-over", "ignore-logins")
