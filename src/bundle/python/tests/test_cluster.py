"""Tests how pg-ha-cluster judges Patroni's answers."""

import time
from typing import Any
from unittest import mock

from support import HostTest

from pg_ha import activity, cluster, patroni
from pg_ha.system import Failure


class ClusterTests(HostTest):
    def setUp(self) -> None:
        super().setUp()
        self.settings["patroni"] = {
            "members": ["pg1", "pg2", "pg3"],
            "reporting_replica": "",
            "replicating_states": ["streaming"],
            "wal_command": "/usr/local/sbin/pg-ha-wal",
        }
        self.members: dict[str, dict[str, Any]] = {
            name: {"name": name, "host": name, "role": role, "state": state, "timeline": 2, "lag": 0}
            for name, role, state in (
                ("pg1", "leader", "running"),
                ("pg2", "sync_standby", "streaming"),
                ("pg3", "replica", "streaming"),
            )
        }
        self.shared: dict[str, Any] = {"synchronous_mode": True}
        self.wal = {"received_location": 900, "replayed_location": 900}
        self.replace(cluster, "ask", side_effect=self.answer)
        self.damaged: set[str] = set()
        self.replace(cluster, "is_damaged", side_effect=lambda host: host in self.damaged)
        self.titles = self.replace(activity, "titles", return_value={})

    def answer(self, path: str, host: str | None = None) -> dict[str, Any]:
        if path == "/cluster":
            return {"members": list(self.members.values())}
        if path == "/config":
            return self.shared
        standbys = [
            {"application_name": name, "state": member["state"], "sync_state": member["role"].split("_")[0]}
            for name, member in self.members.items()
        ]
        return {"replication": standbys} if host == "pg1" else {"xlog": self.wal}

    def test_a_slot_that_left_the_file_is_removed_before_the_wal_level_is_lowered(self) -> None:
        file = {"bootstrap": {"dcs": {"postgresql": {"parameters": {"wal_level": "replica"}}}}}
        self.replace(patroni, "settings", return_value=file)
        level = {"postgresql": {"parameters": {"wal_level": "logical"}}}
        slots = {"ours": {"plugin": "pgoutput", "managed_by": "pg-ha"}, "theirs": {"type": "physical"}}
        self.assertEqual(cluster.wanted_settings({**level, "slots": slots}), {**level, "slots": {"ours": None}})
        self.assertEqual(cluster.wanted_settings(level), file["bootstrap"]["dcs"])

    def test_a_running_cluster_keeps_its_limit_for_temporary_files(self) -> None:
        file = {"bootstrap": {"dcs": {"postgresql": {"parameters": {"temp_file_limit": "9GB", "jit": "off"}}}}}
        self.replace(patroni, "settings", return_value=file)
        for present in ({}, {"temp_file_limit": "1GB"}):
            wanted = cluster.wanted_settings({"postgresql": {"parameters": present}})
            self.assertEqual(wanted["postgresql"]["parameters"], {"jit": "off"})

    def test_a_cluster_is_unhealthy_until_its_settings_are_in_etcd(self) -> None:
        def without_settings(path, host=None):
            if path == "/config":
                raise patroni.Rejected("returned 502", 502)
            return self.answer(path, host)

        self.replace(cluster, "ask", side_effect=without_settings)
        with self.assertRaisesRegex(Failure, "502"):
            cluster.members()

    def test_a_switchover_waits_for_the_whole_quorum(self) -> None:
        self.shared["synchronous_mode"], self.members["pg2"]["role"] = "quorum", "quorum_standby"
        self.assertRaisesRegex(Failure, "pg3 isn't in the quorum", cluster.candidate)
        self.assertRaisesRegex(Failure, "pg3 isn't in the quorum", cluster.settled, "0")
        self.members["pg3"]["tags"] = {"nosync": True}
        self.assertEqual(cluster.candidate(), "pg2")

    def test_a_chosen_member_must_be_able_to_take_over(self) -> None:
        with self.assertRaisesRegex(Failure, "only a synchronous replica can. Choose pg2"):
            cluster.candidate("pg3")
        self.shared.clear()
        self.members["pg2"]["role"] = "replica"
        self.assertEqual(cluster.candidate("pg3"), "pg3")

    def test_the_synchronous_standby_takes_over_even_if_it_lags_more(self) -> None:
        self.members["pg2"]["lag"] = 4096
        self.assertEqual(cluster.candidate(), "pg2")

    def test_a_damaged_member_only_takes_over_if_nothing_is_clean(self) -> None:
        self.shared["synchronous_mode"] = "quorum"
        self.members["pg2"]["role"] = "quorum_standby"
        self.members["pg3"].update(role="quorum_standby", lag=4096)
        self.damaged = {"pg1", "pg2"}
        self.assertEqual(cluster.candidate(), "pg3")
        self.assertRaisesRegex(Failure, "pg2 can't take over, because of damaged pages", cluster.candidate, "pg2")
        self.damaged = {"pg2", "pg3"}
        self.assertRaisesRegex(Failure, "pg2 and pg3 can't take over", cluster.candidate)
        self.damaged.add("pg1")
        self.assertEqual(cluster.candidate(), "pg2")

    def test_any_quorum_standby_can_take_over(self) -> None:
        self.shared["synchronous_mode"] = "quorum"
        self.members["pg2"].update(role="quorum_standby", lag=4096)
        self.members["pg3"]["role"] = "quorum_standby"
        self.assertEqual(cluster.candidate(), "pg3")
        self.assertEqual(cluster.candidate("pg2"), "pg2")

    def test_strict_mode_is_only_turned_off_if_earlier_files_turned_it_on(self) -> None:
        file = {"synchronous_mode": "quorum", "postgresql": {"parameters": {}}}
        self.replace(patroni, "settings", return_value={"bootstrap": {"dcs": file}})
        self.shared["synchronous_mode_strict"] = True
        installed = self.replace(cluster, "STRICT_MODE").exists
        installed.return_value = False
        self.assertEqual(cluster.wanted_settings(self.shared), file)
        installed.return_value = True
        cluster.differences()
        self.assertEqual(
            self.output.getvalue(), "synchronous_mode: True -> quorum\nsynchronous_mode_strict: True -> None\n"
        )
        file["synchronous_mode_strict"] = True
        self.assertEqual(cluster.wanted_settings(self.shared), file)

    def test_no_member_takes_over_without_a_synchronous_standby(self) -> None:
        self.members["pg2"]["role"] = "replica"
        with self.assertRaisesRegex(Failure, "no synchronous replica"):
            cluster.candidate()

    def test_a_member_that_lags_too_much_does_not_take_over(self) -> None:
        self.members["pg2"]["lag"] = cluster.MOST_LAG + 1
        with self.assertRaisesRegex(Failure, "pg2 lags"):
            cluster.candidate()

    def test_a_missing_member_is_named(self) -> None:
        del self.members["pg3"]
        with self.assertRaisesRegex(Failure, "expected .*pg3"):
            cluster.members()

    def test_only_a_reporting_replica_with_wal_to_replay_can_stay_on_the_old_timeline(self) -> None:
        self.members["pg3"].update(state="running", timeline=1, tags={"nofailover": True})
        self.wal["replayed_location"] = 100
        with self.assertRaisesRegex(Failure, "pg3 is not replicating"):
            cluster.members()
        self.settings["patroni"]["reporting_replica"] = "pg3"
        self.assertEqual(cluster.candidate(), "pg2")
        self.wal["replayed_location"] = 900
        with self.assertRaisesRegex(Failure, "pg3 is not replicating"):
            cluster.members()

    def pass_through(self, *states: str) -> None:
        left = list(states)
        clock = self.replace(time, "monotonic", return_value=0)

        def sleep(seconds: float) -> None:
            clock.return_value += seconds
            self.members["pg3"]["state"] = left.pop(0)

        self.replace(time, "sleep", side_effect=sleep)
        sleep(0)
        cluster.settled("20")

    def test_a_new_replica_has_unlimited_time_to_replay(self) -> None:
        self.pass_through(*["creating replica"] * 100, *["starting"] * 1000, "streaming")

    def test_a_replica_that_catches_up_by_streaming_has_time_while_it_advances(self) -> None:
        self.members["pg3"]["lag"] = 1 << 36
        states = [*["catchup"] * 100, "streaming"]
        self.assertRaises(Failure, self.pass_through, *states)
        self.wal = mock.Mock(get=lambda _: time.monotonic())
        self.pass_through(*states)

    def test_a_rewind_on_this_host_has_time_while_it_advances(self) -> None:
        def rewinding():
            (self.folder / "io").write_text(f"rchar: {min(time.monotonic(), 300) << 20}")
            return {self.folder: "/bin/pg_rewind -D data"}

        self.settings["host"]["name"] = "pg3"
        self.titles.side_effect = rewinding
        self.pass_through(*["stopped"] * 100, "streaming")
        self.assertRaises(Failure, self.pass_through, *["stopped"] * 200, "streaming")

    def test_a_starting_member_only_advances_while_it_is_behind(self) -> None:
        self.settings["host"]["name"] = "pg3"
        receiver = {}
        self.titles.side_effect = lambda: {1: f"postgres: main: startup recovering {time.monotonic():024X}"} | receiver
        self.pass_through(*["starting"] * 100, "streaming")
        receiver[2] = "postgres: main: walreceiver streaming 0/1"
        self.assertRaises(Failure, self.pass_through, *["starting"] * 100, "streaming")

    def test_any_other_start_has_a_time_limit(self) -> None:
        with self.assertRaisesRegex(Failure, "its state is starting"):
            self.pass_through(*["starting"] * 100, "streaming")

    def compare(self, files: dict[str, object], etcd: dict[str, object]) -> str:
        self.replace(patroni, "settings", return_value={"bootstrap": {"dcs": {"postgresql": {"parameters": files}}}})
        self.shared = {"postgresql": {"parameters": etcd}}
        cluster.differences()
        return self.output.getvalue()

    def test_a_lower_limit_restarts_the_leader_first(self) -> None:
        self.assertIn("500 -> 100 (lower", self.compare({"max_connections": 100}, {"max_connections": "500"}))

    def test_opposite_changes_are_refused(self) -> None:
        with self.assertRaisesRegex(Failure, "opposite restart orders"):
            self.compare({"max_connections": 1, "max_wal_senders": 9}, {"max_connections": 5, "max_wal_senders": 5})

    def test_a_custom_archive_command_stays(self) -> None:
        self.assertEqual(self.compare({"archive_command": "/bin/true"}, {"archive_command": "wal-g push %p"}), "")


