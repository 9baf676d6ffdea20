"""Checks that two jars give the same advice, pages and files. Prints the differences, and exits with 1 if any exist."""

import argparse
import difflib
import gzip
import hashlib
import io
import json
import random
import re
import sys
import zipfile
from pathlib import Path

import cases
from server import Request, Response, Server, serving

OUTPUT = Path(__file__).parents[2] / "target" / "compare"
# Version stamps, times, tokens, request ids, and the checksums that depend on them.
STAMPS = re.compile(
    r"\b[0-9a-f]{16}\b|\b\d+(?:\.\d+)+-[0-9a-f]{10}\b|^[0-9a-f]{64}(?=  )|\d{4}-\d\d-\d\dT[\d:.]+Z"
    r'|(?<=/r/)[\w-]{22}|(?<=[Tt]oken": ")[\w-]{22}|(?<=[">])[\w-]{22}(?=["<])|\b[0-9a-f]{8}-[0-9a-f-]{27}\b'
    r'|(?<=name="_csrf" value=")[^"]+|(?<=%2Fr%2F)[\w-]{22}|\d{4}-\d\d-\d\d \d\d:\d\d UTC',
    re.MULTILINE,
)


def readable(response: Response) -> str:
    kind = response.headers.get("Content-Type", "")
    if "zip" in kind:
        with zipfile.ZipFile(io.BytesIO(response.body)) as bundle:
            text = "".join(
                f"==> {file.filename} {file.external_attr >> 16:o}\n{bundle.read(file).decode()}\n"
                for file in bundle.infolist()
            )
    elif "json" in kind:
        text = json.dumps(json.loads(response.body), indent=1, sort_keys=True, ensure_ascii=False)
    else:
        text = response.body.decode()
    return f"{response.status} {response.headers.get_all('Advisor-Notice', [])}\n{text}"


def unstamped(text: str) -> list[str]:
    lines = [STAMPS.sub("*", line) for line in text.splitlines() if line.strip()]
    # The order of hidden fields differs between two starts of the same jar.
    return ["".join(sorted(re.split("(?=<)", line))) if 'type="hidden"' in line else line for line in lines]


def answer(server: Server, request: Request, folder: Path) -> str:
    """Keeps the answers, so that the next comparison with this jar doesn't wait for it."""
    file = folder / (hashlib.sha256(repr(request).encode()).hexdigest() + ".gz")
    if not file.exists():
        folder.mkdir(parents=True, exist_ok=True)
        file.write_bytes(gzip.compress(readable(server.send(request)).encode(), 1))
    return gzip.decompress(file.read_bytes()).decode()


def differences(old: str, new: str) -> list[str]:
    # Stamps are slow to find, so only look for them in the lines that differ.
    before, after = old.splitlines(), new.splitlines()
    if len(before) == len(after):
        pairs = [pair for pair in zip(before, after, strict=True) if pair[0] != pair[1]]
        old, new = "\n".join(pair[0] for pair in pairs), "\n".join(pair[1] for pair in pairs)
    return list(difflib.unified_diff(unstamped(old), unstamped(new), n=0, lineterm=""))[2:]


def check_stamps(server: Server) -> None:
    """An unmasked version would make every zip differ."""
    bundle = readable(server.send(Request.api("bundle.zip", {})))
    versions = set(re.findall(r"generator (\d[\w.-]*\w)", bundle))
    if not versions or any(STAMPS.sub("", version) for version in versions):
        raise SystemExit(f"STAMPS doesn't match the generator's version in a zip: {sorted(versions)}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", type=Path)
    parser.add_argument("new", type=Path)
    parser.add_argument("recorded", type=Path, nargs="*", help="JSON files with further requests")
    parser.add_argument("--port", type=int, default=18098, help="this port and the next are used")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="send only one request in N")
    options = parser.parse_args()
    folder = OUTPUT / hashlib.sha256(options.old.read_bytes()).hexdigest()[:16]
    # The run is too short for the optimising compiler to pay off.
    java = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
    with serving(options.old, options.port, java) as old, serving(options.new, options.port + 1, java) as new:
        check_stamps(old)
        check_stamps(new)
        requests = [*cases.generated(old), *(one for file in options.recorded for one in cases.recorded(file))]
        requests = list({repr(request): request for request in requests}.values())
        # The kinds of request take turns, so a fixed stride could skip a whole kind.
        requests = random.Random(1).sample(requests, len(requests) // options.every)
        different = 0
        for request in requests:
            if lines := differences(answer(old, request, folder), readable(new.send(request))):
                different += 1
                print(request, *(line[:400] for line in lines[:12]), "", sep="\n", flush=True)
    print(f"{different} of {len(requests)} answers differ.", file=sys.stderr)
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
