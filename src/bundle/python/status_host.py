"""Describes a host for status.yml, as root. Only reads. A fact is null if its source fails.

The fact "late" names those whose source gave no answer in time, which says nothing about their state.

status_host.py TOPOLOGY    TOPOLOGY is base64 of topology.json, with this host's entry as "here"
"""

import base64
import json
import os
import re
import shlex
import shutil
import ssl
import subprocess
import sys
import time
import tomllib
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

Json = dict[str, Any]

AS_POSTGRES = ("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--reset-env")
PSQL = (*AS_POSTGRES, "psql", "--port=5432")
DISKS = ("/", "/var/lib/postgresql", "/var/lib/etcd", "/var/lib/pgbackrest")
LATE = object()
CURL_TIMEOUT = 28
POSTGRESQL = """
SELECT json_build_object(
  'writable', NOT pg_is_in_recovery(),
  'synchronous_commit', current_setting('synchronous_commit'),
  'source', (SELECT sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming'),
  'followers', ARRAY(
    SELECT json_build_object('name', application_name, 'address', host(client_addr), 'state', state,
      'lag', greatest(0, own - replay_lsn), 'unsent', greatest(0, own - flush_lsn))
    FROM pg_stat_replication,
      (SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END) AS wal (own)
    WHERE state IN ('streaming', 'catchup')),
  'connections', (SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'),
  'applications', (SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND client_port > 0),
  'most_connections', current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int,
  -- Once its replica streams again, an invalidated slot calls itself unreserved, although it is within the limit.
  'invalid_slots', ARRAY(
    SELECT slot_name FROM pg_replication_slots
    WHERE wal_status = 'lost' OR wal_status = 'unreserved' AND coalesce(safe_wal_size > 0, true)),
  -- A subscription has its own synchronous_commit, which is off by default. The import guards its own.
  'weak_subscriptions', ARRAY(
    SELECT json_build_object('database', datname, 'name', quote_ident(subname))
    FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
    WHERE lower(subsynccommit) IN ('off', 'local', 'false', 'no', '0') AND subname <> 'pg_ha_import'
    ORDER BY datname, subname),
  -- Applications wait for advisory locks on purpose, and CREATE INDEX CONCURRENTLY waits without blocking writes.
  'blocked', (
    SELECT json_build_object('sessions', count(*), 'seconds', extract(epoch FROM now() - min(waitstart)),
      'behind', pg_blocking_pids((array_agg(pid ORDER BY waitstart))[1]))
    FROM pg_locks WHERE waitstart < now() - interval '30 s' AND locktype NOT IN ('advisory', 'virtualxid')
    HAVING count(*) > 0),
  -- This session can't tell, because the superuser is exempt.
  'limits_temp_files', EXISTS (
    SELECT FROM pg_file_settings WHERE name = 'temp_file_limit' AND setting <> '-1' UNION ALL
    SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting WHERE setting ~ '^temp_file_limit=[^-]'),
  'archive_stuck_on', last_failed_wal,
  'archive_fails', coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false),
  'archived_ago', extract(epoch FROM now() - last_archived_time),
  'waiting_for', (
    SELECT extract(epoch FROM now() - min(modification)) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready')
) FROM pg_stat_archiver"""
# Waits for the replicas as a commit would, but writes nothing.
CONFIRMS = r"""
DO $$ DECLARE
  names text := current_setting('synchronous_standby_names');
  needed int := coalesce(substring(names FROM '(\d+) *\(')::int, 1);
  flushed pg_lsn;
BEGIN
  IF pg_is_in_recovery() OR names = '' OR current_setting('synchronous_commit') IN ('off', 'local') THEN RETURN; END IF;
  flushed := pg_current_wal_flush_lsn();
  WHILE clock_timestamp() < now() + interval '5 s' LOOP
    IF count(*) >= needed FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum') AND flush_lsn >= flushed THEN
      RETURN;
    END IF;
    PERFORM pg_sleep(0.1), pg_stat_clear_snapshot();
  END LOOP;
  SET application_name = 'unconfirmed';
END $$;
SELECT current_setting('application_name') <> 'unconfirmed'"""
# Patroni's API hides the quorum and the voters that are down. Its library reads them from any etcd.
KEYS = """
import json
from patroni.config import Config
from patroni.dcs import get_dcs
cluster = get_dcs(Config("/etc/patroni/config.yml", validator=None)).get_cluster()
print(json.dumps({
    "system": cluster.initialize,
    "last_lsn": getattr(cluster, "status", cluster).last_lsn or 0,
    "timeline": cluster.timeline,
    "failsafe": list(cluster.failsafe or ()),
    "sync_leader": getattr(cluster.sync, "leader", None),
    "standbys": [name.strip() for name in (getattr(cluster.sync, "sync_standby", "") or "").split(",") if name],
    "quorum": getattr(cluster.sync, "quorum", 0),
}))"""
WITH_ETCD_LOGIN = 'set -a; [ ! -r /etc/patroni/etcd/environment ] || . /etc/patroni/etcd/environment; exec "$0" "$@"'


