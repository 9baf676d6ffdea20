@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.component.addon.Backups
@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.plan.network.Ports
@param HostView host
"""Reads the backup repository for pg-ha-backup and pg-ha-restore."""
import datetime
import json
import os
import pathlib
import pwd
import re
import subprocess
import sys

STANZA = "${host.cluster()}"
STATE = pathlib.Path("${Backups.STATE}")
# WAL segment size in bytes, as set by initdb.
SEGMENT = 16 * 1024 * 1024

# Common causes, keyed by the error text from pgBackRest or the storage.
CAUSES = {
    @if(host.addOns().s3())
    "InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied|403 .Forbidden":
        "The storage refuses the access key. Check secrets/s3-key, secrets/s3-secret and the key's permissions, then run prepare.sh and site.yml.",
    "NoSuchBucket": "The bucket ${host.text(InventoryFields.S3_BUCKET)} doesn't exist. Create it, or correct its name in the advisor.",
    "AuthorizationHeaderMalformed|PermanentRedirect": "The bucket is in another region. Correct the region and endpoint in the advisor.",
    "unable to verify certificate":
        "The storage's certificate isn't trusted. Save its CA certificate as secrets/s3-ca.crt, then run prepare.sh and site.yml.",
    "unable to connect to '(?!dbname)|unable to get address|timeout connecting|no answer within":
        "${host.text(InventoryFields.S3_ENDPOINT)} can't be reached. Check the endpoint, DNS and your firewall.",
    @else
    "(unable to connect|timeout connecting) to '[0-9]|no answer within":
        "pgBackRest can't be reached on port ${Ports.PGBACKREST}. Check the backup host, pgbackrest.service and your firewall.",
    @endif
    "No space left|QuotaExceeded|StorageFull":
        "The repository or a disk is full. Add space, or see 'The repository is full' in TROUBLESHOOTING.md. Existing backups are intact.",
    "do not match the database|do not match stanza":
        "The repository contains backups of another cluster with this name. To restore those backups, run restore.yml. "
        "To start without those backups, see 'Backups of an earlier cluster' in TROUBLESHOOTING.md.",
    "CryptoError|FormatError": "The repository can't be decrypted. Use the secrets/backup-passphrase that the repository was created with.",
}


class Failure(Exception):
    """An error with a message for the administrator."""


def explained(said):
    causes = [cause for words, cause in CAUSES.items() if re.search(words, said)]
    return Failure("\n".join(causes[:1] + [said.strip()[:2000]]))


def run(*words, seconds=None, text=None):
    try:
        done = subprocess.run(words, input=text, capture_output=True, text=True, errors="replace", timeout=seconds, check=False)
    except subprocess.TimeoutExpired:
        raise explained(f"{words[0]}: no answer within {seconds} s") from None
    if done.returncode:
        raise explained(done.stderr + done.stdout)
    return done.stdout.strip()


def pgbackrest(*words, seconds=120):
    return run("pgbackrest", f"--stanza={STANZA}", *words, seconds=seconds)


def sql(statements, *options):
    return run("psql", "-XAtqw", "-v", "ON_ERROR_STOP=1", *options, text=statements)


def leads():
    try:
        return sql("SELECT pg_is_in_recovery()") == "f"
    except Failure:
        return False


def become_postgres():
    user = pwd.getpwnam("postgres")
    if os.getuid() == 0:
        os.initgroups("postgres", user.pw_gid)
        os.setgid(user.pw_gid)
        os.setuid(user.pw_uid)
    elif os.getuid() != user.pw_uid:
        sys.exit("Run this as root.")
    os.environ.update(HOME=user.pw_dir, LC_ALL="C.UTF-8", LANGUAGE="")
    os.chdir("/")


