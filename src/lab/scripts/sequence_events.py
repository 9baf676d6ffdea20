"""The events of a random sequence. Each returns its description and what lifts it, or nothing if it can't happen now.

What lifts an event returns whether it succeeded, and is tried again until then.
"""

import itertools
import random
import subprocess
import time
from pathlib import Path

from sequence_cluster import Hoarder, lab, within

SERVICES = {"postgresql": "patroni", "etcd": "etcd", "haproxy": "haproxy", "keepalived": "keepalived"}
OTHER_SETTINGS = {"ttl": 90, "primary_start_timeout": 300, "maximum_lag_on_failover": 1024, "failsafe_mode": False}


def victim(cluster, dice, among=None):
    """The leader is hit more often than its share."""
    names = cluster.up(among)
    aimed, place = dice.random() < 0.4, dice.random()
    if aimed and (leader := cluster.leader()) in names:
        return leader
    return names[int(place * len(names))] if names else None


def power_loss(cluster, dice):
    if name := victim(cluster, dice):
        cluster.power_off(name)
        return f"{name} loses power", lambda: cluster.mend(name, "off", "power-on")


def cut(cluster, dice):
    if name := victim(cluster, dice):
        lab("cut", name)
        cluster.down[name] = "cut"
        return f"{name} is cut off", lambda: cluster.mend(name, "cut", "heal")


def freeze(cluster, dice):
    if name := victim(cluster, dice):
        lab("freeze", name)
        cluster.down[name] = "frozen"
        return f"{name} freezes", lambda: cluster.mend(name, "frozen", "thaw")


def slow_link(cluster, dice):
    name = victim(cluster, dice, cluster.members)
    if name and cluster.on(name, "tc qdisc replace dev eth0 root tbf rate 1mbit burst 16kb latency 50ms"):
        return f"{name}'s link is slow", lambda: cluster.on(name, "tc qdisc del dev eth0 root || :")


def deafen(cluster, name, to):
    """Drops what one host gets from another, and returns what undoes that. So does a reboot."""
    table = f"inet broken{time.time_ns()}"
    chain = f"type filter hook input priority -10; ip saddr {cluster.hosts[to]['address']} drop;"
    cluster.on(name, f"nft 'table {table} {{ chain input {{ {chain} }}; }}'")
    return lambda: cluster.on(name, f"nft 'add table {table}; delete table {table}'")


def link(cluster, dice):
    """The link between the VIP's host and the leader is hit more often than its share."""
    names = cluster.up()
    dice.shuffle(names)
    aimed = cluster.up([*cluster.holders()[:1], cluster.leader()]) if dice.random() < 0.5 else []
    ends = list(dict.fromkeys(aimed + names))[:2]
    return ends if len(ends) == 2 else None


def one_way_link(cluster, dice, ends=None):
    if ends := ends or link(cluster, dice):
        return f"{ends[0]} hears nothing from {ends[1]}", deafen(cluster, *ends)


def broken_link(cluster, dice, ends=None):
    if ends := ends or link(cluster, dice):
        there, back = deafen(cluster, *ends), deafen(cluster, *ends[::-1])
        return f"{ends[0]} and {ends[1]} lose each other", lambda: there() and back()


def way_to_the_leader(cluster, dice):
    """Returns the link that writes take, and moves the VIP so that there is one. The simple design gets a replica's."""
    leader = cluster.leader()
    if not cluster.having("haproxy"):
        return dice.choice([name for name in cluster.members if name != leader]), leader
    if cluster.holders() == [leader]:
        cluster.on(leader, "systemctl stop keepalived; sleep 3; systemctl start keepalived; sleep 5")
    return within(10, cluster.holders)[0], leader


def leader_unheard(cluster, dice):
    return one_way_link(cluster, dice, way_to_the_leader(cluster, dice))


def leader_unlinked(cluster, dice):
    return broken_link(cluster, dice, way_to_the_leader(cluster, dice))


def exhausted_connections(cluster, dice):
    hoarder = Hoarder()
    hoarder.start()
    hoarder.refused.wait(90)
    cluster.writer.reconnect()
    return "an application takes every free connection", hoarder.release


def etcd_without_data(cluster, dice):
    name = victim(cluster, dice, cluster.having("etcd"))
    erase = f"systemctl stop etcd && rm -r /var/lib/etcd/{cluster.name}/member && systemctl start --no-block etcd"
    if name and cluster.on(name, erase):
        return f"etcd loses its data on {name}", None


def crash(cluster, dice):
    name = victim(cluster, dice, cluster.members)
    data = cluster.topology["postgresql"]["data_dir"]
    if name and cluster.on(name, f"kill -KILL $(head -n 1 {data}/postmaster.pid)"):
        return f"PostgreSQL crashes on {name}", None


