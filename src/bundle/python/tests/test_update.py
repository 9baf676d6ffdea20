"""Tests which packages update.yml installs, and what it restarts."""

import unittest

from update_host import decide, wanted

GIS = "postgresql-17-postgis-3"
PACKAGES = ["patroni", "postgresql-17", GIS]
REQUEST = {"packages": PACKAGES, "roles": ["postgresql"], "extensions": False, "cancel": False}


class UpdateTests(unittest.TestCase):
    def test_extensions_other_major_versions_and_the_users_own_holds_stay(self) -> None:
        installed = ["libpq5:amd64", "postgresql-client-17", "postgresql-plperl-16"]
        ours = ["postgresql-17", "postgresql-17-jit", GIS, "postgresql-16", "postgresql-16-jit", "postgresql-16-cron"]
        selections = "".join(f"{name}\t\tinstall\n" for name in installed)
        selections += "".join(f"{name}\t\thold\n" for name in [*ours, "postgresql-common"])
        self.assertEqual(
            wanted(REQUEST, selections, [GIS]), ["patroni", "postgresql-17", *installed[:2], "postgresql-17-jit"]
        )
        self.assertIn(GIS, wanted(REQUEST | {"extensions": True}, selections, [GIS]))

    def test_only_updated_services_restart(self) -> None:
        plan = decide(REQUEST, "Inst etcd-server [1] (2)\nInst libnew (1)\n", [], [])
        self.assertEqual((plan["packages"], plan["services"], plan["database"]), (["etcd-server"], ["etcd"], False))

    def test_a_rerun_restarts_what_the_interrupted_run_installed(self) -> None:
        plan = decide(REQUEST, "", ["postgresql-17"], [])
        self.assertEqual((plan["database"], plan["patroni"]), (True, False))

    def test_an_extension_only_changes_on_request_and_is_never_removed(self) -> None:
        allowed = REQUEST | {"extensions": True}
        self.assertIn("extensions=yes", decide(REQUEST, f"Inst {GIS} [1] (2)", [], [GIS])["refusal"])
        self.assertEqual(decide(allowed, f"Inst {GIS} [1] (2)", [], [GIS])["refusal"], "")
        self.assertIn("would remove", decide(allowed, f"Remv {GIS} [1]", [], [GIS])["refusal"])
