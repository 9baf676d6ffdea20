"""Tests what status.yml concludes from the hosts' answers."""

import unittest
from typing import Any

from status_report import DAY, report

NAMES = ("pg1", "pg2", "pg3")


class StatusTests(unittest.TestCase):
    def setUp(self) -> None:
        self.topology: dict[str, Any] = {"cluster": "main", "vip": {"address": "v"}, "paired": False, "backups": True}
        self.topology["hosts"] = [{"name": name, "roles": ["postgresql", "etcd"]} for name in NAMES]
        roles = zip(NAMES, ("leader", "sync_standby", "replica"), strict=True)
        self.cluster: dict[str, Any] = {"members": [{"name": name, "role": role} for name, role in roles]}
        self.config: dict[str, Any] = {"synchronous_mode": True}
        self.followers = [{"name": name, "address": name, "lag": 0, "unsent": 0} for name in NAMES[1:]]
        self.server = {"writable": True, "followers": self.followers, "waiting_for": None, "archived_ago": 5}
        self.backup = {"ago": 60}
        shared = {"cluster": self.cluster, "config": self.config, "backup": self.backup, "etcd": True, "stopped": []}
        self.seen = {name: dict(shared) for name in NAMES}
        self.seen["pg1"] |= {"postgresql": self.server, "vip": True}
        self.unfinished: list[str] = []

    def expect(self, problem: str, verdict: str = "would survive") -> None:
        found = report(self.topology, self.seen, self.unfinished)
        self.assertRegex("\n".join(line for line in found["lines"] if line[0] == "!"), problem or "^$")
        self.assertEqual(found["healthy"], not problem)
        self.assertRegex(found["lines"][-1], verdict)

    def test_only_the_synchronous_standby_can_take_over(self) -> None:
        self.expect("", "now: pg2 can take over.$")
        del self.followers[0]
        self.seen["pg2"]["stopped"] = ["patroni.service"]
        self.expect("pg2 is stopped", "NOT.*no replica")

    def test_an_asynchronous_replica_must_be_close_enough(self) -> None:
        self.config["synchronous_mode"] = False
        self.followers[0]["unsent"] = 2**21
        self.expect("", "now: pg3 can take over. The last commits could be lost")

    def test_strict_mode_needs_a_second_replica(self) -> None:
        del self.followers[1]
        self.expect("pg3 isn't seen streaming")
        self.config["synchronous_mode_strict"] = True
        self.expect("pg3", "NOT.*strict")

    def test_the_leaders_own_etcd_member_does_not_count(self) -> None:
        self.seen["pg1"]["etcd"] = None
        self.expect("2 of 3")
        self.seen["pg1"]["etcd"], self.seen["pg3"]["etcd"] = True, None
        self.expect("2 of 3", "NOT.*majority")

    def test_clients_must_reach_the_next_leader(self) -> None:
        self.seen["pg2"]["stopped"] = ["keepalived.service"]
        self.expect("keepalived", "NOT.*reach pg2")

    def test_hardly_anything_answers(self) -> None:
        self.seen.clear()
        self.assertFalse(report(self.topology, {}, [])["healthy"])
        self.seen["pg3"] = {"stopped": []}
        self.expect("Leader +none", "NOT")

    def test_one_server_is_healthy_without_a_failover(self) -> None:
        del self.topology["hosts"][1:]
        self.expect("", "NOT.*one server")

    def test_a_closed_site_is_not_told_to_resume(self) -> None:
        self.cluster["pause"] = True
        self.expect("maintenance", "NOT.*hactl resume")
        self.topology["paired"] = True
        self.expect("maintenance", "NOT.*promote.yml")

    def test_both_sites_name_a_disconnected_standby(self) -> None:
        self.topology |= {"paired": True, "vip": None}
        self.seen["pg1"]["other_site"] = {"addresses": ["far"], "leads": False}
        self.expect("the standby is disconnected")
        self.followers.append({"name": "pg1-b", "address": "far", "lag": 0})
        self.expect("")
        self.config["standby_cluster"] = {"host": "far"}
        self.expect("this standby is disconnected")
        self.server["source"] = "far"
        self.expect("")

    def test_problems_that_do_not_prevent_a_failover(self) -> None:
        self.backup["ago"] = 3 * DAY
        self.server |= {"waiting_for": 9, "archive_fails": True}
        self.seen["pg3"] |= {"disks": {"/": 95}, "certificates": 5 * DAY}
        self.unfinished.append("A restore")
        self.expect("(?s)3 days ago.*Archiving +broken.*pg3 is 95% full.*5 days.*A restore")
