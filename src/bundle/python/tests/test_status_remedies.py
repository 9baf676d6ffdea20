"""Tests that status.yml reports damage and full disks, and prints no remedy in a state where it does harm."""

import test_status

from status_report import MB, report
from status_storage import DAY

HARMFUL = "synchronous_mode=false|hactl (failover|reinit|resume)|renew-slot|maximum_lag_on_failover=[0-9]+$"


class RemedyTests(test_status.StatusTest):
    def screen(self) -> str:
        return "\n".join(report(self.topology, self.seen, self.unfinished)["lines"])

    def fill(self, name: str, percent: int = 100, free: int = 0) -> None:
        self.seen[name]["disks"] = {"/var/lib/postgresql": {"percent": percent, "free": free}}

    def lose_replicas(self) -> None:
        self.config["synchronous_mode_strict"] = True
        self.followers.clear()
        self.seen["pg1"]["confirms"] = False

    def waits_for_space(self, remedy: str) -> None:
        """A large disk that is 95% full has stopped nothing."""
        self.fill("pg3", 95, 50_000 * MB)
        self.assertIn(remedy, self.screen())
        self.fill("pg3")
        self.assertNotRegex(self.screen(), f"(?m){HARMFUL}")
        self.assertIn("First free space on pg3", self.screen())

    def test_full_disks_come_first_with_a_command_for_each_host(self) -> None:
        self.lose_replicas()
        for name in test_status.NAMES:
            self.fill(name)
        lines = self.screen().splitlines()
        self.assertRegex("\n".join(lines[2:5]), "^(! Disks .* is 100% full\n?){3}$")
        self.assertIn("On pg1, pg2, pg3, run: du -Dxah --threshold=50M /var/lib/postgresql |", lines[6])

    def test_a_full_repository_gets_its_own_advice_and_holds_nothing_back(self) -> None:
        self.lose_replicas()
        self.seen["backup1"] = {"disks": {"/var/lib/pgbackrest": {"percent": 100, "free": 0}}}
        self.assertRegex(self.screen(), "(?s)backup1, or expire old backups.*synchronous_mode=false")

    def test_strict_mode_stays_on(self) -> None:
        self.lose_replicas()
        self.waits_for_space("synchronous_mode=false")

    def test_strict_mode_stays_on_while_two_hosts_accept_writes(self) -> None:
        self.lose_replicas()
        self.seen["pg2"]["postgresql"] = self.server
        self.assertRegex(self.screen(), "Commits +wait until")
        self.assertNotIn("synchronous_mode=false", self.screen())

    def test_no_failover_is_forced(self) -> None:
        del self.seen["pg1"]["postgresql"]
        self.waits_for_space("hactl failover")

    def test_no_replica_is_erased(self) -> None:
        del self.followers[1]
        self.seen["pg3"]["rejects_wal"] = True
        self.waits_for_space("hactl reinit")

    def test_no_slot_retains_more_wal(self) -> None:
        self.server["invalid_slots"] = ["pg3"]
        self.waits_for_space("renew-slot")

    def test_a_successor_needs_space(self) -> None:
        self.fill("pg2")
        self.expect("pg2 is 100% full", "NOT.*pg2 could take over, but its disk is full")

    def test_an_unfinished_operation_keeps_its_maintenance_mode(self) -> None:
        self.cluster["pause"] = True
        self.expect("maintenance", "Run hactl resume")
        self.unfinished.append("An upgrade")
        self.expect("maintenance", "First finish the unfinished operation")

    def test_commits_only_begin_to_wait_once_a_replica_streams(self) -> None:
        self.topology["replication"]["commits_wait"] = True
        self.seen["pg1"]["weak_commits"] = "ALTER ROLE app RESET synchronous_commit"
        self.assertNotIn("Wait until a replica streams", self.screen())
        self.lose_replicas()
        self.assertRegex(self.screen(), "Wait until a replica streams.*\n.*ALTER ROLE")

    def test_sessions_that_wait_for_a_lock(self) -> None:
        self.server["blocked"] = {"sessions": 3, "seconds": 130, "behind": [4711]}
        self.expect("Locks +waiting sessions on pg1: 3, the first for 2 min, behind process 4711")
        self.assertRegex(self.screen(), "^Clients can connect, but some of their sessions wait")
        self.lose_replicas()
        self.assertNotIn("4711", self.screen())

    def test_a_damaged_member_is_named(self) -> None:
        self.seen["pg1"]["damage"] = ""
        self.expect("")
        self.seen["pg3"]["damage"] = "pg3 has damaged pages in base/5/16390."
        self.expect("Pages +pg3 has damaged pages")

    def test_a_damaged_backup_and_one_from_the_future(self) -> None:
        self.backup["damaged"] = True
        self.expect("Last backup +60 s ago, but a file failed its page check")
        self.backup |= {"damaged": False, "ages": [3 * DAY, -20 * DAY]}
        self.expect("Last backup +3 days ago, but one is dated in the future")

    def test_a_missing_limit_for_temporary_files_is_only_mentioned(self) -> None:
        self.fill("pg1", 30, 9000 * MB)
        for limited in (True, False):
            self.server["limits_temp_files"] = limited
            self.expect("")
            self.assertEqual("Without temp_file_limit" in self.screen(), not limited)
