@import dev.pghaadvisor.plan.network.Ports
#!/usr/bin/python3
"""Runs the steps of upgrade.yml and rollback.yml on this host. VERSION is the target major version.

  pg-ha-upgrade pending VERSION       prints the leader recorded by an interrupted upgrade
  pg-ha-upgrade packages VERSION      lists that version's packages for the server and the installed extensions
  pg-ha-upgrade check VERSION         checks the disk space and runs pg_upgrade --check on the leader
  pg-ha-upgrade rehearse VERSION      restores the schema into a scratch cluster of that version
  pg-ha-upgrade begin VERSION LEADER  records the upgrade and blocks site.yml until the upgrade is complete
  pg-ha-upgrade convert VERSION       stops the leader and upgrades a copy of its data
  pg-ha-upgrade previous VERSION      prints the record of the upgrade from that version
  pg-ha-upgrade revert VERSION        stops this member for a rollback and blocks site.yml until the rollback is complete
  pg-ha-upgrade switch VERSION        points this host's files at that version
  pg-ha-upgrade end                   unblocks site.yml
"""
import fcntl
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import time

HOME = pathlib.Path("/var/lib/postgresql")
CONFIG = pathlib.Path("/etc/patroni/config.yml")
RECORD = pathlib.Path("/var/lib/pg-ha/upgrade.json")
# Contains the target version while an upgrade or a rollback is in progress.
PENDING = pathlib.Path("/var/lib/pg-ha/pending/upgrade")
# Files with versioned paths. Only those paths change during the outage, and site.yml applies everything else afterwards.
FILES = ("/etc/pgbackrest/pgbackrest.conf", "/usr/local/sbin/pg-ha-restore", "/usr/local/sbin/pg-ha-pooler", CONFIG)
# pg_upgrade needs these settings in the new cluster to restore extensions, large schemas and
# logical slots.
SETTINGS = ("shared_preload_libraries", "max_connections", "max_locks_per_transaction", "wal_level", "max_replication_slots")


