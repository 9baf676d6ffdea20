"""Tests the checks before a restore, and the wait for its end."""

import time

from pg_ha import copies, head_start, restore, space, tables
from pg_ha.system import Failure, utc
from stored_repository import SUNDAY, SYSTEM, RepositoryTest


class PlanTests(RepositoryTest):
    def test_bad_targets_are_refused_with_the_reason(self) -> None:
        for target, reason in (
            ("yesterday", "not a time with a zone"),
            ("2025-06-01T00:03:00", "not a time with a zone"),
            (utc(time.time() + 3600), "in the future"),
            (utc(SUNDAY), "no backup from before that time"),
            (utc(SUNDAY + 400), "ends with the file"),
        ):
            with self.assertRaisesRegex(Failure, reason):
                copies.plan(target)

    def test_a_gap_only_stops_targets_behind_it(self) -> None:
        self.wal[6] = SUNDAY + 500
        for target in ("latest", utc(SUNDAY + 400)):
            with self.assertRaisesRegex(Failure, "has a gap"):
                copies.plan(target)
        for target in ("reachable", utc(SUNDAY + 250)):
            self.assertEqual(copies.plan(target).last_wal, 4)

    def test_a_gap_before_a_later_backup_does_not_offer_the_end_of_the_archive(self) -> None:
        self.backups.append(self.backups[0] | {"timestamp": {"start": SUNDAY + 590, "stop": SUNDAY + 600}})
        with self.assertRaisesRegex(Failure, f"earlier time, or one after {utc(SUNDAY + 600)}.$"):
            copies.plan(utc(SUNDAY + 400))

    def test_backups_of_another_major_version_are_refused(self) -> None:
        self.version = "16"
        self.assertRaisesRegex(Failure, "from PostgreSQL 16, which version 17 can't open", copies.plan, "latest")

    def test_a_backup_must_fit_on_the_disk(self) -> None:
        self.backups[0]["info"]["size"] = 1 << 60
        with self.assertRaisesRegex(Failure, "MB free"):
            copies.plan("latest")

    def test_the_server_says_when_recovery_is_over(self) -> None:
        self.replace(copies, "run")
        self.replace(copies, "sql", return_value="f")
        copies.REHEARSAL.folder.mkdir()
        for status, over in (("starting", False), ("standby ", False), ("ready   ", True)):
            (copies.REHEARSAL.folder / "postmaster.pid").write_text(f"4711\n{status}\n")
            self.assertEqual(copies.REHEARSAL.recovered(), over)

    def test_a_table_is_found_by_its_exact_name_first(self) -> None:
        known = [("public", "orders"), ("public", "Orders"), ("sales", "a.b"), ("sales", "items")]
        rows = [{"nspname": schema, "relname": name, "name": f"{schema}/{name}"} for schema, name in known]
        self.replace(tables, "rows", return_value=rows)
        for typed, found in (
            ("Orders", "public/Orders"),
            ("ORDERS", "public/orders"),
            ('sales."a.b"', "sales/a.b"),
            ("items", None),
            ("orders; DROP TABLE orders", None),
        ):
            self.assertEqual(tables.find(typed), found)

    def test_a_copy_needs_room_for_its_wal_and_for_the_member(self) -> None:
        free = self.replace(space, "free_in", return_value=(1 + 3 * 16 + 256) << 20)
        copies.plan("latest")
        free.return_value -= 1
        self.assertRaisesRegex(Failure, "needs 305 MB, but .* on pg1 has only 304 MB", copies.plan, "latest")

    def test_less_room_than_planned_for_wal_is_named(self) -> None:
        self.assertEqual(space.room_for_wal(51200 << 20), "The restore leaves 51200 MB free for WAL on pg1.")
        self.assertIn("1000 MB free for WAL on pg1, less than the planned 51200 MB", space.room_for_wal(1000 << 20))

    def test_only_a_pgbackrest_that_stops_at_damage_is_told_not_to(self) -> None:
        for known, wanted in (("--delta", False), ("--checksum-page-error", True)):
            self.replace(copies, "run", return_value=f"Command Options:\n  {known}  does something")
            self.backups[0]["error"] = True
            self.settings["backups"] |= {"passing_faults": "away", "patience": 1}
            self.data.mkdir(exist_ok=True)
            (self.data / copies.AUTO).touch()
            chosen = copies.plan("latest")
            copies.unpack(chosen.chain.backup, self.data, 1)
            self.assertEqual("--no-checksum-page-error" in self.options["restore"], wanted)
            self.assertIn("damaged pages in base/5/16390", str(chosen))

    def test_the_cluster_is_only_restored_from_a_damaged_backup_that_is_named(self) -> None:
        clean = self.backups[0]["label"]
        self.backups.append(self.backups[0] | {"label": "later", "error": True})
        self.replace(restore, "become_postgres")
        with self.assertRaisesRegex(Failure, f"clean backup, add -e from_backup={clean}.*from_backup=later"):
            restore.VERBS["plan"]("latest")
        for label in (clean, "later"):
            self.assertEqual(copies.plan_for_cluster("latest", label=label).chain.backup["label"], label)
        self.assertRaisesRegex(Failure, "No backup named other", restore.VERBS["plan"], "latest", "other")

    def test_a_replica_is_not_built_from_a_damaged_backup(self) -> None:
        self.replace(restore, "become_postgres")
        self.replace(restore, "sql", return_value=f"{SYSTEM}|1|0/5000000|")
        self.replace(head_start, "is_prepared", return_value=False)
        self.backups[0]["error"] = True
        self.assertRaisesRegex(Failure, "damaged pages", restore.replica, "--connstring=host=pg2")
        self.assertNotIn("restore", self.commands)
