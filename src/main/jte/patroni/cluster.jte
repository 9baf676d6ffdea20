@import dev.pghaadvisor.component.addon.Backups
@import dev.pghaadvisor.bundle.HostView
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.shape.Role
@import dev.pghaadvisor.bundle.TlsFiles
@param HostView host
#!/usr/bin/python3
"""Shows the state of the cluster and applies the shared settings from this host's config file. Run as root.

  pg-ha-cluster healthy      succeeds if there is one leader and all replicas are replicating, or prints the problem and fails
  pg-ha-cluster settled N    waits up to N seconds for a healthy cluster, counted from when the last replica finishes cloning
  pg-ha-cluster leader       prints the leader
  pg-ha-cluster candidate    prints the best member for a switchover
  pg-ha-cluster differences  lists settings in etcd that differ from bootstrap.dcs in /etc/patroni/config.yml
  pg-ha-cluster apply        writes the file's settings to etcd and leaves all other settings unchanged
  pg-ha-cluster waits        prints "leader" or "replica" if PostgreSQL on this host needs a restart
"""
import base64
import json
import pathlib
@if(host.tls())
import ssl
@endif
import sys
import time
import urllib.error
import urllib.request

import yaml

MEMBERS = set("${host.names(Role.POSTGRESQL)}".split())
# The states of a replica that is replicating from the leader.
FOLLOWS = {"streaming"${host.platform().has("patroni", "3.0.4") ? "" : ", \"running\""}}
# These settings can't be lower on a replica than on the leader.
NOT_LESS_THAN_THE_LEADER = ("max_connections", "max_worker_processes", "max_wal_senders", "max_prepared_transactions",
                            "max_locks_per_transaction")

# This file is created before a setting is lowered and removed after the leader has restarted.
LEADER_FIRST = pathlib.Path("/var/lib/pg-ha/pending/leader-first")
# Don't switch over to a member that lags by more than this many bytes. A planned switchover must not
# lose any data.
MOST_LAG = 16 * 1024 * 1024
@if(host.tls())
# Patroni requires a client certificate for changes.
TRUST = ssl.create_default_context(cafile="${TlsFiles.AUTHORITY}")
TRUST.load_cert_chain("${TlsFiles.HOST}")
# Connect to cluster hosts directly, ignoring any proxy settings in the environment.
URLS = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=TRUST))
@else
# Connect to cluster hosts directly, ignoring any proxy settings in the environment.
URLS = urllib.request.build_opener(urllib.request.ProxyHandler({}))
@endif

with open("/etc/patroni/config.yml", encoding="utf-8") as file:
    CONFIG = yaml.safe_load(file)


def ask(path, patch=None, address=CONFIG["restapi"]["connect_address"]):
    request = urllib.request.Request(f"${host.urls().scheme()}{address}{path}")
    if patch is not None:
        with open("/etc/patroni_env.conf", encoding="utf-8") as env:
            words = dict(line.rstrip("\n").split("=", 1) for line in env if "=" in line)
        user = f"{words['PATRONI_RESTAPI_USERNAME']}:{words['PATRONI_RESTAPI_PASSWORD']}"
        request.add_header("Authorization", "Basic " + base64.b64encode(user.encode()).decode())
        request.add_header("Content-Type", "application/json")
        request.data, request.method = json.dumps(patch).encode(), "PATCH"
    try:
        with URLS.open(request, timeout=10) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as error:
        sys.exit(f"Patroni at {address} returned {error.code} for {path}")
    except OSError as error:
        sys.exit(f"Patroni at {address} is not responding: {error}")


def members():
    """Returns the leader and the other members. Exits with an error message if the cluster isn't healthy."""
    cluster = ask("/cluster")
    if cluster.get("pause"):
        sys.exit("the cluster is in maintenance mode: run hactl resume to turn it off")
    found = {member["name"]: member for member in cluster["members"]}
    if set(found) != MEMBERS:
        sys.exit(f"the members are {sorted(found)}, expected {sorted(MEMBERS)}")
    leaders = [member for member in found.values() if member["role"] == "leader" and member["state"] == "running"]
    if len(leaders) != 1:
        sys.exit("the cluster has no leader")
    others = [member for member in found.values() if member is not leaders[0]]
    for member in others:
        if (member["state"] not in FOLLOWS or member.get("timeline") != leaders[0]["timeline"]
                or not isinstance(member.get("lag"), int)):
            hint = ". To see why, run journalctl -u patroni there"
            if member["state"] == "starting":
                hint = (". WAL replay can take a long time after cloning or a crash: see journalctl -u patroni there. "
                        f"If there is no progress, pg_rewind was probably interrupted: run hactl reinit {CONFIG['scope']} {member['name']}")
            sys.exit(f"{member['name']} is not replicating from {leaders[0]['name']}: its state is {member['state']}{hint}")
    standbys = ask("/patroni", address=f"{leaders[0]['host']}:${Ports.PATRONI}").get("replication", [])
    streaming = {standby["application_name"] for standby in standbys if standby["state"] == "streaming"}
    for member in others:
        if member["name"] not in streaming:
            sys.exit(f"{member['name']} is not streaming from {leaders[0]['name']}")
    return leaders[0], others


