"""The requests that two jars must answer alike."""

import html
import io
import itertools
import json
import random
import re
import urllib.parse
import zipfile
from collections.abc import Iterator, Mapping
from pathlib import Path

from server import Answers, Request, Server

SIZES = ["simple-1", "simple-2w", "simple-3", "simple-6", "full-2w", "full-3", "full-4w", "full-5", "full-8"]
COUNTS = [0, 1, 2, 3, 3, 3, 4, 5, 6, 8, 9]
ROLES = [
    ["postgresql+etcd"] * 3 + ["postgresql"],
    ["postgresql+etcd+haproxy"] * 3,
    ["postgresql+etcd"] * 3 + ["haproxy"] * 2,
    ["postgresql"] * 2 + ["etcd"] * 3,
    ["postgresql+etcd"] * 2 + ["etcd", "pgbackrest"],
    ["postgresql"] * 3 + ["etcd"] * 3 + ["haproxy"] * 2,
]
FIELDS: list[Mapping[str, object]] = [
    {"design": "simple"},
    {"design": "full"},
    {"design": "recommended"},
    {"entry": "external-lb"},
    {"probeThreshold": 3},
    {"etcdEndpoints": ["https://10.8.1.1:2379"]},
    {"postgresqlSettings": {"synchronous_commit": "off", "max_standby_streaming_delay": "-1"}},
    {"backupHostName": "backup", "backupHostAddress": "10.8.0.90"},
]
# Several sections state the same fact, and these requests are where they could disagree.
CLAIMS = [
    "criticality=revenue&read-scaling=now&reporting=replica",
    "criticality=revenue&availability=99.99",
    "availability=99.99&team=generalist&assume-two-hosts-minutes=30&assume-disk-full-minutes=30",
    "availability=99.999",
    "without-standby=continue",
]


def claims() -> Iterator[Request]:
    yield from (Request(f"/advice?version=2&{query}") for query in CLAIMS)
    for answers, proxies in [({"criticality": "internal"}, 2), ({"sites": "three"}, 0)]:
        roles = ["postgresql+etcd+haproxy"] * proxies + ["postgresql+etcd"] * (5 - proxies)
        hosts = [{"name": f"db{at}", "address": f"10.8.0.1{at}", "roles": role} for at, role in enumerate(roles, 1)]
        fields = {"hosts": hosts, "vip": "10.8.0.100/24"}
        yield Request.api("bundle.zip", {"backups": "own", **answers}, fields)


def situations(server: Server) -> list[Answers]:
    """The rules page links to the advice for each situation."""
    links = re.findall(r'href="/advice\?([^"]+)"', server.send(Request("/rules")).body.decode())
    return [dict(urllib.parse.parse_qsl(html.unescape(query))) for query in links]


def pairwise(questions: Mapping[str, list[str]]) -> Iterator[Answers]:
    """Covers every pair of options at least once."""
    options = [(question, option) for question, ids in questions.items() for option in ids]
    missing = {frozenset(pair) for pair in itertools.combinations(options, 2) if pair[0][0] != pair[1][0]}
    while missing:
        chosen = dict(min(sorted(pair) for pair in missing))
        for question, ids in questions.items():
            if question not in chosen:
                gains = [sum(frozenset([(question, one), other]) in missing for other in chosen.items()) for one in ids]
                chosen[question] = ids[gains.index(max(gains))]
        missing -= {frozenset(pair) for pair in itertools.combinations(chosen.items(), 2)}
        yield chosen


def inventory(dice: random.Random) -> dict[str, object]:
    """Typed hosts, with or without roles, for a new or a running cluster. Some are invalid on purpose."""
    size = dice.choice(SIZES) if dice.random() < 0.4 else ""
    count = int(re.sub(r"\D", "", size)) + size.endswith("w") if size else dice.choice(COUNTS)
    roles = dice.choice(ROLES) if dice.random() < 0.3 else [""] * (count + (dice.random() < 0.1))
    hosts = [
        {"name": f"db{number}", "address": f"10.8.0.{number + 10}", **({"roles": role} if role else {})}
        for number, role in enumerate(roles, 1)
    ]
    fields: dict[str, object] = {"hosts": hosts, "vip": "10.8.0.100/24"} if hosts else {}
    if size:
        fields["size"] = size
    for extra in dice.sample(FIELDS, dice.choice([0, 0, 1, 2])):
        fields.update(extra)
    return fields