def run(*words, folder="/"):
    done = subprocess.run(list(map(str, words)), cwd=folder, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode:
        sys.exit((done.stdout + done.stderr)[-2000:].strip() or f"{words} failed")
    return done.stdout.strip()


def postgres(version, program, *words, folder="/"):
    return run("runuser", "-u", "postgres", "--", f"/usr/lib/postgresql/{version}/bin/{program}", *words, folder=folder)


def sql(query):
    return postgres(current(), "psql", "-XAtc", query)


def write(path, text):
    """Replaces a file atomically and durably."""
    new = path.with_name(path.name + ".new")
    new.write_text(text, encoding="utf-8")
    if path.exists():
        shutil.copymode(path, new)
    run("sync", new)
    new.rename(path)
    run("sync", path.parent)


def data(version):
    return HOME / version / "patroni"


def current():
    return re.search(r"data_dir: /var/lib/postgresql/(\d+)/", CONFIG.read_text(encoding="utf-8"))[1]


def record():
    return json.loads(RECORD.read_text()) if RECORD.exists() else {}


def stop_server(version, folder):
    try:
        postgres(version, "pg_ctl", "status", "-D", folder)
    except SystemExit:
        return
    postgres(version, "pg_ctl", "stop", "-D", folder, "-m", "fast", "-t", "300")


def stop():
    # Disable Patroni, so that a reboot doesn't start it. In maintenance mode, Patroni leaves PostgreSQL running.
    run("systemctl", "disable", "--now", "patroni.service")
    stop_server(current(), data(current()))


def set_aside(version):
    if data(version).exists():
        data(version).rename(HOME / version / time.strftime("rolled-back-%Y%m%dT%H%M%SZ", time.gmtime()))


def scratch_cluster(version):
    """Creates an empty cluster and returns its folder."""
    old, scratch = current(), HOME / version / "upgrading"
    stop_server(version, scratch)
    shutil.rmtree(scratch, ignore_errors=True)
    # Use the same options as bootstrap.initdb in the Patroni configuration.
    postgres(version, "initdb", "--encoding=UTF8", "--locale=C.UTF-8", "--data-checksums", "--auth-local=peer", "--auth-host=reject", scratch)
    # Validate the ALTER SYSTEM settings. The new version must accept these settings, but they
    # mustn't affect pg_upgrade.
    postgres(version, "postgres", "-D", scratch, "-C", "port", f"--config-file={data(old)}/postgresql.auto.conf")
    # Some extensions need their own settings, such as cron.database_name.
    extensions = re.findall(r"(?m)^\w+[.]\w+ = .*\n", (data(old) / "postgresql.conf").read_text(encoding="utf-8"))
    (scratch / "postgresql.auto.conf").write_text("".join(extensions) + "".join(
        f"{name} = '{postgres(old, 'postgres', '-D', data(old), '-C', name)}'\n" for name in SETTINGS))
    return scratch


def pg_upgrade(version, *options):
    old, scratch = current(), scratch_cluster(version)
    postgres(version, "pg_upgrade", "-b", f"/usr/lib/postgresql/{old}/bin", "-d", data(old), "-D", scratch,
             f"--jobs={os.cpu_count()}", *options, folder=scratch.parent)
    return scratch


def pending(version):
    if PENDING.exists():
        if PENDING.read_text() != version or record().get("to") != version:
            sys.exit(f"The change to PostgreSQL {PENDING.read_text()} was interrupted. Run the same playbook again.")
        print(record()["leader"])


def packages(version):
    @raw
    installed = run("dpkg-query", "-W", "-f", "${db:Status-Status} ${Package}\n")
    @endraw
    for suffix in re.findall(rf"(?m)^installed postgresql-{current()}(\S*)", installed):
        print(f"postgresql-{version}{suffix}")


def check(version):
    if int(version) <= int(current()):
        sys.exit(f"This host already runs PostgreSQL {current()}. To finish an upgrade, run site.yml. To start a new upgrade, see UPGRADE.md.")
    if data(version).exists():
        sys.exit(f"{data(version)} already exists. Move that folder elsewhere first.")
    if any((data(current()) / "pg_tblspc").iterdir()) or (data(current()) / "pg_wal").is_symlink():
        sys.exit("This playbook doesn't support tablespaces or a separate WAL directory.")
    run("install", "-d", "-o", "postgres", "-g", "postgres", HOME / version)
    # Add 10% for growth and new WAL.
    needed = int(sql("SELECT sum(pg_database_size(oid)) FROM pg_database")) * 11 // 10
    free = shutil.disk_usage(HOME / version).free
    if free < needed:
        sys.exit(f"The upgraded copy needs {needed >> 20} MB, but {HOME / version} only has {free >> 20} MB free.")
    if sql("SELECT pg_is_in_recovery()") == "f":
        shutil.rmtree(pg_upgrade(version, "--check", "--old-port=${Ports.POSTGRESQL}"))


def rehearse(version):
    scratch = scratch_cluster(version)
    schema = postgres(version, "pg_dumpall", "--schema-only", "--no-role-passwords", "--no-subscriptions", "--encoding=UTF8")
    (scratch / "schema.sql").write_text(schema.replace("\nCREATE ROLE postgres;", "", 1), encoding="utf-8")
    shutil.chown(scratch / "schema.sql", "postgres")
    postgres(version, "pg_ctl", "start", "-D", scratch, "-l", scratch / "server.log", "-o", f"-h '' -k {scratch}")
    try:
        postgres(version, "psql", "-Xq", "-h", scratch, "-v", "ON_ERROR_STOP=1", "-o", "/dev/null", "-f", scratch / "schema.sql")
    except SystemExit as error:
        sys.exit(f"PostgreSQL {version} rejected the schema. See UPGRADE.md: {error}")
    finally:
        stop_server(version, scratch)
    shutil.rmtree(scratch)


def begin(version, leader):
    if current() != version and not PENDING.exists():
        write(RECORD, json.dumps({"from": current(), "to": version, "leader": leader, "at": time.strftime("%F %T UTC", time.gmtime())}))
    write(PENDING, version)


def convert(version):
    if data(version).exists():
        return
    stop()
    scratch = pg_upgrade(version)
    # Patroni restores its settings in etcd from patroni.dynamic.json, including those from hactl edit-config.
    for name in ("patroni.dynamic.json", "postgresql.auto.conf"):
        run("cp", "-p", data(current()) / name, scratch)
    scratch.rename(data(version))
    run("sync", "-f", data(version))


def previous(version):
    if record().get("from") == version and (data(version) / "PG_VERSION").exists():
        print(json.dumps(record()))


def revert(version):
    write(PENDING, version)
    stop()
    newer = record().get("to", current())
    if newer != version:
        set_aside(newer)


def switch(version):
    for path in filter(pathlib.Path.exists, map(pathlib.Path, FILES)):
        write(path, re.sub(r"(?<=/lib/postgresql/)\d+(?=/)", version, path.read_text(encoding="utf-8")))
    run("systemctl", "try-restart", "pgbackrest*.service", "pg-ha-pooler*.service")


def end():
    # After a rollback or a failed upgrade, there is nothing to go back to.
    if record().get("to") != current():
        RECORD.unlink(missing_ok=True)
    PENDING.unlink(missing_ok=True)


if __name__ == "__main__":
    STEPS = {step.__name__: step for step in (pending, packages, check, rehearse, begin, convert, previous, revert, switch, end)}
    STEP = STEPS.get("".join(sys.argv[1:2]))
    if not STEP or len(sys.argv) - 2 != STEP.__code__.co_argcount:
        sys.exit(__doc__)
    os.environ.update(LC_ALL="C.UTF-8", LANGUAGE="")
    # An interrupted playbook can leave pg_upgrade running, so wait for it.
    with open("/run/pg-ha-upgrade.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        STEP(*sys.argv[2:])
