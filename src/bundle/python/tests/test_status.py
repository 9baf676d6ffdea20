"""Tests what status.yml concludes from the hosts' answers."""

import unittest
from itertools import product
from typing import Any

from status_report import MB, report
from status_storage import DAY

NAMES = ("pg1", "pg2", "pg3")
LSN = 1000 * MB


class StatusTest(unittest.TestCase):
    def setUp(self) -> None:
        self.topology: dict[str, Any] = {"cluster": "main", "vip": {"address": "v"}, "paired": False, "backups": True}
        self.topology["hosts"] = [{"name": name, "roles": ["postgresql", "etcd"]} for name in NAMES]
        self.topology["replication"] = {"synchronous": False, "strict": False}
        roles = zip(NAMES, ("leader", "sync_standby", "replica"), strict=True)
        self.cluster: dict[str, Any] = {"members": [{"name": name, "role": role} for name, role in roles]}
        self.config: dict[str, Any] = {"synchronous_mode": True}
        self.followers = [{"name": name, "address": name, "lag": 0, "unsent": 0} for name in NAMES[1:]]
        self.server = {"writable": True, "followers": self.followers, "waiting_for": None, "archived_ago": 5}
        self.server |= {"connections": 12, "applications": 9, "most_connections": 97, "archive_stuck_on": "0A"}
        self.topology |= {"design": "simple", "entry": "keepalived", "application_user": "app"}
        self.topology |= {"endpoints": {"write": {"host": "v", "port": 5}}, "postgresql": {"sessions_per_server": 90}}
        self.topology["postgresql"]["data_dir"] = "/data"
        self.backup = {"ages": [60], "damaged": False, "system": "71"}
        self.keys = {"system": "71", "last_lsn": LSN, "failsafe": [], "sync_leader": "pg1", "standbys": ["pg2"]}
        shared = {"cluster": self.cluster, "config": self.config, "backup": self.backup, "etcd": True, "stopped": []}
        shared |= {"keys": self.keys, "system": "71", "client": "", "confirms": True}
        self.members = {name: {"xlog": {"received_location": LSN}} for name in NAMES}
        self.seen = {name: shared | {"member": self.members[name]} for name in NAMES}
        self.seen["pg1"] |= {"postgresql": self.server, "vip": True}
        self.unfinished: list[str] = []

    def expect(self, problem: str, verdict: str = "would survive") -> None:
        found = report(self.topology, self.seen, self.unfinished)
        self.assertRegex("\n".join(line for line in found["lines"] if line[0] == "!"), problem or "^$")
        self.assertEqual(found["healthy"], not problem)
        self.assertRegex(found["lines"][-1], verdict)