def with_hosts(told: list[Answers]) -> Iterator[Request]:
    """Hosts without roles, whose number and `design` decide the layout."""
    dice = random.Random(2)
    designs = [{}, *({"design": design} for design in ["simple", "full", "recommended"])]
    for design, count in itertools.product(designs, [3, 5, 6, 8]):
        hosts = [{"name": f"db{number}", "address": f"10.8.0.{number + 11}"} for number in range(count)]
        fields = {"hosts": hosts, "vip": "10.8.0.100/24", "backupHostAddress": "10.8.0.90", **design}
        for answers in [{}, {"rpo": "minutes"}, {"network": "aws", "rto": "45s"}, dice.choice(told)]:
            yield Request.api("advice", answers, fields)


def changes(told: list[Answers], questions: Mapping[str, list[str]]) -> Iterator[Request]:
    """Asks for each cluster, and then changes one of its answers."""
    dice = random.Random(3)
    for answers in [{}, *told]:
        old = {"version": 2, "answers": answers, "inventory": inventory(dice) if dice.random() < 0.5 else {}}
        changed = dice.choice(sorted(questions))
        new = {**old, "answers": {**answers, changed: dice.choice(questions[changed])}}
        yield Request.post("bundle.zip", old)
        yield Request.post("diff", {"old": old, "new": new})


def generated_files(server: Server, told: list[Answers]) -> Iterator[Request]:
    """Sends back the answers.yaml of each zip, as the owner of a running cluster does."""
    dice = random.Random(4)
    for answers in told * 3:
        response = server.send(Request.api("bundle.zip", answers, inventory(dice)))
        if response.status == 200:
            with zipfile.ZipFile(io.BytesIO(response.body)) as bundle:
                name = next(name for name in bundle.namelist() if name.partition("/")[2] == "answers.yaml")
                text = bundle.read(name).decode()
            for route in ["advice", "bundle.zip"]:
                yield Request("/api/v1/" + route, text, {"Content-Type": "application/yaml"})


def generated(server: Server) -> Iterator[Request]:
    dice = random.Random(1)
    told = situations(server)
    sets = told + list(pairwise(server.questions()))
    yield from map(Request, ["/", "/rules", "/evidence", "/advisor", "/advice"])
    yield from claims()
    yield from with_hosts(told)
    yield from changes(told, server.questions())
    yield from generated_files(server, told)
    for before, answers in zip(sets[-1:] + sets, sets, strict=False):
        language = {"Accept-Language": dice.choice(["en", "de"])}
        yield Request.api("advice", answers)
        yield Request.api("bundle.zip", answers)
        yield Request.page("/advice", answers, language)
        yield Request.update(before, answers)
    for number in range(1500):
        answers = dict(dice.choice(told))
        answers.update(dice.sample(sorted(dice.choice(sets).items()), 1))
        yield Request.api("advice" if number % 25 else "bundle.zip", answers, inventory(dice))


def recorded(file: Path) -> Iterator[Request]:
    """Reads a JSON list of requests. Each has a `path`, and can have `headers` and `json`, `text`, `form` or `file`."""
    for one in json.loads(file.read_text()):
        body, kind = one.get("text"), None
        if "json" in one:
            body, kind = json.dumps(one["json"]), "application/json"
        elif "form" in one:
            body = urllib.parse.urlencode([tuple(pair) for pair in one["form"]])
            kind = "application/x-www-form-urlencoded"
        elif "file" in one:
            part = 'Content-Disposition: form-data; name="file"; filename="answers.yaml"'
            body, kind = f"--edge\r\n{part}\r\n\r\n{one['file']}\r\n--edge--\r\n", "multipart/form-data; boundary=edge"
        elif body is None and one.get("method", "GET") != "GET":
            continue
        yield Request(one["path"], body, {**one.get("headers", {}), **({"Content-Type": kind} if kind else {})})
