"""Tests what a check of all pages records."""

import time

from support import HostTest

from pg_ha import pages
from pg_ha.system import CommandFailure, Failure

FOUND = """WARNING:  checksum verification failed in file "./base/5/16390", block 1: calculated EE1A but expected 913D
WARNING:  could not verify checksum in file "./base/5/16387", block 4: read buffer size 12288 and page size 8192 differ

ERROR:  checksum verification failure during base backup"""


class PagesTests(HostTest):
    def setUp(self) -> None:
        super().setUp()
        self.record = pages.state("damaged")
        self.record.parent.mkdir(parents=True)
        self.sql = self.replace(pages, "sql")

    def test_only_a_complete_check_replaces_the_record(self) -> None:
        self.sql.side_effect = CommandFailure(FOUND, 1)
        pages.scan()
        for said, status in (("ERROR:  could not read file", 1), ("psql failed", -9), ("connection lost", 2)):
            self.sql.side_effect = CommandFailure(said, status)
            self.assertRaisesRegex(Failure, "weren't checked", pages.scan)
        self.assertEqual(self.record.read_text(), "base/5/16390\n")
        self.sql.side_effect = CommandFailure("psql failed", 1)
        pages.scan()
        self.assertEqual(self.record.read_text(), "")

    def test_a_new_copy_and_an_old_record_are_checked(self) -> None:
        self.sql.return_value = "on"
        scan = self.replace(pages, "scan", side_effect=lambda _: self.record.touch())
        for moment, scans in ((0, 1), (0, 1), (time.time() + 60, 2)):
            pages.scan_unless_since(moment)
            self.assertEqual(scan.call_count, scans)

    def test_reported_checksum_failures_leave_a_mark_that_survives_a_crash(self):
        self.replace(pages, "DAMAGE")
        for found, marked in (("", False), ("checksum failures from before", False), ("checksum failures in a", True)):
            self.sql.return_value = found
            pages.own_damage()
            self.assertEqual(pages.state("failed").exists(), marked)
