"""Tests what reshape.yml decides before it changes anything."""

import json
import unittest
from unittest import mock

import reshape_host
from reshape_plan import Plan, Refusal

ROLES = {"d": "postgresql", "e": "etcd", "h": "haproxy", "b": "pgbackrest"}
SERVICES = {"d": ["patroni.service"], "e": ["etcd.service"], "h": ["haproxy.service", "keepalived.service"]}
SERVICES["b"] = ["pgbackrest.service"]


def topology(layout):
    """Each word is a host, with one letter per role. A dash is a host that isn't in the cluster."""
    hosts = [
        {
            "name": f"h{number}",
            "address": f"10.0.0.{number}",
            "roles": [ROLES[letter] for letter in word],
            "services": ["pg-ha-firewall.service", *(unit for letter in word for unit in SERVICES[letter])],
        }
        for number, word in enumerate(layout.split(), 1)
        if word != "-"
    ]
    design = {"design": "full", "former_design": "simple"} if "h" in layout else {"design": "simple"}
    return {"cluster": "main", "vip": {}, "hosts": hosts, **design}


def plan(before, after, dead=(), fresh=(), gone="", replaced="", running=None, seen=None):
    former, new, live = topology(before), topology(after), topology(running or before)["hosts"]
    members = [
        {"Host": host["address"], "Role": "Leader" if host["name"] == "h1" else "Replica", "State": "running"}
        for host in live
        if "postgresql" in host["roles"] and host["name"] not in (*dead, *fresh)
    ]
    voters = [host["address"] for host in live if "etcd" in host["roles"]]
    surveys = {host["name"]: "{}" for host in new["hosts"]}
    for host in live:
        facts = {"data": True, "members": members} if "postgresql" in host["roles"] else {}
        facts |= {"etcd_data": True, "etcd_members": voters} if "etcd" in host["roles"] else {}
        facts["haproxy"] = "haproxy" in host["roles"]
        facts |= (seen or {}).get(host["name"], {})
        alias = host["name"] if host["name"] in surveys else f"former-{host['name']}"
        surveys[alias] = "" if host["name"] in dead else json.dumps({} if host["name"] in fresh else facts)
    if seen:
        former["kept_host"], new["postgresql"] = "h3", {"data_dir": "/data"}
    return Plan(former, new, {"hosts": surveys, "gone": gone, "replaced": replaced}).result()


class KeptServerTests(unittest.TestCase):
    def join(self, phase="done", **kept):
        return plan("de de e", "de de de", seen={"h1": {"import": phase, "bytes": 100 << 20}, "h3": kept})

    def test_it_joins_after_the_cutover(self):
        self.assertIn("h3 is installed and copies", " ".join(self.join(free=120 << 20)["preview"]))

    def test_it_waits_for_a_finished_cutover(self):
        for phase in (None, "following", "open", "reverted"):
            self.assertRaisesRegex(Refusal, "only join after the cutover", self.join, phase, free=1 << 40)

    def test_it_needs_room_unless_the_copy_has_begun(self):
        self.assertRaisesRegex(Refusal, "119 MB free, but a second copy needs 120 MB", self.join, free=119 << 20)
        self.assertEqual(self.join(free=0, data=True)["stop"], {})

    def test_its_own_files_are_never_overwritten(self):
        self.assertRaisesRegex(Refusal, "/data on h3 has files", self.join, free=1 << 40, data=True, foreign_data=True)


