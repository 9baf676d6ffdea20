"""Plays a seeded random sequence of failures and chores on the cluster in the current folder, while a client writes.

  sequence.py SEED EVENTS

The events come in rounds, and overlap. After each round, every fault is lifted, and three promises are checked:
the cluster heals or status.yml prints a remedy that works, strict mode has lost no commit, and "healthy" is true.
The seed decides the events and their times. Which host leads also depends on the cluster.
"""

import random
import re
import sys
import time

import sequence_events as events
from sequence_cluster import Broken, Cluster, Writer, within

# The seconds that a cluster gets to heal by itself, and again after each remedy.
HEALING = 240
# Once the members are well, the seconds after which an administrator would follow the status.
PATIENCE = 40
REMEDY = re.compile(
    r"On (?P<host>a database host|[\w-]+), run:\s+(?P<command>.+)"
    r"|Run (?P<program>pg-ha-[\w -]+?) on (?P<there>[\w-]+)[.]"
    r"|[Rr]un (?:ansible-playbook )?(?P<playbook>site[.]yml)"
)


class Sequence:
    def __init__(self, seed):
        self.seed, self.dice, self.drawn = seed, random.Random(seed), events.draw(seed)
        self.cluster, self.writer, self.began = Cluster(), Writer(), time.monotonic()
        self.story, self.faults, self.remedies, self.outages = [], [], [], {"the leader's": [], "another": []}
        self.played = self.overlapping = 0
        self.lost = set()
        self.protected = self.cluster.strict

    def tell(self, text):
        self.story.append(f"{time.monotonic() - self.began:5.0f} s  {text}")
        print(self.story[-1], flush=True)

    def lift(self, due):
        for fault in sorted(self.faults, key=lambda fault: fault[0]):
            end, text, undo = fault
            if end <= due and undo():
                self.faults.remove(fault)
                self.tell(f"lifted: {text}")
        return not self.faults

    def play_round(self):
        for _ in range(self.dice.randint(3, 7)):
            kind, dice = next(self.drawn)
            gap, hold = dice.choice([1, 3, 6, 12]), dice.choice([8, 15, 25, 40])
            if found := kind(self.cluster, dice):
                text, undo = found
                self.played += 1
                self.overlapping += bool(self.faults)
                self.protected &= kind is not events.other_mode
                self.tell(f"event {self.played}: {text}")
                if undo:
                    self.faults.append((time.monotonic() + hold, text, undo))
                time.sleep(gap)
            self.lift(time.monotonic())

    def heal(self):
        if not within(2 * HEALING, lambda: self.lift(time.monotonic())):
            raise Broken(f"couldn't lift: {[text for _, text, _ in self.faults]}\n{self.cluster.play('status.yml')[1]}")
        followed = set()
        while True:
            within(HEALING, lambda: self.cluster.anywhere("pg-ha-cluster settled 10", 60))
            end = time.monotonic() + PATIENCE
            healthy, said = self.cluster.play("status.yml")
            while not healthy and time.monotonic() < end:
                time.sleep(5)
                healthy, said = self.cluster.play("status.yml")
            if healthy:
                return self.tell("the status says healthy")
            print(said, flush=True)
            if remedy := next((one for one in REMEDY.finditer(said) if one[0] not in followed), None):
                followed.add(remedy[0])
                self.follow(remedy)
            elif within(HEALING, lambda: self.cluster.play("status.yml")[0] or time.sleep(10)):
                return self.tell("the status says healthy")
            else:
                raise Broken(f"the cluster doesn't heal, and the status prints no remedy that works:\n{said}")

    def follow(self, remedy):
        self.tell(f"remedy: {remedy[0]}")
        self.remedies.append(remedy[0])
        host, command = remedy["host"] or remedy["there"], remedy["command"] or remedy["program"]
        if remedy["playbook"]:
            print(self.cluster.play(remedy["playbook"])[1], flush=True)
        elif host in self.cluster.hosts:
            self.cluster.on(host, command, HEALING)
        else:
            self.cluster.anywhere(command, HEALING)

    def writes(self, seconds, since=None, steady=1):
        since = since or time.monotonic()
        return within(seconds, lambda: self.writer.resumed(since, steady))

    def check_commits(self):
        if not self.writes(30):
            raise Broken("the status says healthy, but no write succeeds")
        if lost := self.writer.missing() - self.lost:
            self.tell(f"{len(lost)} confirmed commits are lost")
            self.lost |= lost
            if self.protected:
                raise Broken(f"strict mode lost {len(lost)} confirmed commits")
        self.protected = self.cluster.strict

    def check_vip(self):
        """Hands the VIP to every host that should be able to take it."""
        cluster = self.cluster

        def moved(to):
            if not within(20, lambda: (now := cluster.holders()) and set(now) <= set(to)) or not self.writes(30):
                raise Broken(f"the status says healthy, but {' or '.join(to)} doesn't take the VIP")

        if waiting := cluster.having("haproxy"):
            stopped = []
            while len(waiting) > 1:
                stopped.append(cluster.holders()[0])
                waiting.remove(stopped[-1])
                cluster.on(stopped[-1], "systemctl stop keepalived")
                moved(waiting)
            for name in stopped:
                cluster.on(name, "systemctl start keepalived")
            time.sleep(5)
        else:
            synchronous = cluster.topology["replication"]["synchronous"]
            able = ("sync_standby", "quorum_standby") if synchronous else ("replica",)
            for name in [name for name, role in cluster.roles().items() if role in able]:
                cluster.on(name, f"hactl switchover {cluster.name} --candidate {name} --force", 60)
                moved([name])
                cluster.on(name, "pg-ha-cluster settled 120", 150)

    def check_power_loss(self):
        """The host stays off into the next round."""
        cluster, leader = self.cluster, self.cluster.leader()
        other, aimed = self.dice.choice(list(cluster.hosts)), self.dice.random() < 0.5
        name, bound = leader if aimed else other, cluster.bound()
        # Only strict mode promises a failover during a bulk write.
        if bulk := name == leader and cluster.strict:
            self.outrun(leader)
        cluster.power_off(name)
        since = time.monotonic()
        text = f"{name} loses power" + (" during a bulk write" if bulk else "")
        resumed = self.writes(bound + 30, since, steady=6)
        self.tell(f"check: {text}, and writes " + (f"resume after {resumed - since:.1f} s" if resumed else "stop"))
        if not resumed or resumed - since > bound:
            said = cluster.play("status.yml")[1]
            raise Broken(f"the status said healthy, but the report's {bound:.0f} s passed:\n{said}")
        self.outages["the leader's" if name == leader else "another"].append(resumed - since)
        self.faults.append((time.monotonic() + 5, text, lambda: cluster.mend(name, "off", "power-on")))

    def outrun(self, leader):
        """Patroni publishes the leader's position once per loop."""
        rows = "SELECT pg_read_binary_file('/dev/urandom', 0, 1980) FROM generate_series(1, 25000)"
        write = f"SET synchronous_commit = local; DROP TABLE IF EXISTS bulk; CREATE TABLE bulk AS {rows}"
        slow = "tc qdisc replace dev eth0 root tbf rate 20mbit burst 64kb latency 50ms"
        if not self.cluster.on(leader, f'{slow} && runuser -u postgres -- psql -XAtq -d app -c "{write}"', 120):
            raise Broken("the bulk write failed")
        time.sleep(self.cluster.topology["patroni"]["loop_wait"] + 2)

    def play(self, count):
        self.writer.query("CREATE TABLE IF NOT EXISTS sequence (number bigint PRIMARY KEY)")
        self.writer.start()
        while self.played < count:
            self.play_round()
            self.heal()
            self.check_commits()
            self.check_vip()
            self.check_power_loss()
        self.heal()
        self.check_commits()

    def summary(self):
        yield f"seed {self.seed}: {self.played} events, {self.overlapping} of them during another"
        yield f"commits: {len(self.lost)} of {len(self.writer.confirmed)} lost"
        yield f"remedies that the status had to print: {', '.join(self.remedies) or 'none'}"
        for whose, seconds in self.outages.items():
            if seconds:
                times = ", ".join(f"{one:.1f}" for one in seconds)
                yield f"outage after {whose} host lost power: {times} s, against {self.cluster.bound():.0f} s"


if __name__ == "__main__":
    sequence = Sequence(sys.argv[1])
    print(f"Playing seed {sequence.seed}", flush=True)
    try:
        sequence.play(int(sys.argv[2]))
    except Broken as broken:
        sys.exit("\n".join([f"FAILED with seed {sequence.seed}: {broken}", *sequence.story]))
    print("\n".join(f"= {line}" for line in sequence.summary()))
