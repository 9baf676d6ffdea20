"""Tests the decisions of pg-ha-backup."""

import datetime
import os
import sys
import time

from pg_ha import backup, pages
from pg_ha.repository import Repository
from pg_ha.system import CommandFailure, Failure, run
from stored_repository import SUNDAY, SYSTEM, RepositoryTest


class BackupTests(RepositoryTest):
    def setUp(self) -> None:
        super().setUp()
        self.replace(backup, "leads", return_value=True)
        self.sql = self.replace(backup, "sql", return_value=SYSTEM)

    def test_a_backup_host_only_needs_the_standard_library(self) -> None:
        run(sys.executable, "-BSc", "import sys; sys.modules.update(yaml=None, psycopg2=None); import pg_ha.backup")

    def test_an_existing_stanza_is_not_created_again(self) -> None:
        backup.take("full")
        self.assertNotIn("stanza-create", self.commands)
        self.assertIn("backup", self.commands)

    def test_a_missing_stanza_is_created_once_the_archiver_releases_its_lock(self) -> None:
        self.created = False
        self.failures["stanza-create"] = [CommandFailure("unable to acquire lock", 50)] * 2
        backup.take(None)
        self.assertEqual(self.commands, ["info", *["stanza-create"] * 3, "backup", "info", "expire"])

    def test_other_errors_are_explained_and_not_retried(self) -> None:
        self.failures["backup"] = [CommandFailure("TLS error [1:167772427] wrong version number", 101)]
        with self.assertRaisesRegex(Failure, "s3.example.org answers without TLS"):
            backup.take("full")
        self.assertEqual(self.commands.count("backup"), 1)

    def test_the_repository_of_another_cluster_is_refused(self) -> None:
        self.sql.return_value = "1"
        with self.assertRaisesRegex(Failure, "backups of another cluster"):
            backup.take(None)
        self.assertNotIn("backup", self.commands)

    def test_a_repository_from_before_an_upgrade_asks_for_the_promotion_to_finish(self) -> None:
        self.settings["repositories"] = {"stanza": "main-second", "shared_host": False, "version": "18"}
        for role in ("postgresql", "pgbackrest"):
            self.settings["host"]["roles"] = [role]
            for verb in ("check", "due"):
                with self.subTest(role=role, verb=verb):
                    self.assertRaisesRegex(Failure, "PostgreSQL 17.*promote.yml command again", backup.VERBS[verb])
        self.assertNotIn("stanza-upgrade", self.commands)
        backup.VERBS["promoted"]()
        self.assertEqual((self.version, self.options["backup"][0]), ("18", "--type=full"))

    def test_the_last_backup_time_survives_an_outage(self) -> None:
        (self.folder / "checked").write_text("1 1234\n")
        for _ in range(2):
            self.failures["info"] = [CommandFailure("timeout connecting", 49)]
            with self.assertRaisesRegex(Failure, "can't be reached"):
                backup.check()
            self.assertEqual((self.folder / "checked").read_text(), "0 1234\n")

    def test_the_schedule(self) -> None:
        sunday = datetime.datetime.fromisoformat("2025-06-01T03:00")
        self.backups[0]["timestamp"]["start"] = sunday.timestamp()
        for days, kind in ((0, None), (1, "diff"), (7, "full")):
            self.assertEqual(backup.due(Repository(), sunday + datetime.timedelta(days=days)), kind)

    def test_a_gap_fails_the_status(self) -> None:
        self.wal[6] = SUNDAY + 500
        with self.assertRaisesRegex(Failure, "WAL is missing"):
            backup.status(Repository())
        self.assertTrue((self.folder / "gap").exists())

    def add_backup(self, kind: str, ended: float, *, error: bool = False) -> None:
        times = {"start": ended - 10, "stop": ended}
        self.backups.append(self.backups[0] | {"label": kind, "type": kind, "timestamp": times, "error": error})

    def test_damage_is_reported_and_stops_the_expiry_until_there_is_a_clean_backup(self) -> None:
        self.add_backup("diff", time.time(), error=True)
        self.assertRaisesRegex(Failure, "diff has damaged pages in base/5/16390, base/5/16393. See", backup.check)
        backup.take("diff")
        self.assertIn("damaged pages in base/5/16390", self.errors.getvalue())
        self.assertRaisesRegex(Failure, "Nothing was deleted", backup.VERBS["prune"])
        self.assertNotIn("expire", self.commands)
        self.add_backup("full", time.time())
        self.sql.side_effect = [SYSTEM, "0", SYSTEM]
        backup.check()
        backup.take("diff")
        self.assertEqual(self.options["expire"], ())
        backup.VERBS["prune"]()
        self.assertIn("--repo1-retention-full=1", self.options["expire"])

    def test_half_a_page_is_not_called_damage_but_expires_nothing(self) -> None:
        self.add_backup("full", time.time(), error=True)
        self.manifest = 'pg_data/base/5/16390={"checksum-page":false}\npg_data/base/5/16393={"checksum-page":false%s}'
        self.assertRaisesRegex(Failure, "couldn't check base/5/16390, base/5/16393.*half a page", backup.check)
        backup.take("full")
        self.assertNotIn("expire", self.commands)
        self.manifest %= ',"checksum-page-error":[1]'
        self.assertRaisesRegex(Failure, "damaged pages in base/5/16393. See", backup.check)

    def test_a_damaged_member_fails_the_check(self) -> None:
        self.replace(backup, "status")
        backup.check()
        self.own_damage.return_value = "pg1 has damaged pages."
        self.assertRaisesRegex(Failure, "pg1 has damaged pages", backup.check)

    def test_the_first_of_the_damaged_backups_makes_a_check_of_the_pages_due(self) -> None:
        scan = self.replace(pages, "scan_unless_since")
        backup.VERBS["trace-damage"]()
        scan.assert_not_called()
        for ended in (SUNDAY + 50, SUNDAY + 60):
            self.add_backup("diff", ended, error=True)
        backup.VERBS["trace-damage"]()
        scan.assert_called_once_with(SUNDAY + 50)

    def test_each_member_that_takes_no_backups_checks_its_pages_weekly(self) -> None:
        scan = self.replace(pages, "scan_unless_since")
        backup.VERBS["pages"]()
        scan.assert_not_called()
        self.settings["backups"]["s3"] = False
        backup.VERBS["pages"]()
        self.assertEqual(time.strftime("%u %H:%M", time.localtime(scan.call_args.args[0])), "7 02:00")

    def test_only_a_backup_by_hand_fails_for_damage(self):
        self.replace(backup, "back_up", side_effect=lambda kind: self.add_backup(kind, time.time(), error=True))
        for verb in ("full", "diff"):
            self.assertRaisesRegex(Failure, "has damaged pages", backup.VERBS[verb])
        backup.VERBS["new-base"]()
        self.assertIn("has damaged pages", self.errors.getvalue())
        self.assertNotIn("expire", self.commands)

    def test_expiry_waits_while_it_would_leave_a_damaged_backup_as_the_oldest(self):
        refusal = "ERROR: [026]: oldest retained backup 20270101-020000F contains invalid page checksum(s)"
        self.failures["expire"] = [CommandFailure(refusal, 104)]
        backup.VERBS["full"]()
        self.assertIn("would be the damaged 20270101-020000F", self.errors.getvalue())
        self.assertEqual(self.commands.count("expire"), 1)
        self.failures["expire"] = [CommandFailure("unable to remove path", 104)]
        self.assertRaisesRegex(Failure, "unable to remove", backup.VERBS["full"])

    def test_the_first_damaged_backup_expires_nothing(self) -> None:
        self.replace(backup, "back_up", side_effect=lambda kind: self.add_backup(kind, time.time(), error=True))
        backup.take("full")
        self.assertNotIn("expire", self.commands)

    def test_a_backup_from_the_future_is_reported_and_leaves_one_backup_a_day(self) -> None:
        now = datetime.datetime.now()  # noqa: DTZ005
        self.add_backup("full", time.time() + 20 * backup.DAY)
        self.assertRaisesRegex(Failure, "dated in the future: full", backup.check)
        self.assertEqual((self.folder / "checked").read_text(), f"1 {SUNDAY + 10}\n")
        self.assertEqual(backup.due(Repository(), now), "diff")
        backup.take(None)
        self.assertIsNone(backup.due(Repository(), now))
        os.utime(self.folder / "taken", (0, time.time() - 2 * backup.DAY))
        self.assertEqual(backup.due(Repository(), now), "diff")

    def test_a_full_backup_stands_in_if_a_differential_one_is_from_the_future(self) -> None:
        self.failures["backup"] = [CommandFailure("is not later than latest backup label", 106)]
        backup.take("diff")
        self.assertEqual((self.options["backup"], self.output.getvalue()), (("--type=full",), "took a full backup\n"))