def service(cluster, dice, command):
    role = dice.choice([role for role in SERVICES if cluster.having(role)])
    name, unit = victim(cluster, dice, cluster.having(role)), SERVICES[role]
    if name and cluster.on(name, f"systemctl {command} {unit}"):
        # Starting waits for a stop that is still under way.
        return f"systemctl {command} {unit} on {name}", lambda: cluster.on(name, f"systemctl start --no-block {unit}")


def restart(cluster, dice):
    if found := service(cluster, dice, "restart --no-block"):
        return found[0], None


def kill(cluster, dice):
    if found := service(cluster, dice, "kill -s KILL --kill-whom=main"):
        return found[0], None


def stop(cluster, dice):
    return service(cluster, dice, "stop --no-block")


def cold_start(cluster, dice):
    names = dice.sample(list(cluster.hosts), len(cluster.hosts))
    gap, late = dice.choice([3, 12]), dice.choice([*names, None])
    cluster.power_off(*names)
    for rank, name in enumerate(names):
        time.sleep(gap if rank else 0)
        lab("power-on", name, *(["offline"] if name == late else []))
        del cluster.down[name]
    if late:
        time.sleep(8)
        lab("connect", late)
    return f"cold start of {', '.join(names)}, {gap} s apart" + (f", with {late}'s network late" if late else ""), None


def pause(cluster, dice):
    # A command that timed out can still have taken effect.
    done = cluster.anywhere("hactl pause", 10)
    resume = "hactl resume 2>&1 | grep -Eq 'Success|not paused'"
    if done:
        return "hactl pause", lambda: cluster.anywhere(resume, 10)
    # A frozen leader still answers the request after its thaw.
    return "hactl pause, which failed", lambda: not cluster.down and cluster.anywhere(f"sleep 5; {resume}", 15)


def setting(cluster, flag, name, value):
    shared = cluster.files["bootstrap"]["dcs"]
    before = (shared["postgresql"]["parameters"] if flag == "-p" else shared).get(name, "null")
    edit = f"hactl edit-config --force {flag} {name}="
    done = cluster.anywhere(f"{edit}{value}", 10)
    return f"{edit}{value}" + ("" if done else ", which failed"), lambda: cluster.anywhere(f"{edit}{before}", 10)


def commits_without_waiting(cluster, dice):
    return setting(cluster, "-p", "synchronous_commit", dice.choice(["off", "local"]))


def database_without_waiting(cluster, dice):
    owner = dice.choice(["DATABASE app", "ROLE app", "ROLE app IN DATABASE app"])
    change, reset = f"ALTER {owner} SET synchronous_commit = off", f"ALTER {owner} RESET synchronous_commit"
    done = cluster.sql(change)
    return change + ("" if done else ", which failed"), lambda: cluster.sql(reset) and cluster.writer.reconnect()


def other_mode(cluster, dice):
    name = dice.choice(["synchronous_mode", "synchronous_mode_strict"]) if cluster.strict else "synchronous_mode"
    return setting(cluster, "-s", name, not cluster.files["bootstrap"]["dcs"].get(name))


def other_setting(cluster, dice):
    return setting(cluster, "-s", *dice.choice(list(OTHER_SETTINGS.items())))


def switchover(cluster, dice):
    name = victim(cluster, dice, cluster.members)
    if name and "Success" in cluster.on(name, f"hactl switchover {cluster.name} --force", 30):
        return "hactl switchover", None


def site(cluster, dice):
    """The playbook goes on beside the next events, and can fail because of them."""
    if not cluster.playbook or cluster.playbook.poll() is not None:
        with (Path.home() / "site.log").open("a") as log:
            cluster.playbook = subprocess.Popen(["ansible-playbook", "site.yml"], stdout=log, stderr=log)
        return "site.yml starts", lambda: cluster.playbook.poll() is not None


FAILURES = [power_loss, cut, freeze, slow_link, crash, kill, one_way_link, broken_link, exhausted_connections]
CHORES = [cold_start, restart, stop, pause, commits_without_waiting, other_mode, other_setting, switchover, site]
CHORES += [database_without_waiting]
# Each of these hits a healthy cluster once.
ALONE = [leader_unheard, leader_unlinked, exhausted_connections, database_without_waiting, etcd_without_data]
LINKS = [leader_unheard, leader_unlinked, one_way_link, broken_link]
# Matches the words with which a report admits that this fault can stop writes for as long as it lasts.
ADMISSIONS = {exhausted_connections: "([Tt]oo many|use up all) connections", slow_link: "A slow link to the replicas"}


def draw(seed):
    """Yields each kind once before any repeats. Its own dice keep an event from shifting the later ones."""
    for turn in itertools.count():
        kinds = FAILURES + CHORES
        random.Random(f"{seed}/{turn}").shuffle(kinds)
        yield from ((kind, random.Random(f"{seed}/{turn}/{kind.__name__}")) for kind in kinds)
