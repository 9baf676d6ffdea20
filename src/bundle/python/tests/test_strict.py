"""Tests which failover limits pg-ha-strict chooses."""

from unittest import mock

from support import HostTest

from pg_ha import commits, patroni, strict

FILES = {
    "synchronous_mode": "quorum",
    "synchronous_mode_strict": True,
    "primary_start_timeout": 0,
    "maximum_lag_on_failover": 2**40,
}


class StrictTests(HostTest):
    def setUp(self):
        super().setUp()
        self.settings["patroni"] = {"members": ["pg1", "pg2", "pg3"], "reporting_replica": ""}
        self.present, self.member = dict(FILES), {"state": "running", "patroni": {"version": "4.0.7"}}
        self.server, self.backlog = {"waits": True, "written": 100, "flushed": {}}, None
        self.server |= {"sessions": [], "weak_sessions": []}
        self.enterContext(mock.patch.object(commits, "WEAK_SESSIONS", self.folder / "weak"))
        self.replace(patroni, "settings", return_value={"name": "pg1", "bootstrap": {"dcs": FILES}})
        self.replace(strict, "positions", side_effect=lambda: self.server)
        self.replace(strict, "ask", side_effect=self.ask)

    def ask(self, path, patch=None):
        self.present |= patch or {}
        return self.member if path == "/primary" else self.present

    def limits(self, **states):
        self.member["replication"] = [{"application_name": name, "state": state} for name, state in states.items()]
        self.backlog = strict.adjust(self.backlog)
        return self.present["primary_start_timeout"], self.present["maximum_lag_on_failover"]

    def test_a_crash_only_fails_over_while_two_members_stream(self):
        self.assertEqual(self.limits(pg2="streaming", pg3="catchup", subscriber="streaming"), (60, 2**40))
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (0, 2**40))

    def test_the_reporting_replica_only_counts_before_patroni_5(self):
        self.settings["patroni"]["reporting_replica"] = "pg3"
        for version, timeout in (("4.1.6", 0), ("5.0.0", 60)):
            self.member["patroni"] = {"version": version}
            self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (timeout, 2**40))

    def test_the_limits_end_however_strict_mode_ends(self):
        for change in (
            {"synchronous_mode": False},
            {"synchronous_mode_strict": "off"},
            {"postgresql": {"parameters": {"synchronous_commit": False}}},
        ):
            self.present = FILES | change
            self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (60, 10 * 2**20))

    def test_the_lag_limit_returns_once_every_replica_has_the_commits_that_did_not_wait(self):
        for change in ({"synchronous_mode": False}, {"postgresql": {"parameters": {"synchronous_commit": "off"}}}):
            self.present = FILES | change
            self.limits(pg2="streaming", pg3="streaming")
            self.present |= {"synchronous_mode": "quorum", "postgresql": {}}
            self.server |= {"written": 100, "flushed": {"pg2": 100, "subscriber": 100}}
            self.assertEqual(self.limits(pg2="streaming"), (60, 10 * 2**20))
            self.server |= {"written": 500, "flushed": {"pg2": 400, "pg3": 99}}
            self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (0, 10 * 2**20))
            # Busy replicas never reach the leader's latest position.
            self.server |= {"written": 900, "flushed": {"pg2": 800, "pg3": 100}}
            self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (0, 2**40))

    def test_the_safe_limits_stay_while_the_server_itself_does_not_wait(self):
        self.server |= {"waits": False, "flushed": {"pg2": 100, "pg3": 100}}
        for _ in range(2):
            self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (60, 10 * 2**20))
        self.server |= {"waits": True, "written": 101}
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (0, 10 * 2**20))

    def test_the_safe_limits_outlast_a_databases_setting_until_its_sessions_end(self):
        self.server |= {"waits": False, "sessions": ["7@1"], "weak_sessions": ["7@1"]}
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (60, 10 * 2**20))
        self.server |= {"waits": True, "weak_sessions": [], "flushed": {"pg2": 100, "pg3": 100}}
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (60, 10 * 2**20))
        self.server["sessions"] = ["7@2"]
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (0, 2**40))

    def test_maintenance_mode_and_own_values_are_left_alone(self):
        self.member["pause"] = True
        self.assertEqual(self.limits(), (0, 2**40))
        self.member["pause"], self.present["primary_start_timeout"] = False, 120
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (120, 2**40))
        self.present["maximum_lag_on_failover"], self.server["flushed"] = 2**20, {"pg2": 100, "pg3": 100}
        self.assertEqual(self.limits(pg2="streaming", pg3="streaming"), (120, 2**20))

    def test_only_this_clusters_sessions_without_a_postmaster_are_orphans(self):
        self.data.mkdir()
        self.addCleanup(setattr, strict, "PROCESSES", strict.PROCESSES)
        strict.PROCESSES = self.folder / "proc"
        for pid, parent, name, title, folder in (
            (1, 0, "systemd", "/sbin/init", self.folder),
            (2, 1, "postgres", "/usr/bin/postgres -D .", self.data),
            (3, 2, "postgres", "postgres: main: app idle", self.data),
            (4, 1, "postgres", "postgres: main: app UPDATE", self.data),
            (5, 1, "postgres", "postgres: other: app UPDATE", self.folder),
        ):
            process = strict.PROCESSES / str(pid)
            process.mkdir(parents=True)
            (process / "cwd").symlink_to(folder)
            for file, text in {"cmdline": title, "comm": name, "stat": f"{pid} ({name}) R {parent} 0"}.items():
                (process / file).write_text(text)
        self.assertEqual(strict.orphans(self.data), [4])