def at_work(copied):
    """Returns whether a member is being cloned or is replaying WAL afterwards. Records which members were cloned."""
    try:
        found = {member["name"]: member["state"] for member in ask("/cluster")["members"]}
    except SystemExit:
        return False
    copied |= {name for name, state in found.items() if state == "creating replica"}
    return any(found.get(name) in ("creating replica", "starting") for name in copied)


def replayed_from_archive():
    """Returns the positions of members that are far behind and are replaying WAL from the archive."""
    try:
        behind = [member for member in ask("/cluster")["members"] if isinstance(member.get("lag"), int) and member["lag"] > 2 * MOST_LAG]
        found = [ask("/patroni", address=f"{member['host']}:${Ports.PATRONI}").get("xlog", {}) for member in behind]
    except SystemExit:
        return set()
    # Until a member starts streaming, Patroni reports its replay position as the received
    # position.
    return {wal.get("replayed_location") for wal in found if (wal.get("replayed_location") or 0) >= (wal.get("received_location") or 0)}


def settle(patience):
    end, copied, seen = time.monotonic() + patience, set(), set()
    while True:
        try:
            members()
            return
        except SystemExit:
            progress = replayed_from_archive() - seen
            seen |= progress
            if at_work(copied) or progress:
                end = time.monotonic() + patience
            elif time.monotonic() > end:
                raise
        time.sleep(2)


def differences(wanted, present, names=()):
    """Yields the name, current value and desired value of each setting that differs."""
    for key, value in wanted.items():
        now = present.get(key)
        if isinstance(value, dict):
            yield from differences(value, now if isinstance(now, dict) else {}, (*names, key))
        elif str(now) != str(value):
            yield ".".join((*names, key)), now, value


def lower_and_higher(found):
    """Returns which NOT_LESS_THAN_THE_LEADER settings are being lowered and which are being raised."""
    bound = [(name, int(value) - int(now)) for name, now, value in found
             if name.split(".")[-1] in NOT_LESS_THAN_THE_LEADER and now is not None]
    return [name for name, change in bound if change < 0], [name for name, change in bound if change > 0]


def candidate():
    leader, others = members()
    others = [member for member in others if not member.get("tags", {}).get("nofailover")]
    if not others:
        sys.exit("every replica has the nofailover tag")
    confirmed = [member for member in others if member["role"] == "sync_standby"]
    if ask("/config").get("synchronous_mode") and not confirmed:
        sys.exit("there is no synchronous standby at the moment, so no member can take over from " + leader["name"])
    best = min(confirmed or others, key=lambda member: (member["lag"], member["name"]))
    if best["lag"] > MOST_LAG:
        sys.exit(f"{best['name']} lags by {best['lag']} bytes: wait until it has caught up")
    return best["name"]


def wanted_settings(present):
    """Returns the file's settings. If the file does not configure WAL archiving, any custom archive settings in etcd are preserved."""
    wanted = CONFIG["bootstrap"]["dcs"]
    ours, theirs = wanted["postgresql"]["parameters"], present.get("postgresql", {}).get("parameters", {})
    command = theirs.get("archive_command") or "/bin/true"
    if ours.get("archive_command") == "/bin/true" and not command.startswith(("/bin/true", "${Backups.WAL}")):
        del ours["archive_command"]
        ours.pop("archive_mode", None)
    elif theirs.get("archive_library"):
        # PostgreSQL doesn't allow both archive_command and archive_library.
        ours.pop("archive_command", None)
    return wanted


def main(verb, *seconds):
    if verb == "healthy":
        members()
    elif verb == "settled":
        settle(*map(int, seconds))
    elif verb == "leader":
        print(members()[0]["name"])
    elif verb == "candidate":
        print(candidate())
    elif verb == "differences":
        present = ask("/config")
        found = list(differences(wanted_settings(present), present))
        lower, higher = lower_and_higher(found)
        if lower and higher:
            sys.exit(f"lowering {', '.join(lower)} and raising {', '.join(higher)} require opposite restart orders. "
                     "Make only one of these changes in the files and run site.yml. Then make the other change and run site.yml again")
        for name, now, value in found:
            print(f"{name}: {now} -> {value}" + (" (lower: the leader must restart first)" if name in lower else ""))
    elif verb == "apply":
        present = ask("/config")
        wanted = wanted_settings(present)
        found = list(differences(wanted, present))
        if found:
            if lower_and_higher(found)[0]:
                LEADER_FIRST.touch()
            ask("/config", wanted)
            # Every member applies the settings in its next loop.
            time.sleep(present.get("loop_wait", 10) + 2)
    elif verb == "waits":
        member = ask("/patroni")
        if member.get("pending_restart"):
            print("leader" if member["role"] in ("primary", "master") else "replica")
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    if len(sys.argv) != (3 if "settled" in sys.argv[1:2] else 2):
        sys.exit(__doc__)
    main(*sys.argv[1:])
