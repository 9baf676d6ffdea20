"""Decides which packages update.yml installs on a host, and what it restarts. Also runs on hosts without pg_ha.

update_host.py REQUEST    REQUEST is base64 of JSON, with the host's packages and roles and the playbook's options
"""

import base64
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# After an interrupted run, this file lists the packages whose services still need a restart.
PENDING = Path("/var/lib/pg-ha/pending/update")
EXTENSIONS = "/usr/local/sbin/pg-ha-extensions"


def run(*words: str) -> str:
    return subprocess.run(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=True).stdout


def matching(pattern: str, names: list[str]) -> list[str]:
    return [name for name in names if re.match(pattern, name)]


def wanted(request: Json, selections: str, extensions: list[str]) -> list[str]:
    """Other major versions stay as they are, because a rollback needs them. Only our own holds are overridden."""
    installed = re.findall(r"(?m)^(\S+)\s+install$", selections)
    held = re.findall(r"(?m)^(\S+)\s+hold$", selections)
    other_servers = set(matching(r"postgresql-\d+$", installed + held)) - set(request["packages"])
    other_majors = {name.removeprefix("postgresql-") for name in other_servers}
    related = matching(r"libpq5|postgresql-(?!\d+-)", installed) + matching(r"postgresql-\d+-jit", installed + held)
    related = [name for name in related if other_majors.isdisjoint(name.split("-"))]
    own = [name for name in request["packages"] if name not in extensions]
    return own + (extensions if request["extensions"] else []) + related


def decide(request: Json, simulation: str, pending: list[str], extensions: list[str]) -> Json:
    """The simulation is the output of apt-get -s, which shows an installed version in square brackets."""
    updates = sorted({*re.findall(r"(?m)^Inst (\S+) \[", simulation), *pending})
    removed = [name for name in re.findall(r"(?m)^Remv (\S+)", simulation) if name in extensions]
    changed = [name for name in updates if name in extensions]
    refusal = ""
    if removed:
        refusal = f"apt would remove {', '.join(removed)}. Wait for a version that works with the other updates."
    elif changed and not (request["extensions"] or request["cancel"]):
        refusal = f"This update includes {', '.join(changed)}. To continue, add -e extensions=yes."
    patroni = matching("patroni|python3-etcd", updates)
    database = changed + patroni + matching(r"postgresql-\d|libpq|pgbouncer", updates)
    services = matching("etcd-server|haproxy|keepalived|pgbouncer|prometheus-.*-exporter$", updates)
    return {
        "refusal": refusal,
        "packages": updates,
        "extensions": changed,
        "database": "postgresql" in request["roles"] and bool(database),
        "patroni": bool(patroni),
        "services": [name.removesuffix("-server") for name in services],
    }


def plan(request: Json) -> Json:
    extensions, newer, simulation = [], [], ""
    if "postgresql" in request["roles"]:
        extensions = [line.split("=")[0] for line in run(EXTENSIONS, "packages").splitlines()]
        newer = run(EXTENSIONS, "outdated").splitlines()
    if not request["cancel"]:
        if request["refresh"]:
            run("apt-get", "-qq", "update")
        names = wanted(request, run("dpkg", "--get-selections"), extensions)
        simulation = run("apt-get", "-s", "install", "--only-upgrade", "--no-install-recommends", *names)
    pending = PENDING.read_text(encoding="utf-8").split() if PENDING.exists() else []
    return decide(request, simulation, pending, extensions) | {"left_out": [] if request["extensions"] else newer}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    os.environ.update(LC_ALL="C.UTF-8", LANGUAGE="")
    try:
        print(json.dumps(plan(json.loads(base64.b64decode(sys.argv[1])))))
    except subprocess.CalledProcessError as problem:
        sys.exit(f"{problem.stdout}{problem.cmd[0]} failed.")
