"""Measures the speed of jars, and prints a Markdown table. The jars take turns, so that a busy machine slows all."""

import argparse
import contextlib
import html
import itertools
import random
import re
import resource
import statistics
import subprocess
import tempfile
import time
import urllib.parse
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

from server import Answers, Request, Server, serving

# Every release can read this file.
ANSWERS_FILE = Path(__file__).parents[2] / "src/test/resources/stored/answers-first-release.yaml"
MEMORY = ["-XX:MaxRAM=512m"]
UNMET = {"rto": "30s", "availability": "99.999", "rpo": "zero"}
# Each kind prepares its request outside the measured time, and gives none if these answers have no such page.
KINDS: Mapping[str, Callable[[Server, Answers, Answers], Request | None]] = {
    "wizard update": lambda _, before, answers: Request.update(before, answers),
    "advice page": lambda _, __, answers: Request.page("/advice", answers),
    "German advice page": lambda _, __, answers: Request.page("/advice", answers, {"Accept-Language": "de"}),
    "step three": lambda _, __, answers: Request.page("/advice/hosts", answers),
    "first preview": lambda server, _, answers: preview(server, answers),
    "later preview": lambda server, _, answers: later_preview(server, answers),
    "shared report": lambda server, _, answers: shared_report(server, answers),
    "shared report again": lambda server, _, answers: visited(server, shared_report(server, answers)),
    "review": lambda *_: Request("/review/example"),
    "advice API": lambda _, __, answers: Request.api("advice", answers),
    "zip": lambda _, __, answers: Request.api("bundle.zip", answers),
}
# A newcomer's way from the start page to a zip.
FIRST_CLICKS: Mapping[str, Callable[[Answers], Request]] = {
    "questions": lambda _: Request("/advisor"),
    "recommendation": lambda answers: Request.page("/advice", answers),
    "step three": lambda answers: Request.page("/advice/hosts", answers),
    "zip": lambda answers: Request.page("/advice/bundle.zip", answers),
}
# The seconds in which they read the start page.
READING = 5
# The inputs that a browser submits.
INPUT = re.compile(r'<input type="(?:hidden|text|checkbox(?=[^>]*checked))"[^>]*? name="([^"]+)" value="([^"]*)"')
# The rows that --publish keeps.
HEADLINE = re.compile(r"\|( \||---| first page| first clicks| `bundle` on| peak|.*ordinary, median)")
# The samples of each row, for each jar.
Samples = dict[str, dict[Path, list[float]]]


def preview(server: Server, answers: Answers) -> Request | None:
    """The update after the user has typed the first site's addresses, while other fields are still empty."""
    page = server.send(Request.page("/advice/hosts", answers)).body.decode()
    if 'id="file-preview"' not in page:
        return None
    form = page[page.index('<form class="inventory"') : page.index("</main>")]
    fields = {name: html.unescape(value) for name, value in INPUT.findall(form) if not name.endswith(".roles")}
    fields |= answers
    rows = [name for name in fields if re.fullmatch(r"hosts\[\d+]\.address", name)]
    fields |= {name: f"10.20.0.{11 + row}" for row, name in enumerate(rows)}
    roles = [(name, value) for name, value in INPUT.findall(form) if name.endswith(".roles")]
    body = urllib.parse.urlencode([one for one in [*fields.items(), *roles] if one[0] != "_csrf"])
    return Request("/hosts/drawing", body, {"Content-Type": "application/x-www-form-urlencoded"})


def later_preview(server: Server, answers: Answers) -> Request | None:
    """Most updates follow another one, with the same answers and a changed field."""
    first = preview(server, answers)
    if not first or not first.body:
        return None
    server.send(first)
    return Request(first.path, first.body.replace("10.20.0.11", "10.20.0.10"), first.headers)


def shared_report(server: Server, answers: Answers) -> Request:
    created = server.send(Request.api("reports", answers))
    return Request("/r/" + created.headers["Location"].rsplit("/", 1)[1])


def visited(server: Server, request: Request) -> Request:
    server.send(request)
    return request


def changes(server: Server, count: int, seed: int) -> Iterator[tuple[str, Answers, Answers]]:
    """Seeded answers, before and after the last click. Hard ones have unmet requirements, and half have two sites."""
    dice = random.Random(seed)
    questions = server.questions()
    for number in range(2 * count):
        group = "hard" if number % 2 else "ordinary"
        asked = dice.sample(list(questions), 6 if group == "hard" else 3)
        answers = {one: dice.choice(questions[one]) for one in asked}
        answers |= UNMET if group == "hard" else {}
        answers |= {"sites": "two"} if number % 4 == 1 else {}
        last = dice.choice(list(answers))
        yield group, {**answers, last: dice.choice([one for one in questions[last] if one != answers[last]])}, answers


