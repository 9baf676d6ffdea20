"""Imports a server's files. The cluster follows the source as a Patroni standby cluster until it is promoted."""

import shutil
import time
from pathlib import Path

import yaml

from pg_ha import config, patroni, scram
from pg_ha.servers import NAME, Row, Server, until
from pg_ha.system import Failure, run, sync, write

# The bundle's own file, while config.yml describes the standby cluster.
ORIGINAL = Path("/etc/pg-ha/config.yml.before-import")
# The source's settings would override Patroni's. Patroni needs a postgresql.conf, which Debian keeps elsewhere.
EMPTIED = ("postgresql.conf", "postgresql.auto.conf", "pg_hba.conf", "pg_ident.conf")
REMOVED = ("postgresql.base.conf", "patroni.dynamic.json", "recovery.signal", "*.conf.backup", "backup_manifest")


def data() -> Path:
    return config.section("postgresql").path("data_dir")


def partial() -> Path:
    return data().with_name("import-partial")


def complete() -> Path:
    return data().with_name("import-complete")


def fetch(source: Server) -> None:
    """Copies the source's files to a folder beside the empty cluster, which keeps running."""
    if complete().exists():
        return
    password = patroni.environment()["PATRONI_REPLICATION_PASSWORD"]
    if not source.ask("SELECT 1 FROM pg_roles WHERE rolname = 'replicator'"):
        source.ask("CREATE ROLE replicator LOGIN REPLICATION PASSWORD %s", scram.verifier(password))
    source.drop_slots()
    source.ask("SELECT pg_create_physical_replication_slot(%s, true)", NAME)
    shutil.rmtree(partial(), ignore_errors=True)
    rate = next(option["max-rate"] for option in patroni.settings()["postgresql"]["basebackup"] if "max-rate" in option)
    replica = Server("The source", {**source.login, "user": "replicator", "password": password, "options": ""})
    options = f"--pgdata={partial()}", f"--slot={NAME}", "--checkpoint=fast", f"--max-rate={rate}"
    replica.output("pg_basebackup", "postgres", *options)
    for name in EMPTIED:
        (partial() / name).unlink(missing_ok=True)
        (partial() / name).touch(0o600)
        shutil.chown(partial() / name, "postgres", "postgres")
    for path in (path for pattern in REMOVED for path in partial().glob(pattern)):
        path.unlink()
    partial().chmod(0o700)
    partial().rename(complete())
    sync(complete().parent)


def standby_config(settings: Row, source: Row) -> Row:
    """Turns the bundle's configuration into that of a standby cluster."""
    postgresql = settings["postgresql"]
    settings["bootstrap"]["dcs"]["standby_cluster"] = {
        "host": source["host"],
        "port": int(source["port"]),
        "primary_slot_name": NAME,
        "create_replica_methods": ["imported"],
    }
    postgresql["imported"] = {"command": f"mv -T {complete()} {data()}", "no_params": True}
    # The backups and their WAL belong to the empty cluster.
    postgresql["create_replica_methods"] = ["basebackup"]
    postgresql.pop("recovery_conf", None)
    # Patroni has one setting for all replication, and the cluster's CA didn't sign the source's certificate.
    postgresql["authentication"]["replication"].pop("sslrootcert", None)
    postgresql["authentication"]["replication"]["sslmode"] = "require" if source["ssl"] and source["tls"] else "prefer"
    return settings


def stop(source: Row | None) -> None:
    """Stops this member and puts its data aside. With a source, the member will start as part of a standby cluster."""
    run("systemctl", "disable", "--now", "patroni.service")
    if data().exists() and any(data().iterdir()):
        if ORIGINAL.exists() and source is None:
            # This is only a copy of the source, which never accepted a write.
            shutil.rmtree(data())
        elif not ORIGINAL.exists():
            data().rename(data().with_name(time.strftime("before-import-%Y%m%d-%H%M%S")))
    if source is None:
        restore_config()
    elif not ORIGINAL.exists():
        shutil.copy2(patroni.CONFIG, ORIGINAL)
    if source is not None:
        write(patroni.CONFIG, yaml.safe_dump(standby_config(yaml.safe_load(ORIGINAL.read_text()), source)))


def restore_config() -> None:
    if ORIGINAL.exists():
        write(patroni.CONFIG, ORIGINAL.read_text(encoding="utf-8"))
        ORIGINAL.unlink()


def lead() -> None:
    """Starts this member first, in an etcd that has forgotten the previous system identifier."""
    name = config.section("cluster").text("name")

    def forgotten() -> bool:
        try:
            run("/usr/local/sbin/hactl", "remove", name, text=f"{name}\nYes I am aware\n")
        except Failure:
            return False
        return True

    if not data().joinpath("PG_VERSION").exists():
        until("the leader key to expire", 180, forgotten)
    run("systemctl", "enable", "--now", "patroni.service")
    until("this host to lead. See journalctl -u patroni", 3600, lambda: role() in ("standby_leader", "leader"))


def role() -> str:
    try:
        members = patroni.ask("/cluster")["members"]
    except Failure:
        return ""
    own = config.section("host").text("name")
    ready = ("running", "streaming")
    return str(next((one["role"] for one in members if one["name"] == own and one["state"] in ready), ""))


def streaming() -> int:
    """Counts the members that follow the source, directly or through the standby leader."""
    return sum(member["state"] in ("streaming", "running") for member in patroni.ask("/cluster")["members"])


def catch_up(source: Server, cluster: Server, seconds: float) -> str:
    # A commit flushes the WAL, including that of earlier asynchronous commits.
    source.ask("BEGIN; SET LOCAL synchronous_commit = local; SELECT txid_current(); COMMIT")
    position = source.value("SELECT pg_current_wal_flush_lsn()")
    until("the cluster to catch up", seconds, lambda: cluster.value("SELECT pg_last_wal_replay_lsn() >= %s", position))
    return f"The cluster has replayed the source's WAL to its end, at {position}."


def promote(cluster: Server) -> None:
    if "standby_cluster" in patroni.ask("/config"):
        patroni.ask("/config", {"standby_cluster": None})
    until("the promotion", 300, lambda: not cluster.value("SELECT pg_is_in_recovery()"))
