"""Tests when pg-ha-divergence restarts Patroni."""

import json
import os
import time
from typing import Any
from unittest import mock

from support import HostTest

from pg_ha import divergence, patroni
from pg_ha.system import Failure


class DivergenceTests(HostTest):
    def setUp(self) -> None:
        super().setUp()
        self.member: dict[str, Any] = {
            "role": "replica",
            "state": "running",
            "timeline": 2,
            "xlog": {"replayed_location": 901},
        }
        self.leader: dict[str, Any] = {"role": "leader", "state": "running", "timeline": 3}
        self.ask = self.replace(
            divergence,
            "ask",
            side_effect=lambda path: self.member if path == "/patroni" else {"members": [self.leader]},
        )
        history = [[1, 500, "no recovery target specified"], [2, 900, "no recovery target specified"]]
        self.replace(patroni, "send", return_value=(200, json.dumps(history)))
        self.sleep = self.replace(time, "sleep")
        self.command = self.replace(divergence, "run")
        self.addCleanup(setattr, divergence, "TRIED", divergence.TRIED)
        divergence.TRIED = self.folder / "tried"

    def test_patroni_is_restarted_once_for_each_leader(self) -> None:
        divergence.repair()
        divergence.repair()
        self.command.assert_called_once_with("systemctl", "try-restart", "patroni.service")
        self.leader["timeline"] = 4
        divergence.repair()
        self.assertEqual(self.command.call_count, 2)

    def test_a_standby_site_is_left_alone(self) -> None:
        self.leader["role"] = "standby_leader"
        divergence.repair()
        self.command.assert_not_called()

    def test_other_members_are_left_alone(self) -> None:
        diverged = self.member
        for change in (
            {"xlog": {"replayed_location": 900}},
            {"xlog": {}},
            {"timeline": 3},
            {"timeline": None},
            {"role": "primary"},
            {"role": "standby_leader"},
            {"state": "stopped"},
            {"pause": True},
        ):
            with self.subTest(change):
                self.member = {**diverged, **change}
                divergence.repair()
                self.command.assert_not_called()

    def test_a_starting_member_is_judged_by_its_last_checkpoint(self) -> None:
        self.member = {"role": "replica", "state": "starting"}
        for location, expected in (("0/383", None), ("0/384", 3), ("1/0", 3)):
            with self.subTest(location):
                self.command.return_value = (
                    f"Latest checkpoint location:           {location}\nLatest checkpoint's TimeLineID:       2"
                )
                self.assertEqual(divergence.diverged_from(), expected)

    def test_a_member_on_an_abandoned_timeline_has_diverged(self) -> None:
        self.member["timeline"], self.leader["timeline"] = 4, 5
        self.assertEqual(divergence.diverged_from(), 5)

    def test_the_attempt_waits_for_a_running_leader(self) -> None:
        self.leader["state"] = "starting"
        divergence.repair()
        self.command.assert_not_called()
        self.leader["state"] = "running"
        divergence.repair()
        self.command.assert_called_once()

    def test_an_outdated_history_is_ignored(self) -> None:
        self.leader["timeline"] = 2
        divergence.repair()
        self.command.assert_not_called()

    def test_a_rewind_that_patroni_starts_by_itself_is_not_interrupted(self) -> None:
        self.sleep.side_effect = lambda _: self.member.update(state="stopped")
        divergence.repair()
        self.sleep.assert_called_once()
        self.command.assert_not_called()

    def test_a_stopped_patroni_is_no_failure(self) -> None:
        self.ask.side_effect = Failure("Patroni is not responding")
        divergence.repair()
        self.command.assert_not_called()


class ElectionTests(HostTest):
    def setUp(self):
        super().setUp()
        self.member = {"role": "replica", "state": "running", "timeline": 2, "cluster_unlocked": True}
        self.member["xlog"] = {"replayed_location": 901}
        self.members = [{"name": name, "role": "replica", "timeline": line} for name, line in (("pg1", 2), ("pg2", 3))]
        self.shared = {"check_timeline": True, "loop_wait": 5}
        answers = {"/patroni": self.member, "/cluster": {"members": self.members}, "/config": self.shared}
        self.replace(divergence, "ask", side_effect=answers.get)
        self.replace(patroni, "send", return_value=(200, json.dumps([[1, 500], [2, 900]])))
        self.sleep = self.replace(time, "sleep")
        self.command = self.replace(divergence, "run")
        self.enterContext(mock.patch.object(divergence, "STEPPED_ASIDE", self.folder / "aside"))

    def test_a_diverged_member_stops_once_for_the_same_members_and_a_unit_starts_it_again(self):
        divergence.repair()
        divergence.repair()
        self.command.assert_called_once()
        self.assertRegex(" ".join(self.command.call_args.args), "ExecStopPost=.*start patroni.*stop patroni; sleep 15")
        self.members.append({"name": "pg3", "role": "replica", "timeline": 3})
        divergence.repair()
        os.utime(divergence.STEPPED_ASIDE, (0, 0))
        divergence.repair()
        self.assertEqual(self.command.call_count, 3)

    def test_any_holder_of_the_lock_is_a_leader(self):
        for role in ("leader", "promoted", "standby_leader"):
            self.members[1] |= {"role": role, "state": "starting"}
            divergence.repair()
        self.command.assert_not_called()

    def test_a_member_that_blocks_no_one_keeps_running(self):
        for part, change in (
            (self.member, {"cluster_unlocked": False}),
            (self.member, {"pause": True}),
            (self.member, {"xlog": {"replayed_location": 900}}),
            (self.members[1], {"timeline": 2}),
            (self.shared, {"check_timeline": False}),
            (self.shared, {"standby_cluster": {"host": "other"}}),
        ):
            with self.subTest(change), mock.patch.dict(part, change):
                divergence.repair()
                self.command.assert_not_called()

    def test_an_election_gets_its_time_first(self):
        self.sleep.side_effect = lambda _: self.member.pop("cluster_unlocked")
        divergence.repair()
        self.command.assert_not_called()
