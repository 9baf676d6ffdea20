"""Tests that a standby only discards data when the administrator asks for it."""

import os
from unittest import mock

from support import HostTest

from pg_ha import cluster, patroni, site_link, site_rejoin, site_start
from pg_ha.system import Failure

ON = {"use_pg_rewind": True, "remove_data_directory_on_rewind_failure": True}
OFF = dict.fromkeys(ON, False)
STANDBY = {"standby_cluster": {"primary_slot_name": "other_site"}, "postgresql": {"use_pg_rewind": True}}


class RejoinTests(HostTest):
    def setUp(self) -> None:
        super().setUp()
        self.settings["sites"] = {"name": "first", "other": ["192.0.2.139"], "slot": "other_site"}
        self.settings["patroni"] = {"wal_command": "pg-ha-wal"}
        self.enterContext(mock.patch.object(site_rejoin, "PAIRED", self.folder / "paired"))
        self.enterContext(mock.patch.object(site_start, "PERMIT", self.folder / "permit"))
        self.ask = self.replace(site_rejoin, "ask", side_effect=Failure("No answer."))
        self.leader = self.replace(site_rejoin, "other_leader", return_value=None)
        self.stored = self.replace(site_rejoin, "stored_settings", return_value=STANDBY)
        self.store = self.replace(site_rejoin, "store")
        self.replace(site_rejoin, "system", return_value="71")
        self.replace(site_rejoin, "reserve_wal")
        self.replace(site_rejoin, "run")

    def other_site_leads(self, system: str) -> None:
        self.leader.return_value = "192.0.2.139"
        self.ask.configure_mock(side_effect=None, return_value={"database_system_identifier": system})

    def test_the_repairs_change_together_with_the_role(self) -> None:
        self.assertEqual(site_link.following()["postgresql"], OFF)
        self.assertEqual(site_link.leading(1)["postgresql"], ON)

    def test_the_role_overrides_the_files(self) -> None:
        for present, file, wanted in ((STANDBY, ON, OFF), ({}, OFF, ON)):
            shared = {"postgresql": {"parameters": {}, **file}}
            self.replace(patroni, "settings", return_value={"bootstrap": {"dcs": shared}})
            self.assertEqual(cluster.wanted_settings(present)["postgresql"], {"parameters": {}, **wanted})

    def test_a_stopped_standby_is_protected_before_it_starts(self) -> None:
        site_rejoin.attach()
        self.store.assert_called_once_with(OFF)

    def test_the_leading_site_protects_its_standby_and_keeps_its_own_repairs(self) -> None:
        self.stored.return_value = {"postgresql": ON}
        self.ask.configure_mock(side_effect=None, return_value=STANDBY)
        site_rejoin.attach()
        self.ask.assert_called_with("/config", {"postgresql": OFF}, "192.0.2.139")
        self.store.assert_not_called()

    def test_a_first_installation_needs_no_confirmation(self) -> None:
        self.stored.return_value = {}
        site_rejoin.attach()
        site_rejoin.found()

    def test_an_empty_site_needs_a_confirmation_once_there_was_a_standby(self) -> None:
        self.assertRaisesRegex(Failure, "start_empty=yes", site_rejoin.found, paired=True)
        site_rejoin.attach()
        self.assertRaisesRegex(Failure, "start_empty=yes", site_rejoin.found)
        site_rejoin.found(confirmed=True)

    def test_patroni_only_creates_a_cluster_just_after_site_yml_allowed_it(self) -> None:
        self.replace(patroni, "settings", return_value={"bootstrap": {"dcs": {}}})
        initialized = self.replace(site_start, "is_initialized", return_value=False)
        self.assertRaises(Failure, site_rejoin.found, paired=True)
        self.assertFalse(site_start.is_safe())
        site_rejoin.found(confirmed=True)
        self.assertTrue(site_start.is_safe())
        os.utime(site_start.PERMIT, (0, 0))
        self.assertFalse(site_start.is_safe())
        initialized.return_value = True
        self.assertTrue(site_start.is_safe())

    def test_a_site_in_strict_mode_copies_the_other_through_its_slot(self) -> None:
        clone = [{"checkpoint": "fast"}, {"max-rate": "60M"}, "no-slot", "no-verify-checksums"]
        postgresql = {"authentication": {"replication": {"username": "replicator"}}, "basebackup": clone}
        self.replace(patroni, "settings", return_value={"postgresql": postgresql})
        self.replace(patroni, "environment", return_value={"PATRONI_REPLICATION_PASSWORD": "secret"})
        self.enterContext(mock.patch.dict(os.environ))
        self.other_site_leads("71")
        self.replace(site_rejoin, "replicate")
        copy = self.replace(site_rejoin, "as_postgres", side_effect=Failure("Interrupted."))
        self.assertRaisesRegex(Failure, "Interrupted", site_rejoin.found)
        self.assertLessEqual({"--slot=other_site", "--no-verify-checksums"}, set(copy.call_args.args))
        self.assertNotIn("--no-slot", copy.call_args.args)

    def test_no_rewind_is_allowed_from_another_cluster(self) -> None:
        self.other_site_leads("72")
        self.assertRaisesRegex(Failure, "different cluster", site_rejoin.allow_rewind)
        self.store.assert_not_called()

    def test_a_failed_rewind_deletes_nothing_and_ends_the_permission(self) -> None:
        self.other_site_leads("71")
        self.replace(site_rejoin, "wait_for_rewinds", side_effect=Failure("Too slow."))
        self.assertRaisesRegex(Failure, "Too slow", site_rejoin.rewind)
        self.assertEqual(self.ask.call_args.args[1]["postgresql"], OFF | {"use_pg_rewind": True})
        self.store.assert_called_once_with(OFF)

    def test_a_dropped_slot_is_created_without_waiting_for_patroni(self) -> None:
        self.replace(site_link, "ask", return_value=site_link.leading(1))
        replicate = self.replace(site_link, "replicate", return_value="physical")
        site_link.reserve_wal("192.0.2.139")
        replicate.assert_any_call("192.0.2.139", "CREATE_REPLICATION_SLOT other_site PHYSICAL RESERVE_WAL")
