"""Keeps each extension together with the library that its databases use. Run as root.

pg-ha-extensions check            queries every database, and fails if this host lacks a library that one of them uses
pg-ha-extensions packages         lists the installed extension packages as NAME=VERSION
pg-ha-extensions outdated         lists the extension packages that have a newer version
pg-ha-extensions protect NAME...  stops the next update of these packages from removing any library
pg-ha-extensions release          ends that protection. The old libraries stay
pg-ha-extensions update           on the leader: updates the packages' extensions in every database
pg-ha-extensions describe         prints the packages and libraries that a new host needs
pg-ha-extensions match            on a new host: reads that text, installs the packages and lists missing libraries
pg-ha-extensions pack NAME...     prints these libraries
pg-ha-extensions unpack           on a new host: reads and installs those libraries
"""

import base64
import json
import os
import re
import sys
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from pg_ha import config
from pg_ha.system import Failure, become_postgres, dispatch, leads, run, sql, sync

# A database with a connection limit of -2 is left over from an interrupted DROP DATABASE.
DATABASES = "SELECT jsonb_agg(datname ORDER BY datname) FROM pg_database WHERE datallowconn AND datconnlimit <> -2"
EXTENSIONS = """
SELECT coalesce(jsonb_agg(found ORDER BY found.name), '[]') FROM (
  SELECT extname AS name, extversion AS version, default_version AS available, ARRAY(
    SELECT DISTINCT probin FROM pg_depend JOIN pg_proc ON classid = 'pg_proc'::regclass AND objid = pg_proc.oid
    WHERE refclassid = 'pg_extension'::regclass AND refobjid = pg_extension.oid AND deptype = 'e' AND probin <> ''
  ) AS libraries
  FROM pg_extension LEFT JOIN pg_available_extensions ON name = extname
) AS found
"""
ADVICE = (
    "To give every host a locale or a package, set locale or extensionPackages in answers.yaml. "
    "If a library is missing, see 'Extensions' in UPGRADE.md."
)
DIVERTED = ".pg-ha-kept"


@dataclass(frozen=True)
class Extension:
    name: str
    version: str
    # The version in this host's control file, or None if there is no such file.
    available: str | None
    libraries: list[str]


def library_dir() -> Path:
    return config.section("postgresql").path("bin_dir").parent / "lib"


def major() -> str:
    return library_dir().parent.name


def control_dir() -> Path:
    return Path(f"/usr/share/postgresql/{major()}/extension")


def connection(database: str) -> tuple[str, str]:
    """Returns psql's options. A database's owner mustn't be able to redirect the superuser's queries."""
    name = re.sub(r"(['\\])", r"\\\1", database)
    limits = "-c search_path=pg_catalog -c lock_timeout=30s"
    return "-d", f"dbname='{name}' connect_timeout=10 options='{limits}'"


def databases() -> list[str]:
    return [str(name) for name in json.loads(sql(DATABASES, *connection("postgres")))]


def extensions(answer: str) -> list[Extension]:
    return [Extension(**found) for found in json.loads(answer.splitlines()[-1])]


def exists(library: str) -> bool:
    """Looks for a library as PostgreSQL does with the default dynamic_library_path."""
    path = library_dir() / library.removeprefix("$libdir/")
    return path.is_file() or path.with_name(path.name + ".so").is_file()


def problems(database: str) -> Iterator[str]:
    try:
        found = extensions(sql(EXTENSIONS, *connection(database)))
    except Failure as problem:
        yield f"A query in the database {database} failed: {' '.join(str(problem).split())}."
        return
    for extension in found:
        missing = [library for library in extension.libraries if not exists(library)]
        if missing or extension.available is None:
            yield (
                f"The database {database} uses {extension.name} {extension.version}, "
                f"but this host lacks {', '.join(missing) or 'its package'}."
            )


def check() -> None:
    become_postgres()
    found = [problem for database in databases() for problem in problems(database)]
    if found:
        raise Failure("\n".join([*found, ADVICE]))


def installed() -> dict[str, str]:
    """Returns the version of each package that adds files to PostgreSQL but isn't built together with it."""
    owners = {
        name
        for line in run("dpkg-query", "-S", library_dir(), control_dir()).splitlines()
        for name in line.rpartition(": ")[0].split(", ")
    }
    rows = run("dpkg-query", "-W", "-f", "${Package} ${Version} ${source:Package}\n", *sorted(owners)).splitlines()
    return {name: version for name, version, source in map(str.split, rows) if source != f"postgresql-{major()}"}