def utc(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def position(lsn):
    high, low = lsn.split("/")
    return int(high, 16) << 32 | int(low, 16)


class Repository:
    """A snapshot of the available backups and archived WAL."""

    def __init__(self):
        # Parse leniently, because the error message contains random bytes if the passphrase is
        # wrong.
        info, = json.loads(pgbackrest("info", "--output=json"), strict=False)
        # The command succeeds even if it couldn't read the repository.
        if info["status"]["code"] == 99:
            raise explained(info["repo"][0]["status"]["message"])
        # Backups from before a major upgrade or its rollback have their own WAL archive and can't restore the current data.
        self.backups = [backup for backup in info["backup"] if backup["database"]["id"] == info["db"][-1]["id"]]
        self.system = str(info["db"][-1]["system-id"]) if info["db"] else None
        self.archive = f"archive/{STANZA}/{info['db'][-1]['version']}-{info['db'][-1]['id']}" if self.backups else None
        self.entries = self.list("") if self.backups else {}

    def list(self, folder):
        return json.loads(pgbackrest("repo-ls", "--output=json", self.archive + folder))

    def history(self, timeline):
        """Returns the parent, position and reason for each fork in the timeline history."""
        if f"{timeline:08X}.history" not in self.entries:
            return []
        text = pgbackrest("repo-get", f"{self.archive}/{timeline:08X}.history")
        return [(int(parent), position(lsn), why) for parent, lsn, why in re.findall(r"(?m)^(\d+)\t(\S+)\t(.*)", text)]

    def timeline(self, moment=None):
        """Returns the newest timeline. If a restore rolled back past the given time, returns the last timeline before that restore."""
        newest = 1
        # Check the WAL directories too, because pgBackRest might have dropped the history file.
        for timeline in sorted({int(name[:8], 16) for name in self.entries if re.match("[0-9A-F]{8}", name)}):
            if moment and self.cuts_off(timeline, moment):
                break
            newest = timeline
        return newest

    def cuts_off(self, timeline, moment):
        """Returns whether a timeline began after the given time and might not cover it."""
        # Use the timestamps recorded in the backups, because file timestamps change when the
        # repository is copied.
        if any(int(backup["archive"]["stop"][:8], 16) >= timeline and backup["timestamp"]["stop"] < moment for backup in self.backups):
            return False
        history = self.entries.get(f"{timeline:08X}.history")
        if history:
            return history["time"] > moment and self.history(timeline)[-1][2].startswith(("before", "after"))
        first = min(name for name in self.entries if name.startswith(f"{timeline:08X}"))
        return min((entry["time"] for entry in self.list("/" + first).values() if "time" in entry), default=0) > moment


class Chain:
    """The newest backup that can be recovered to a given timeline, plus the subsequent WAL."""

    def __init__(self, repository, timeline, moment=None):
        self.repository, self.timeline = repository, timeline
        # The position where each timeline ends.
        self.ends = {parent: end for parent, end, _ in repository.history(timeline)} | {timeline: 1 << 64}
        usable = [backup for backup in repository.backups
                  if position(backup["lsn"]["stop"]) <= self.ends.get(int(backup["archive"]["stop"][:8], 16), 0)
                  and (not moment or backup["timestamp"]["stop"] < moment)]
        if not usable and repository.backups and not moment:
            raise Failure("No backup can be recovered to the newest timeline. Until the next backup, you can only restore to an earlier time.")
        if not usable:
            oldest = [f" The oldest backup is from {utc(backup['timestamp']['stop'])}." for backup in repository.backups[:1]]
            raise Failure(f"There is no backup{' from before that time' if moment else ''} to restore." + "".join(oldest))
        self.backup = usable[-1]

    def wal(self):
        """Returns the number and time of the last WAL file that recovery reaches, and whether a gap stops it there."""
        first = position(self.backup["lsn"]["start"]) // SEGMENT
        archived = {}
        for folder in self.repository.entries:
            if re.fullmatch("[0-9A-F]{16}", folder) and int(folder[:8], 16) in self.ends and int(folder[8:], 16) >= first >> 8:
                for name, entry in self.repository.list("/" + folder).items():
                    if re.match("[0-9A-F]{24}-", name):
                        number = int(name[8:16] + name[22:24], 16)
                        # The WAL file that contains a timeline switch is read from the newer
                        # timeline.
                        if number < self.ends[int(name[:8], 16)] // SEGMENT:
                            archived[number] = entry["time"]
        last = first - 1
        while last + 1 in archived:
            last += 1
        return last, archived.get(last, 0), max(archived, default=0) > last