class StatusTests(StatusTest):
    def test_only_the_synchronous_standby_can_take_over(self) -> None:
        self.expect("", "now: pg2 can take over.$")
        del self.followers[0]
        self.seen["pg2"]["stopped"] = ["patroni.service"]
        self.members["pg2"].clear()
        self.expect("pg2 is stopped", "NOT.*no replica.*pg3 isn't a synchronous replica")

    def test_an_asynchronous_replica_must_be_close_enough(self) -> None:
        self.config["synchronous_mode"] = False
        self.followers[0]["unsent"] = 2**21
        self.expect("", "now: pg3 can take over. The last commits could be lost")

    def test_strict_mode_needs_a_second_replica(self) -> None:
        del self.followers[1]
        self.expect("pg3 isn't seen streaming")
        self.config["synchronous_mode_strict"] = True
        self.expect("pg3", "NOT.*strict")
        self.followers.clear()
        self.expect("Commits +wait until a replica", "NOT")

    def test_the_limits_of_strict_mode_are_marked_once_commits_do_not_wait(self):
        for limit in ({"maximum_lag_on_failover": 2**40}, {"maximum_lag_on_failover": MB, "primary_start_timeout": 0}):
            self.config |= limit | {"synchronous_mode": True}
            self.expect("")
            self.server["synchronous_commit"] = "off"
            self.expect("Data at risk", "could be lost")
            self.server["synchronous_commit"], self.config["synchronous_mode"] = "on", False
            self.expect("Data at risk", "could be lost")

    def test_a_weaker_mode_than_in_the_files_is_marked(self):
        self.topology["replication"] = {"synchronous": True, "strict": True}
        self.expect("strict mode is off.*site.yml")
        self.config["synchronous_mode_strict"] = True
        self.expect("")
        self.config["synchronous_mode"] = False
        self.expect("strict mode is off.*site.yml")

    def test_the_leaders_own_etcd_member_does_not_count(self) -> None:
        self.seen["pg1"]["etcd"] = None
        self.expect("2 of 3")
        self.seen["pg1"]["etcd"], self.seen["pg3"]["etcd"] = True, None
        self.expect("2 of 3", "NOT.*majority")

    def test_an_etcd_member_without_data_is_only_added_again_by_a_majority(self):
        self.seen["pg3"] |= {"etcd": None, "etcd_data": False}
        self.expect("has no data on pg3", "NOT")
        self.assertIn("reshape.yml -e really=yes", str(report(self.topology, self.seen, [])))
        self.seen["pg2"]["etcd"] = None
        self.assertNotIn("reshape.yml", str(report(self.topology, self.seen, [])))

    def test_only_a_members_invalidated_slot_is_marked(self):
        self.server["invalid_slots"] = ["subscriber"]
        self.expect("")
        self.server["invalid_slots"] += ["pg3"]
        self.expect("pg3's slot on pg1 was invalidated")

    def test_only_a_replica_that_rejects_a_working_leaders_wal_is_rebuilt(self):
        del self.followers[1]
        self.assertNotIn("reinit", str(report(self.topology, self.seen, [])))
        self.seen["pg3"]["rejects_wal"] = True
        self.assertIn("On pg1, run: hactl reinit main pg3", str(report(self.topology, self.seen, [])))
        self.server["writable"] = False
        self.assertNotIn("reinit", str(report(self.topology, self.seen, [])))

    def test_clients_must_reach_the_next_leader(self) -> None:
        self.seen["pg2"]["stopped"] = ["keepalived.service"]
        self.expect("keepalived", "NOT.*reach pg2")

    def test_every_spare_keepalived_must_be_able_to_take_the_vip(self):
        self.seen["pg3"]["keepalived"] = "Keepalived on pg3 is stuck"
        self.expect("VIP +Keepalived on pg3 is stuck")
        self.seen["pg2"]["keepalived"] = "Keepalived on pg2 is stuck"
        self.expect("pg2 is stuck", "NOT.*pg2 couldn't take the VIP")
        for host in self.topology["hosts"]:
            host["roles"].append("haproxy")
        self.expect("pg2 is stuck", "NOT.*no other host could take the VIP")
        self.seen["pg3"]["keepalived"] = ""
        self.expect("pg2 is stuck")

    def test_only_changed_settings_that_decide_a_failover_are_marked(self):
        self.seen["pg1"]["differences"] = ["postgresql.parameters.max_connections: 200 -> 500"]
        self.expect("")
        self.seen["pg1"]["differences"] += ["ttl: 300 -> 30", "postgresql.use_pg_rewind: False -> True"]
        self.expect("ttl is 300, but 30 in the files. postgresql.use_pg_rewind is False.*site.yml")

    def test_one_database_that_does_not_wait_counts_like_the_server(self):
        self.topology["replication"]["commits_wait"] = True
        self.config["maximum_lag_on_failover"] = 2**40
        self.seen["pg1"]["weak_commits"] = 'ALTER DATABASE "$(a)" RESET synchronous_commit'
        self.expect("Data at risk.*\n.*for a database or role", "could be lost")
        self.assertIn("""-c 'ALTER DATABASE "$(a)" RESET""", "\n".join(report(self.topology, self.seen, [])["lines"]))

    def test_a_subscription_gets_its_own_remedy_and_leaves_the_lag_limit_alone(self):
        self.server["weak_subscriptions"] = [{"database": "a=b c", "name": '"Feed"'}]
        self.topology["replication"]["commits_wait"] = True
        self.config["maximum_lag_on_failover"] = 2**40
        self.expect('^! Settings +the subscription "Feed" in a=b c .*$', "subscription's last rows could be lost")
        said = "\n".join(report(self.topology, self.seen, [])["lines"])
        self.assertIn("""PGDATABASE='a=b c' psql -p 5432 -c 'ALTER SUBSCRIPTION "Feed" SET (""", said)
        self.assertNotIn("maximum_lag_on_failover", said)

    def test_a_lowered_lag_limit_names_its_cost(self):
        self.topology["replication"] = {"synchronous": True, "strict": True}
        for limit, named in ((10 * MB, True), (2**40, False)):
            self.config["maximum_lag_on_failover"] = limit
            self.assertEqual("can prevent a failover" in str(report(self.topology, self.seen, [])), named)

    def test_commits_must_wait_on_every_member_if_the_files_say_so(self):
        self.seen["pg3"]["postgresql"] = {"writable": False, "synchronous_commit": "local"}
        self.expect("")
        self.topology["replication"]["commits_wait"] = True
        self.expect("synchronous_commit doesn't wait on pg3")
        self.assertIn("On pg3, run: runuser", str(report(self.topology, self.seen, [])))
        self.config["postgresql"] = {"parameters": {"synchronous_commit": "local"}}
        self.assertIn("-p synchronous_commit=null", str(report(self.topology, self.seen, [])))

    def test_an_unfinished_operation_is_the_remedy_for_a_stopped_cluster(self):
        seen = {name: {"stopped": ["patroni.service"]} for name in NAMES}
        lines = report(self.topology, seen, ["A restore is unfinished."])["lines"]
        self.assertEqual([line[15:] for line in lines if "What helps " in line], ["A restore is unfinished."])
        self.assertNotIn("journalctl -u patroni on each", str(lines))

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
        self.seen["pg1"]["other_site"] = {"addresses": ["far"], "leads": False, "system": None}
        self.expect("the standby is disconnected")
        self.followers.append({"name": "pg1-b", "address": "far", "lag": 0, "unsent": 0})
        self.expect("")
        self.config["standby_cluster"] = {"host": "far"}
        self.expect("this standby is disconnected")
        self.server["source"] = "far"
        self.expect("")

    def test_problems_that_do_not_prevent_a_failover(self) -> None:
        self.backup["ages"] = [3 * DAY]
        self.server |= {"waiting_for": 9, "archive_fails": True}
        self.seen["pg3"] |= {"disks": {"/": {"percent": 95, "free": 9000 * MB}}, "certificates": 5 * DAY}
        self.unfinished.append("A restore")
        self.expect("(?s)pg3 is 95% full.*3 days ago.*Archiving +broken.*5 days.*A restore")

    def test_every_copy_must_have_the_same_system_identifier(self) -> None:
        self.backup["system"] = "72"
        self.expect("different clusters: 71 in pg1, pg2, pg3, etcd. 72 in the backups.*TROUBLESHOOTING")
        self.backup["system"], self.seen["pg3"]["system"] = "71", "72"
        self.expect("72 in pg3")
        self.seen["pg3"]["system"] = "71"
        self.topology["paired"] = True
        self.seen["pg1"]["other_site"] = {"addresses": ["far"], "leads": False, "system": "72"}
        self.expect("72 in the other site.*promote.yml")