def run(*words: str, check: bool = True, seconds: int = 6) -> str:
    return subprocess.run(
        words, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=seconds, check=check, cwd="/"
    ).stdout


def attempt(probe: Callable[[], object]) -> object:
    try:
        return probe()
    except subprocess.TimeoutExpired:
        return LATE
    except subprocess.CalledProcessError as failure:
        return LATE if failure.returncode == CURL_TIMEOUT or "deadline exceeded" in failure.stderr else None
    except (OSError, ValueError, LookupError):
        return None


def describe(wanted: dict[str, Callable[[], object]]) -> Json:
    with ThreadPoolExecutor(len(wanted)) as threads:
        found = dict(zip(wanted, threads.map(attempt, wanted.values()), strict=True))
    late = [name for name, fact in found.items() if fact is LATE]
    return found | dict.fromkeys(late) | {"late": late}


def settings(table: str) -> Json:
    return dict(tomllib.loads(Path("/etc/pg-ha/host.toml").read_text(encoding="utf-8"))[table])


def stopped(units: list[str]) -> list[str]:
    states = run("systemctl", "is-active", *units, check=False).split()
    return [unit for unit, state in zip(units, states, strict=True) if state not in ("active", "reloading")]


def disks(*more: str) -> dict[str, Json]:
    """As in df, the blocks that only root can use don't count."""
    found = {path: shutil.disk_usage(path) for path in (*DISKS, *more) if Path(path).exists()}
    return {
        path: {"percent": round(100 * disk.used / max(1, disk.used + disk.free)), "free": disk.free}
        for path, disk in found.items()
    }


def certificates() -> float:
    """Returns the seconds until the first certificate or CA expires."""
    files = [path for path in Path("/etc/pg-ha/tls").iterdir() if path.suffix in (".pem", ".crt")]
    ends = [run("openssl", "x509", "-noout", "-enddate", "-in", str(path)).strip().split("=")[1] for path in files]
    return min(map(ssl.cert_time_to_seconds, ends)) - time.time()


def backup(stanza: str) -> Json | None:
    (info,) = json.loads(run(*AS_POSTGRES, "pgbackrest", f"--stanza={stanza}", "info", "--output=json"), strict=False)
    # The command succeeds even if it couldn't read the repository.
    if info["status"]["code"] == 99:
        return None
    # Backups from before a major upgrade can't restore the current data.
    backups = [one for one in info["backup"] if one["database"]["id"] == info["db"][-1]["id"]]
    return {
        "ages": [time.time() - one["timestamp"]["stop"] for one in backups],
        "damaged": bool(backups and backups[-1].get("error")),
        "system": str(info["db"][-1]["system-id"]) if info["db"] else None,
    }


def system_identifier(data: str) -> str:
    """It is the control file's first field (PostgreSQL, pg_control.h), so this works while Patroni is down."""
    return str(int.from_bytes(Path(data, "global/pg_control").read_bytes()[:8], sys.byteorder))


def watchdog() -> bool | None:
    """Returns whether Patroni has opened the device, which arms it, or None if the files set up no watchdog."""
    if not Path("/etc/systemd/system/patroni.service.d/pg-ha-watchdog.conf").exists():
        return None
    # Starts no program, so that it also answers on an overloaded host.
    for name in Path("/proc").glob("[0-9]*/comm"):
        with suppress(FileNotFoundError, ProcessLookupError):
            if name.read_bytes() == b"patroni\n" and any(
                os.path.realpath(file).startswith("/dev/watchdog") for file in name.with_name("fd").iterdir()
            ):
                return True
    return False


def keepalived(name: str) -> str:
    """Returns why this host couldn't take the VIP, or nothing if it could."""
    try:
        return run("/usr/local/sbin/pg-ha-vip-ready", check=False, seconds=10).strip()
    except FileNotFoundError:
        return f"Keepalived on {name} has earlier files, with which it can be stuck unnoticed. Run site.yml."


def rejects_wal() -> bool:
    """Returns whether PostgreSQL keeps refusing one record from the leader or the archive.

    At the end of its own WAL, it only logs that once (PostgreSQL, xlogrecovery.c, emode_for_corrupt_record).
    """
    log = run("journalctl", "--unit=patroni", "--since=-30s", "--lines=2000", "--output=cat")
    positions = Counter(re.findall(r"LOG: +(?:invalid|incorrect|record with) .*\bat ([0-9A-F]+/[0-9A-F]+)", log))
    return max(positions.values(), default=0) >= 5


