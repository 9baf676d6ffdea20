"""Tests the steps that build and delete the copy that replaces a cluster's data."""

from pathlib import Path
from unittest import mock

from interruptions import InterruptionTest

from pg_ha import copies, member, restore
from pg_ha.copies import AUTO, COMPLETE, REPLACEMENT, Copy
from pg_ha.system import Failure

REQUEST = {"to": "latest", "mark": "1", "replay": True, "unarchived": []}


class RestoreTests(InterruptionTest):
    def setUp(self) -> None:
        super().setUp()
        self.settings["backups"] = {"state_dir": str(self.folder), "wal_command": "wal"}
        self.data.mkdir()
        (self.data / "rows").write_text("live")
        chosen = mock.MagicMock(moment=None)
        chosen.chain.backup, chosen.chain.repository.system = {"label": "full", "lsn": {"start": "0/0"}}, "7"
        self.replace(restore, "plan_for_cluster", return_value=chosen)
        self.replace(restore, "become_postgres")
        self.replace(restore, "Job")
        self.replace(restore, "current_passwords", return_value={"app": "word"})
        self.replace(copies, "control")
        self.unpack = self.replace(copies, "unpack", side_effect=self.fetch)
        self.replace(Copy, "runs", return_value=False)
        self.replace(Copy, "recovered", return_value=True)
        self.replace(Copy, "log_tail", return_value="")
        for method, word in (("start", "replayed"), ("sql", "passwords"), ("pg_ctl", "stopped")):
            self.replace(Copy, method, side_effect=lambda *_, word=word: self.add(word))

    def fetch(self, _backup: object, folder: Path, _processes: int) -> None:
        folder.mkdir(exist_ok=True)
        self.add("fetched")
        (folder / AUTO).write_text("own settings")

    def add(self, word: str) -> None:
        self.effect()
        with (REPLACEMENT.folder / "rows").open("a") as rows:
            rows.write(word + " ")

    def test_a_rerun_never_builds_on_a_half_recovered_copy(self) -> None:
        for _ in self.interruptions(lambda: restore.recover(REQUEST)):
            restore.recover(REQUEST)
            self.assertEqual((COMPLETE.folder / "rows").read_text(), "fetched replayed passwords stopped ")
            self.assertEqual((COMPLETE.folder / AUTO).read_text(), "own settings")
            self.assertEqual((self.data / "rows").read_text(), "live")

    def test_a_complete_copy_is_only_reused_while_the_cluster_is_unchanged(self) -> None:
        for mark, fetches in (("1", 1), ("1", 1), ("2", 2)):
            restore.recover(REQUEST | {"mark": mark})
            self.assertEqual(self.unpack.call_count, fetches)

    def test_a_copy_of_another_backup_is_not_reused(self) -> None:
        for label in ("damaged", "clean"):
            restore.recover(REQUEST | {"label": label})
        self.assertEqual(self.unpack.call_count, 2)

    def test_unarchived_commits_stop_the_restore(self) -> None:
        with self.assertRaisesRegex(Failure, "couldn't archive"):
            restore.recover(REQUEST | {"unarchived": ["7"]})
        with self.assertRaisesRegex(Failure, "which reach 14:05"):
            restore.recover(REQUEST | {"lacks": ["14:04", "14:05"]})

    def test_discard_spares_the_copy_of_an_unfinished_restore(self) -> None:
        restore.recover(REQUEST)
        for phase, kept in (("swapping", True), ("done", False)):
            self.replace(member, "record", return_value={"phase": phase})
            restore.discard()
            self.assertEqual(COMPLETE.folder.exists(), kept)
