"""Measures the speed of jars, and prints a Markdown table. The jars take turns, so that a busy machine slows all."""

import argparse
import contextlib
import random
import re
import resource
import statistics
import subprocess
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

from server import Answers, Request, Server, serving

# Every release can read this file.
ANSWERS_FILE = Path(__file__).parents[2] / "src/test/resources/stored/answers-first-release.yaml"
MEMORY = ["-XX:MaxRAM=512m"]
UNMET = {"rto": "30s", "availability": "99.999", "rpo": "zero"}
KINDS: Mapping[str, Callable[[Answers, Answers], Request]] = {
    "wizard update": Request.update,
    "advice page": lambda _, answers: Request.page("/advice", answers),
    "advice API": lambda _, answers: Request.api("advice", answers),
    "zip": lambda _, answers: Request.api("bundle.zip", answers),
}
# The rows that --publish keeps.
HEADLINE = re.compile(r"\|( \||---| first page| `bundle` on| peak|.*ordinary, median)")
# The samples of each row, for each jar.
Samples = dict[str, dict[Path, list[float]]]


def changes(server: Server, count: int) -> Iterator[tuple[str, Answers, Answers]]:
    """Seeded answers, before and after the last click. Hard ones have unmet requirements, and half have two sites."""
    dice = random.Random(1)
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


def starts(jars: list[Path], rounds: int, port: int, samples: Samples) -> None:
    for jar in jars * rounds:
        began = time.perf_counter()
        with processor_time(samples["start and stop, processor time (s)"][jar]), serving(jar, port, MEMORY):
            samples["first page after `java -jar` (s)"][jar].append(time.perf_counter() - began)
    for jar in jars * rounds:
        with tempfile.TemporaryDirectory() as work, processor_time(samples["`bundle`, processor time (s)"][jar]):
            began = time.perf_counter()
            command = ["java", "-jar", str(jar), "bundle", str(ANSWERS_FILE), "--output", f"{work}/bundle.zip"]
            subprocess.run(command, check=True, capture_output=True)
            samples["`bundle` on the command line (s)"][jar].append(time.perf_counter() - began)


def requests(jars: list[Path], count: int, warm_up: int, port: int, samples: Samples) -> None:
    with contextlib.ExitStack() as stack:
        servers = [(jar, stack.enter_context(serving(jar, port + at, MEMORY))) for at, jar in enumerate(jars)]
        times: Samples = defaultdict(lambda: defaultdict(list))
        for group, before, after in changes(servers[0][1], warm_up + count):
            if group == "ordinary":
                servers.reverse()
            for kind, request in KINDS.items():
                for jar, server in servers:
                    began = time.perf_counter()
                    status = server.send(request(before, after)).status
                    times[f"{kind}, {group}"][jar].append(1000 * (time.perf_counter() - began))
                    # Answers that no design fits get no zip.
                    if status not in (200, 422):
                        raise SystemExit(f"{jar}: status {status} for {request(before, after)}")
        for kind in sorted(times):
            for jar in jars:
                percentiles = statistics.quantiles(times[kind][jar][warm_up:], n=100, method="inclusive")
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
    parser.add_argument("--port", type=int, default=18098, help="the first of one port for each jar")
    parser.add_argument("--publish", type=Path, help="a Markdown page whose table gets the last jar's results")
    options = parser.parse_args()
    samples: Samples = defaultdict(lambda: defaultdict(list))
    starts(options.jars, options.starts, options.port, samples)
    if options.requests:
        requests(options.jars, options.requests, options.warm_up, options.port, samples)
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