class PlanTests(unittest.TestCase):
    def test_a_witness_with_backups_is_a_member(self):
        self.assertEqual(plan("de de eb", "de de eb", fresh=["h3"], replaced="h3")["stop"], {})
        moved = plan("de de eb", "de de - eb")
        self.assertEqual(moved["stop"], {"former-h3": ["pgbackrest.service"]})
        self.assertEqual(moved["stop_etcd"], ["former-h3"])
        self.assertIn("backups stay on h3, so you can no longer restore", " ".join(moved["preview"]))

    def test_a_new_replica_stops_nothing(self):
        result = plan("de de de", "de de de d")
        self.assertEqual((result["stop"], result["confirmed"]), ({}, False))
        self.assertIn("h4 is installed and copies the database. Clients keep writing.", result["preview"])

    def test_clients_leave_a_host_before_its_database_stops(self):
        result = plan("deh deh deh d", "- deh deh de")
        self.assertEqual(result["stop"], {"former-h1": ["keepalived.service", "haproxy.service", "patroni.service"]})
        self.assertEqual((result["stop_etcd"], result["removed"]), (["former-h1"], {"h1": "10.0.0.1"}))
        self.assertIn("h1 leads, so it switches over. Connections drop.", result["preview"])

    def test_a_dead_host_only_leaves_once_the_user_confirms_that_it_is_gone(self):
        with self.assertRaisesRegex(Refusal, "-e gone=h3"):
            plan("de de de", "de de - de", dead=["h3"])
        self.assertEqual(plan("de de de", "de de - de", dead=["h3"], gone="h3")["stop"], {})

    def test_a_replacement_needs_no_confirmation(self):
        result = plan("de de de", "de de de", fresh=["h2"], replaced="h2")
        self.assertEqual((result["confirmed"], result["voters"]), (True, ["10.0.0.1", "10.0.0.3"]))

    def test_unsafe_changes_are_refused(self):
        for reason, arguments in {
            "two running etcd members": {"before": "de de de", "after": "de d d e e"},
            "two running database hosts": {"before": "de de e", "after": "de e e d"},
            "h1 leads.*hactl switchover": {"before": "de de de", "after": "e de de"},
            "Change only the role haproxy": {"before": "de de de", "after": "deh deh de d"},
            "one running HAProxy must stay": {"before": "de de de h h", "after": "deh deh de"},
            "h2 can't be reached. Start it": {"before": "de de de", "after": "de de de d", "dead": ["h2"]},
            "doesn't run on h3": {"before": "de de d e d", "after": "de de d e", "fresh": ["h3"]},
            "gone=h2 is not": {"before": "de de de d", "after": "de de de", "gone": "h2"},
            "don't list: 10.0.0.4": {"before": "de de de", "after": "de de de", "running": "de de de d"},
            "new simple cluster": {"before": "deh deh deh", "after": "de de de"},
            "also changes": {"before": "de de de", "after": "de de de d", "replaced": "h2"},
        }.items():
            with self.subTest(reason), self.assertRaisesRegex(Refusal, reason):
                plan(**arguments)

    def test_only_a_synchronous_standby_that_stays_takes_over(self):
        result = plan("de de de d d", "- de de de")
        found = [
            {"Member": f"h{number}", "Host": f"10.0.0.{number}", "Role": role, "State": "streaming", "Lag in MB": lag}
            for number, role, lag in ((2, "Replica", 3), (3, "Replica", 1), (5, "Sync Standby", 0))
        ]
        self.assertIsNone(reshape_host.candidate(result, found))
        self.assertEqual(reshape_host.candidate(result, found[:2]), "h3")
        with mock.patch.object(reshape_host, "run", return_value="h3"):
            self.assertEqual(reshape_host.candidate(result, found[:2]), "h2", "h3 has damaged pages")

    def test_a_promotion_leaves_nothing_to_restart(self):
        config = {"postgresql": {"parameters": {}}}
        text = json.dumps({**config, "bootstrap": {"dcs": config}})
        with (
            mock.patch.dict("sys.modules", yaml=mock.Mock(safe_load=json.loads)),
            mock.patch.multiple(
                reshape_host,
                run=mock.Mock(return_value=text),
                PATRONI=mock.Mock(read_text=mock.Mock(return_value=text)),
                sql=mock.Mock(return_value="recovery_target_lsn|t\nshared_buffers|t\nport|f"),
            ),
        ):
            self.assertEqual(reshape_host.restarts(text), ["shared_buffers"])
