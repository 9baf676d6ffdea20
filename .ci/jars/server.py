"""Starts a jar on loopback and sends requests to it."""

import contextlib
import functools
import http.client
import json
import re
import subprocess
import tempfile
import time
import urllib.parse
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

Answers = Mapping[str, str]


@dataclass(frozen=True)
class Request:
    path: str
    body: str | None = None
    headers: Mapping[str, str] = field(default_factory=dict)

    @staticmethod
    def page(path: str, answers: Answers, headers: Mapping[str, str] | None = None) -> "Request":
        return Request(link(path, answers), None, headers or {})

    @staticmethod
    def api(path: str, answers: Answers, inventory: Mapping[str, object] | None = None) -> "Request":
        # Releases up to 2027.1.4 need the version to give the wizard's cluster.
        return Request.post(path, {"version": 2, "answers": answers, "inventory": inventory or {}})

    @staticmethod
    def post(path: str, body: Mapping[str, object]) -> "Request":
        return Request("/api/v1/" + path, json.dumps(body), {"Content-Type": "application/json"})

    @staticmethod
    def update(before: Answers, after: Answers) -> "Request":
        """The request that the wizard sends when an answer changes."""
        return Request.page("/advisor", after, {"HX-Request": "true", "HX-Current-URL": link("/advisor", before)})


@dataclass(frozen=True)
class Response:
    status: int
    headers: http.client.HTTPMessage
    body: bytes


def link(path: str, answers: Answers) -> str:
    return path + "?" + urllib.parse.urlencode({"version": "2", **answers})


@dataclass(frozen=True)
class Server:
    process: subprocess.Popen[bytes]
    port: int

    def send(self, request: Request) -> Response:
        """Follows redirects, as a browser does."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=600)) as connection:
            body = None if request.body is None else request.body.encode()
            headers = {"User-Agent": "browser", **request.headers}
            if body is not None and not request.path.startswith("/api/"):
                headers |= self._csrf
            connection.request("GET" if body is None else "POST", request.path, body, headers)
            answer = connection.getresponse()
            response = Response(answer.status, answer.headers, answer.read())
        if response.status in (302, 303):
            target = urllib.parse.urlsplit(response.headers["Location"])._replace(scheme="", netloc="", fragment="")
            return self.send(Request(target.geturl(), None, request.headers))
        return response

    @functools.cached_property
    def _csrf(self) -> dict[str, str]:
        page = self.send(Request("/advice"))
        token = re.findall(r'name="_csrf" value="([^"]+)"', page.body.decode())[0]
        return {"Cookie": page.headers["Set-Cookie"].split(";")[0], "X-XSRF-TOKEN": token}

    def questions(self) -> dict[str, list[str]]:
        """The options of each question."""
        sections = json.loads(self.send(Request("/api/v1/questionnaire")).body)["sections"]
        questions = [one for section in sections for one in section["questions"]]
        return {one["id"]: [option["id"] for option in one["options"]] for one in questions}

    def peak_memory(self) -> float:
        """The peak resident memory in MiB."""
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.split("VmHWM:")[1].split()[0]) / 1024


@contextlib.contextmanager
def serving(jar: Path, port: int, java_options: Sequence[str] = ()) -> Iterator[Server]:
    """Yields as soon as the jar has served its start page."""
    with tempfile.TemporaryDirectory() as work, open(f"{work}/log", "wb") as log:
        options = ["--server.address=127.0.0.1", f"--server.port={port}", f"--advisor.data={work}/advisor"]
        options += ["--advisor.limits.enabled=false", "--advisor.public-url=http://localhost"]
        process = subprocess.Popen(["java", *java_options, "-jar", str(jar), *options], stdout=log, stderr=log)
        try:
            server = Server(process, port)
            while not _answers(server):
                if process.poll() is not None:
                    raise SystemExit(f"{jar} didn't start:\n{Path(log.name).read_text()}")
                time.sleep(0.05)
            yield server
        finally:
            process.terminate()
            process.wait()


def _answers(server: Server) -> bool:
    try:
        status = server.send(Request("/")).status
    except ConnectionError:
        return False
    if status != 200:
        raise SystemExit(f"The start page has status {status}.")
    return True