def client(topology: Json) -> str:
    """Connects as the applications do. Returns why they couldn't write, or nothing if they could."""
    endpoint = topology["endpoints"]["write"]
    login = {
        "PGHOST": ",".join(endpoint.get("hosts") or [endpoint["host"]]),
        "PGPORT": str(endpoint["port"]),
        "PGDATABASE": topology["database"],
        "PGUSER": topology["application_user"],
        "PGPASSWORD": Path("/etc/patroni/application_password").read_text(encoding="utf-8").rstrip("\n"),
        "PGTARGETSESSIONATTRS": "read-write",
        "PGCONNECT_TIMEOUT": "4",
        "PGAPPNAME": "status.yml",
    }
    if topology["tls"]:
        login |= {"PGSSLMODE": "verify-full", "PGSSLROOTCERT": topology["authority"]}
    # PgBouncer accepts a login without a free server connection, so it takes a query to tell.
    query = ("psql", "-XAtqwc", "SELECT 1")
    done = subprocess.run(query, input="", capture_output=True, text=True, timeout=15, env=os.environ | login, cwd="/")
    # With several hosts, libpq prints a line for each.
    reasons = [line.split(" failed: ")[-1] for line in done.stderr.splitlines() if line and not line[0].isspace()]
    return ("; ".join(dict.fromkeys(reasons)) or "psql failed") if done.returncode else ""


def probes(topology: Json) -> dict[str, Callable[[], object]]:
    here, etcd, data = topology["here"], topology["etcd"], topology["postgresql"]["data_dir"]

    def patroni(path: str, address: str = here["address"]) -> object:
        url = here["patroni_url"].replace(here["address"], address) + path
        return json.loads(run(*shlex.split(topology["patroni"]["curl"]), "-fs", "-m", "4", url))

    def other_site() -> Json:
        addresses = settings("sites")["other"]
        with ThreadPoolExecutor() as pool:
            leaders = pool.map(lambda address: attempt(lambda: patroni("/primary", address)), addresses)
            members = pool.map(lambda address: attempt(lambda: patroni("/patroni", address)), addresses)
            systems = [one.get("database_system_identifier") for one in members if isinstance(one, dict)]
            leads = any(isinstance(one, dict) for one in leaders)
            return {"addresses": addresses, "leads": leads, "system": next(filter(None, systems), None)}

    found: dict[str, Callable[[], object]] = {
        "stopped": lambda: stopped(here["services"]),
        "disks": lambda: disks(data, f"{data}/pg_wal"),
        "certificates": certificates,
        "pending": lambda: [name for name in os.listdir("/var/lib/pg-ha/pending") if ":" in name],
        "wal_lost_ago": lambda: time.time() - Path(settings("backups")["state_dir"], "gap").stat().st_mtime,
    }
    if topology["vip"]:
        found["vip"] = lambda: bool(run("ip", "-o", "address", "show", "to", topology["vip"]["address"]))
    if "keepalived" in here["roles"]:
        found["keepalived"] = lambda: keepalived(here["name"])
    if "etcd" in here["roles"]:
        health = shlex.split(f"{etcd['command']} --command-timeout=3s --endpoints={etcd['url']} endpoint health")
        found["etcd"] = lambda: run(*health) is not None
        found["etcd_data"] = lambda: any(Path("/var/lib/etcd", topology["cluster"]).glob("member/wal/*.wal"))
    if "postgresql" in here["roles"]:
        found["cluster"] = lambda: patroni("/cluster")
        found["config"] = lambda: patroni("/config")
        found["member"] = lambda: patroni("/patroni")
        found["keys"] = lambda: json.loads(run("sh", "-c", WITH_ETCD_LOGIN, "/usr/bin/python3", "-c", KEYS, seconds=15))
        found["differences"] = lambda: run("/usr/local/sbin/pg-ha-cluster", "differences", seconds=15).splitlines()
        found["weak_commits"] = lambda: run("/usr/local/sbin/pg-ha-cluster", "weak-commits", seconds=15).strip()
        found["damage"] = lambda: run("/usr/local/sbin/pg-ha-cluster", "damage", seconds=15).strip()
        found["rejects_wal"] = rejects_wal
        found["watchdog"] = watchdog
        found["system"] = lambda: system_identifier(data)
        found["postgresql"] = lambda: json.loads(run(*PSQL, "-XAtqwc", POSTGRESQL))
        found["client"] = lambda: client(topology)
        found["confirms"] = lambda: run(*PSQL, "-XAtqwc", CONFIRMS, seconds=15).strip() == "t"
        if topology["backups"]:
            found["backup"] = lambda: backup(topology["backup_stanza"])
        if topology["paired"]:
            found["other_site"] = other_site
    return found


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    os.environ.update(LC_ALL="C.UTF-8", LANGUAGE="", PATH=f"/usr/sbin:/sbin:{os.environ['PATH']}")
    print(json.dumps(describe(probes(json.loads(base64.b64decode(sys.argv[1]))))))