@contextlib.contextmanager
def processor_time(samples: list[float]) -> Iterator[None]:
    """Counts the processes that end inside the block. Other work on the machine affects this less than wall time."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    yield
    samples.append(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)


def milliseconds(server: Server, request: Request) -> float:
    began = time.perf_counter()
    status = server.send(request).status
    # Answers that no design fits get no zip.
    if status not in (200, 422):
        raise SystemExit(f"Status {status} on port {server.port} for {request}")
    return 1000 * (time.perf_counter() - began)


def starts(jars: list[Path], options: argparse.Namespace, samples: Samples) -> None:
    with serving(jars[0], options.port) as server:
        seeded = (answers for group, _, answers in changes(server, 100, options.seed) if group == "ordinary")
        with_zip = (answers for answers in seeded if server.send(Request.api("bundle.zip", answers)).status == 200)
        newcomers = list(itertools.islice(with_zip, options.starts))
    for answers, jar in itertools.product(newcomers, jars):
        began = time.perf_counter()
        with serving(jar, options.port, MEMORY) as server:
            samples["first page after `java -jar` (s)"][jar].append(time.perf_counter() - began)
            time.sleep(READING)
            clicks = {name: milliseconds(server, request(answers)) for name, request in FIRST_CLICKS.items()}
        for name, took in clicks.items():
            samples[f"first click, {name} (ms)"][jar].append(took)
        samples["first clicks together (ms)"][jar].append(sum(clicks.values()))


def commands(jars: list[Path], rounds: int, samples: Samples) -> None:
    for jar in jars * rounds:
        with tempfile.TemporaryDirectory() as work, processor_time(samples["`bundle`, processor time (s)"][jar]):
            began = time.perf_counter()
            command = ["java", "-jar", str(jar), "bundle", str(ANSWERS_FILE), "--output", f"{work}/bundle.zip"]
            subprocess.run(command, check=True, capture_output=True)
            samples["`bundle` on the command line (s)"][jar].append(time.perf_counter() - began)


def requests(jars: list[Path], options: argparse.Namespace, samples: Samples) -> None:
    with contextlib.ExitStack() as stack:
        servers = [(jar, stack.enter_context(serving(jar, options.port + at, MEMORY))) for at, jar in enumerate(jars)]
        times: Samples = defaultdict(lambda: defaultdict(list))
        for group, before, after in changes(servers[0][1], options.warm_up + options.requests, options.seed):
            if group == "ordinary":
                servers.reverse()
            for kind, (jar, server) in itertools.product(options.kinds, servers):
                request = KINDS[kind](server, before, after)
                if request:
                    times[f"{kind}, {group}"][jar].append(milliseconds(server, request))
        for kind in sorted(times):
            for jar in jars:
                percentiles = statistics.quantiles(times[kind][jar][options.warm_up :], n=100, method="inclusive")
                samples[f"{kind}, median (ms)"][jar].append(percentiles[49])
                samples[f"{kind}, p95 (ms)"][jar].append(percentiles[94])
        for jar, server in servers:
            samples["default advice page (KB)"][jar].append(len(server.send(Request.page("/advice", {})).body) / 1000)
            samples["peak resident memory (MiB)"][jar].append(server.peak_memory())


def table(jars: list[Path], samples: Samples) -> Iterator[str]:
    columns = [jar.stem for jar in jars] + (["ratio"] if len(jars) == 2 else [])
    yield "| | " + " | ".join(columns) + " |"
    yield "|---|" + "---:|" * len(columns)
    for row, by_jar in samples.items():
        values = [statistics.median(by_jar[jar]) for jar in jars]
        cells = [f"{value:.1f}" if row.endswith("(s)") else f"{value:.0f}" for value in values]
        yield f"| {row} | " + " | ".join(cells + ([f"{values[1] / values[0]:.2f}"] if len(jars) == 2 else [])) + " |"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("jars", type=Path, nargs="+")
    parser.add_argument("--starts", type=int, default=2, help="starts and commands for each jar")
    parser.add_argument("--requests", type=int, default=50, help="ordinary and hard requests of each kind")
    parser.add_argument("--warm-up", type=int, default=20, help="requests of each kind before those")
    parser.add_argument("--kinds", nargs="+", choices=KINDS, default=list(KINDS), help="the requests to measure")
    parser.add_argument("--seed", type=int, default=1, help="chooses the answers")
    parser.add_argument("--port", type=int, default=18098, help="the first of one port for each jar")
    parser.add_argument("--publish", type=Path, help="a Markdown page whose table gets the last jar's results")
    options = parser.parse_args()
    samples: Samples = defaultdict(lambda: defaultdict(list))
    if options.starts:
        starts(options.jars, options, samples)
        commands(options.jars, options.starts, samples)
    if options.requests:
        requests(options.jars, options, samples)
    results = "".join(f"{row}\n" for row in table(options.jars, samples))
    print(results, end="")
    if options.publish:
        headline = "".join(f"{row}\n" for row in table(options.jars[-1:], samples) if HEADLINE.match(row))
        page, found = re.subn(r"(?m)^\| \| .*\n(\|.*\n)+", headline, options.publish.read_text(encoding="utf-8"))
        if found != 1:
            raise SystemExit(f"{options.publish} must have one table whose first cell is empty")
        options.publish.write_text(page, encoding="utf-8")


if __name__ == "__main__":
    main()