def files(*packages: str) -> set[Path]:
    listed = run("dpkg-query", "-L", *packages).splitlines() if packages else []
    return {Path(line) for line in listed if line.startswith("/")}


def packages() -> None:
    for name, version in sorted(installed().items()):
        print(f"{name}={version}")


def outdated() -> None:
    for name, version in sorted(installed().items()):
        candidate = re.search(r"Candidate: (\S+)", run("apt-cache", "policy", name))
        if candidate and candidate[1] not in (version, "(none)"):
            print(name)


def vanishing(present: set[Path], listing: str) -> list[Path]:
    """Returns the libraries that aren't in the new packages. The listing is the output of dpkg-deb --contents."""
    coming = {Path(path) for path in re.findall(r" \.(/\S+)", listing)}
    return sorted(path for path in present - coming if path.parent == library_dir() and path.suffix == ".so")


def protect(*names: str) -> None:
    """TimescaleDB has one library per version, and Debian's package only contains the latest one.

    With a diversion, dpkg removes the file under another name, so the library isn't missing even for a moment.
    """
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        run("apt-get", "-qq", "download", *names)
        listing = "\n".join(run("dpkg-deb", "--contents", package) for package in Path(folder).glob("*.deb"))
        os.chdir("/")
    for path in vanishing(files(*names), listing):
        run("dpkg-divert", "--local", "--no-rename", "--divert", f"{path}{DIVERTED}", "--add", path)
        print(f"keeping {path}")


def release() -> None:
    for path in re.findall(rf"(?m) to (\S+){re.escape(DIVERTED)}$", run("dpkg-divert", "--list")):
        run("dpkg-divert", "--local", "--no-rename", "--remove", path)


def update() -> None:
    ours = {path.stem for path in files(*installed()) if path.suffix == ".control"}
    become_postgres()
    if not leads():
        return
    for database in databases():
        # If TimescaleDB's library is missing, only a session's first statement fails.
        listed = sql("SELECT 1;" + EXTENSIONS, "-v", "ON_ERROR_STOP=0", *connection(database))
        for extension in extensions(listed):
            if extension.name in ours and extension.available not in (None, extension.version):
                # TimescaleDB requires this to be a session's first statement.
                sql('ALTER EXTENSION :"name" UPDATE', "-v", f"name={extension.name}", *connection(database))
                print(f"{database}: updated {extension.name} from {extension.version} to {extension.available}")


def describe() -> None:
    """Includes libraries that earlier updates have kept, because a restored database might use them."""
    versions = installed()
    server = set(re.findall(r"(?m)^(\S+): (/.*)$", run("dpkg-query", "-S", library_dir() / "*.so")))
    built_in = {Path(path) for package, path in server if package not in versions}
    libraries = sorted(path.name for path in library_dir().glob("*.so") if path not in built_in)
    print(json.dumps({"packages": versions, "libraries": libraries}))


def requests(wanted: dict[str, str], present: dict[str, str]) -> Iterator[str]:
    """Yields apt's arguments for the cluster's versions, or for the latest version if apt no longer has those."""
    for name, version in wanted.items():
        if present.get(name) == version:
            continue
        offered = re.findall(r"(?m)^ *\S+ \| +(\S+) \|", run("apt-cache", "madison", name))
        if version in offered:
            yield f"{name}={version}"
        elif name not in present:
            if not offered:
                raise Failure(f"The other members have the package {name}, but apt can't find it. Install it here.")
            yield name


def match() -> None:
    wanted = json.loads(sys.stdin.readline())
    names = list(requests(wanted["packages"], installed()))
    if names:
        os.environ["DEBIAN_FRONTEND"] = "noninteractive"
        options = ("-qy", "--no-install-recommends", "--allow-downgrades", "-o", "DPkg::Lock::Timeout=600")
        run("apt-get", "install", "--allow-change-held-packages", *options, *names)
    for name in wanted["libraries"]:
        if not exists(name):
            print(name)


def pack(*names: str) -> None:
    print(json.dumps({name: base64.b64encode((library_dir() / name).read_bytes()).decode() for name in names}))


def unpack() -> None:
    for name, content in json.loads(sys.stdin.readline()).items():
        path = library_dir() / Path(name).name
        new = path.with_suffix(".new")
        new.write_bytes(base64.b64decode(content))
        new.chmod(0o644)
        sync(new)
        new.rename(path)


def main(words: Sequence[str]) -> None:
    verbs = (check, packages, outdated, protect, release, update, describe, match, pack, unpack)
    dispatch(__doc__, {verb.__name__: verb for verb in verbs}, words)