class RebuildTests(HostTest):
    def setUp(self):
        super().setUp()
        self.settings["patroni"] = {"members": ["pg1", "pg2"], "addresses": ["pg1", "pg2"]}
        self.leaders = {"pg2": {"state": "running"}}
        self.replace(cluster, "ask", side_effect=self.answer)
        self.command = self.replace(cluster, "run")

    def answer(self, _path, host):
        if host not in self.leaders:
            raise Failure("503")
        return self.leaders[host]

    def steps(self):
        return [call.args[1] for call in self.command.call_args_list]

    def test_a_replica_is_deleted_while_it_is_stopped(self):
        cluster.rebuild()
        self.assertEqual(self.steps(), ["stop", "-rf", "start"])

    def test_nothing_is_touched_unless_another_member_leads(self):
        running = {"state": "running"}
        for leaders in ({"pg1": running}, {}, {"pg2": {"state": "stopped"}}, {"pg2": running | {"pause": True}}):
            self.leaders = leaders
            self.assertRaisesRegex(Failure, "Nothing was deleted", cluster.rebuild)
        self.command.assert_not_called()

    def test_a_member_that_took_over_meanwhile_keeps_its_data(self):
        self.command.side_effect = lambda *_: self.leaders.clear()
        self.assertRaisesRegex(Failure, "Nothing was deleted", cluster.rebuild)
        self.assertEqual(self.steps(), ["stop", "start"])
