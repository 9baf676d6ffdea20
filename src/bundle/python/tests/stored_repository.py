"""A repository in memory that answers as pgBackRest's commands do."""

import json
import time
from typing import Any

from pg_ha import archiver, pages, repository
from pg_ha.system import CommandFailure
from support import HostTest

SYSTEM = "7590000000000000001"
# 2025-06-01T00:00:00Z, a Sunday.
SUNDAY = 1748736000


class RepositoryTest(HostTest):
    """Starts with one full backup and three WAL files, uploaded 100 s apart."""

    def setUp(self) -> None:
        super().setUp()
        self.settings["backups"] = {
            "state_dir": str(self.folder),
            "s3": True,
            "endpoint": "s3.example.org",
            "bucket": "backups",
            "time": "02:00",
            "wal_command": "pg-ha-pgbackrest",
        }
        self.created = True
        self.version = "17"
        self.backups: list[dict[str, Any]] = [
            {
                "label": "20250601-000000F",
                "type": "full",
                "database": {"id": 1},
                "archive": {"stop": "000000010000000000000002"},
                "lsn": {"start": "0/2000028", "stop": "0/2000100"},
                "timestamp": {"start": SUNDAY, "stop": SUNDAY + 10},
                "info": {"size": 1 << 20},
            }
        ]
        self.wal = {2: SUNDAY + 100, 3: SUNDAY + 200, 4: SUNDAY + 300}
        # The file in which a second timeline forked, and that timeline's files.
        self.fork = 0
        self.forked_wal: list[int] = []
        self.clashes: list[int] = []
        self.open_file = self.replace(archiver, "sql", return_value="000000020000000000000020")
        self.manifest = ""
        self.own_damage = self.replace(pages, "own_damage", return_value="")
        self.commands: list[str] = []
        # Each command's last options.
        self.options: dict[str, tuple[str, ...]] = {}
        self.failures: dict[str, list[CommandFailure]] = {}
        self.replace(repository, "run", side_effect=self.answer)
        self.replace(time, "sleep")

    def answer(self, _program: str, _stanza: str, _logging: str, command: str, *words: str, **_options: object) -> str:
        self.commands.append(command)
        self.options[command] = words
        if self.failures.get(command):
            raise self.failures[command].pop(0)
        if command == "stanza-upgrade":
            self.version = str(self.settings["repositories"]["version"])
        if command == "info" and words[0].startswith("--set="):
            return "full backup: 20250601-000000F\n    error list: base/5/16390, base/5/16393\n"
        if command == "info":
            clusters = [{"id": 1, "system-id": int(SYSTEM), "version": self.version}] if self.created else []
            backups = self.backups if self.created else []
            return json.dumps([{"status": {"code": 0 if self.created else 1}, "db": clusters, "backup": backups}])
        if command == "repo-ls" and words[-1].endswith(f"{self.version}-1"):
            second = {"00000002.history": {"time": SUNDAY}, "0000000200000000": {"type": "path"}} if self.fork else {}
            return json.dumps({"0000000100000000": {"type": "path"}} | second)
        if command == "repo-ls" and words[-1].endswith("0000000200000000"):
            names = [f"00000002{number:016X}-ab.zst" for number in self.forked_wal]
            names += [f"00000002{number:016X}.clash" for number in self.clashes]
            return json.dumps({name: {"time": SUNDAY + 900} for name in names})
        if command == "repo-ls":
            return json.dumps({f"00000001{number:016X}-ab.zst": {"time": at} for number, at in self.wal.items()})
        if command == "repo-get":
            history = f"1\t0/{self.fork:X}000100\tno recovery target specified"
            return self.manifest if words[-1].endswith("backup.manifest") else history
        return ""