class ElectionTests(StatusTest):
    def setUp(self) -> None:
        super().setUp()
        self.config |= {"synchronous_mode": "quorum", "maximum_lag_on_failover": 10 * MB}
        self.keys |= {"standbys": ["pg2", "pg3"], "quorum": 1}

    def lose_leader(self, holds_lock=False):
        del self.seen["pg1"]
        if not holds_lock:
            del self.cluster["members"][0]

    def says(self, pattern):
        self.assertRegex("\n".join(report(self.topology, self.seen, [])["lines"]), f"(?s){pattern}")

    def test_the_lag_limit_applies_in_every_mode(self):
        for follower in self.followers:
            follower["unsent"] = 64 * MB
        for mode in (False, True, "quorum"):
            self.config["synchronous_mode"] = mode
            self.expect("no replica", "NOT.*pg2 is 64 MB behind, and maximum_lag_on_failover is 10 MB")

    def test_a_large_lag_is_marked_even_if_the_limit_allows_it(self):
        self.config["maximum_lag_on_failover"] = 2**40
        self.followers[0] |= {"lag": 340 * MB, "unsent": 340 * MB}
        self.expect("pg2 streams, 340.0 MB behind", "now: pg2 or pg3 can")

    def test_a_member_that_cannot_lead_cannot_vote_either(self):
        for fault, words in (
            ({"watchdog_failed": True}, "can't use its watchdog"),
            ({"tags": {"nofailover": True}}, "has the nofailover tag"),
            ({"tags": {"failover_priority": 0}}, "has the nofailover tag"),
            ({"xlog": {}}, "doesn't run PostgreSQL"),
        ):
            self.seen["pg3"]["member"] = self.members["pg3"] | fault
            self.expect("no replica", f"NOT.*pg2 lacks a vote, because pg3 {words}")

    def test_a_replica_that_left_the_quorum_is_not_needed(self):
        self.keys |= {"standbys": ["pg2"], "quorum": 0}
        self.members["pg3"]["watchdog_failed"] = True
        self.expect("pg3 can't use /dev/watchdog", "now: pg2 can take over")

    def test_the_leaders_watchdog_is_shown_and_a_missing_one_only_warns(self):
        self.seen["pg2"]["watchdog"] = False
        for armed, rows in ((None, []), (True, ["armed on pg1"]), (False, ["NOT armed on pg1"])):
            self.seen["pg1"]["watchdog"] = armed
            lines = report(self.topology, self.seen, [])["lines"]
            self.assertEqual([line[15:].split(".")[0] for line in lines if "Watchdog" in line], rows)
            self.expect("")

    def test_an_empty_quorum_elects_no_replica(self):
        self.keys |= {"standbys": [], "quorum": 0}
        self.expect("no replica", "NOT.*pg2 isn't in the quorum")
        self.lose_leader()
        self.says("Why +pg2 isn't in the quorum.*bring back pg1.*accept losing.*failover main --candidate pg2")

    def test_a_member_must_be_in_the_failsafe_key(self):
        self.config["failsafe_mode"], self.keys["failsafe"] = True, ["pg1", "pg3"]
        self.expect("", "now: pg3 can take over")

    def test_a_member_on_an_earlier_timeline_is_neither_elected_nor_advised(self):
        self.lose_leader()
        self.config["check_timeline"], self.keys["timeline"] = True, 5
        self.members["pg2"]["timeline"] = 5
        self.members["pg3"] |= {"timeline": 4, "xlog": {"replayed_location": LSN + MB}}
        self.says("pg2 must wait for pg3.*pg3 is on timeline 4.*bring back pg1.*failover main --candidate pg2")
        self.keys |= {"standbys": ["pg2"], "quorum": 0}
        self.says("Why +pg2 takes over")

    def test_an_outdated_member_steps_aside_if_another_can_then_win(self):
        del self.cluster["members"][0]
        del self.seen["pg1"]["postgresql"]
        self.config |= {"check_timeline": True, "failsafe_mode": True}
        self.keys |= {"timeline": 5, "failsafe": ["pg1", "pg2"]}
        self.members["pg1"] |= {"role": "replica", "timeline": 5, "xlog": {"replayed_location": LSN}}
        self.members["pg2"]["timeline"] = 5
        self.members["pg3"] |= {"timeline": 4, "xlog": {"replayed_location": LSN + MB}}
        self.says(
            "^(?!.*accept losing).*pg1 must wait for pg3.*pg3 is on timeline 4.*What helps +pg1 .*takes over while pg3"
            ".*On pg3, run: systemctl stop patroni; sleep 30; systemctl start patroni"
        )
        for version, blocks in (("4.0.11", True), ("4.0.12", False), ("4.1.5", True), ("4.1.6", False), ("5.0", False)):
            for member in self.members.values():
                member["patroni"] = {"version": version}
            self.assertEqual("stop patroni" in str(report(self.topology, self.seen, [])), blocks, version)

    def test_a_member_that_is_being_promoted_has_the_lock(self):
        self.cluster["members"][0]["role"] = "promoted"
        self.server["writable"] = False
        self.says("pg1 has the leader lock, but isn't promoted yet")

    def test_patroni_5_does_not_let_the_reporting_replica_confirm_commits(self):
        self.config["synchronous_mode_strict"] = True
        self.keys |= {"standbys": ["pg2"], "quorum": 0}
        self.members["pg3"]["tags"] = {"nosync": True, "nofailover": True}
        self.expect("", "now: pg2 can take over")
        self.members["pg1"]["patroni"] = {"version": "5.0.0"}
        self.expect("", "NOT.*commits would wait")
        del self.followers[0]
        self.expect("Commits +wait until a replica", "NOT")

    def test_a_starting_member_that_streams_needs_a_checkpoint_and_no_rebuild(self):
        self.cluster["members"][2]["state"] = "starting"
        self.says("^(?!.*reinit).*! Replica +pg3 streams, but is still starting.*On pg1, run: .* -c CHECKPOINT")

    def test_nothing_is_promised_without_the_keys(self):
        for host in self.seen.values():
            host["keys"] = None
        self.expect("no replica", "NOT.*couldn't be read")

    def test_the_limit_is_only_raised_in_synchronous_mode(self):
        self.lose_leader()
        self.keys["last_lsn"] += 80 * MB
        self.members["pg3"]["xlog"]["replayed_location"] = LSN + MB
        self.says(f"pg2 is 80 MB behind.*edit-config --force -s maximum_lag_on_failover={160 * MB}.*waits for a leader")
        self.config["synchronous_mode_strict"] = True
        self.says(f"edit-config --force -s maximum_lag_on_failover={2**40}")
        self.config["postgresql"] = {"parameters": {"synchronous_commit": False}}
        self.says("^(?!.*Commits waited).*accept losing")
        del self.config["postgresql"]
        self.config["synchronous_mode"] = False
        self.says("accept losing the commits that pg3 lacks.*hactl failover main --candidate pg3 --force")

    def test_no_promotion_is_advised_without_the_old_leader_first_and_the_loss(self):
        self.lose_leader()
        self.keys["last_lsn"] += 80 * MB
        for mode, strict, limit, paused in product((False, True, "quorum"), (False, True), (9, 10), (False, True)):
            self.config |= {"synchronous_mode": mode, "synchronous_mode_strict": strict}
            self.config["maximum_lag_on_failover"], self.cluster["pause"] = limit * MB, paused
            self.says("What helps +First bring back pg1, .* only copy((?!hactl).)* los(ing|es) .*hactl")

    def test_other_reasons_for_a_missing_leader(self):
        self.lose_leader(holds_lock=True)
        self.says("pg2 or pg3 takes over once the leader lock is free")
        self.cluster["pause"] = True
        self.says("Why +maintenance mode.*hactl resume")
        self.seen["pg2"] |= {"etcd": None, "stopped": ["etcd.service"]}
        self.says("majority.*Bring back pg1 or pg2.*systemctl start etcd")

    def test_a_leader_that_is_restarting_keeps_its_lock(self):
        del self.seen["pg1"]["postgresql"]
        self.says("gives pg1 300 s.*First repair pg1.*accept losing.*hactl failover main --candidate pg2")
        self.members["pg3"]["xlog"]["received_location"] += 1
        self.says("--candidate pg3")

    def test_a_member_that_is_ahead_blocks_even_without_etcd(self):
        self.seen["pg2"]["cluster"] = None
        self.expect("no answer from etcd on pg2", "NOT.*pg3 must wait for pg2, which might have more WAL")
        self.lose_leader()
        self.says("pg3 takes over")
        self.members["pg2"]["xlog"]["received_location"] += 1
        self.says("pg3 must wait for pg2, which has more WAL.*Restore the connection from pg2 to etcd")

    def test_strict_mode_is_judged_by_the_slower_replica(self):
        self.config |= {"synchronous_mode_strict": True, "maximum_lag_on_failover": 2**40}
        self.followers[1] |= {"lag": 88 * MB, "unsent": 88 * MB}
        self.expect("pg3 streams, 88.0 MB", "wait until pg3 has caught up on 88 MB")
        del self.followers[0]
        self.followers[0]["state"] = "catchup"
        self.expect("(?s)pg3 is catching up, 88 MB left.*Commits +wait until pg3 has caught up", "NOT")

    def test_the_stale_leader_is_named(self):
        self.seen["pg3"] |= {"postgresql": self.server, "cluster": None, "member": None, "late": ["member"]}
        self.says("pg1, but pg3 also accepts writes.*On pg3, run:.*systemctl kill")

    def test_without_a_majority_only_the_hosts_help(self):
        self.config["synchronous_mode_strict"] = True
        self.followers.clear()
        del self.seen["pg2"], self.seen["pg3"]
        self.seen["pg1"] |= {"etcd": None, "late": ["etcd"]}
        for self.server["writable"] in (True, False):
            self.says("^(?!.*edit-config).*Bring back pg2 or pg3,")

    def test_a_timeout_is_no_stopped_service(self):
        for late in (["etcd"], ["postgresql"], ["member"], ["keys"], ["etcd", "postgresql", "cluster", "stopped"]):
            self.setUp()
            for host in self.seen.values():
                host |= dict.fromkeys(late) | {"late": late}
            self.expect("in time", "isn't certain")
            self.says("^(?!.*(systemctl start|is stopped|hactl failover|no replica can))")
