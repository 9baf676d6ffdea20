"""Regenerates postgresql-settings.tsv from one running server of each supported major version."""

import argparse
import subprocess
from pathlib import Path

TABLE = Path(__file__).resolve().parents[1] / "src/main/resources/postgresql-settings.tsv"
# Names with a dot belong to extensions, and only Debian's builds have extension_destdir.
QUERY = r"""
SELECT concat_ws(E'\t', lower(name), CASE context WHEN 'postmaster' THEN 'restart' ELSE 'reload' END, vartype,
    CASE WHEN min_val IS NOT NULL THEN coalesce(unit, '') END, min_val, max_val, array_to_string(enumvals, ','))
FROM pg_settings WHERE context <> 'internal' AND name NOT LIKE '%.%' AND name <> 'extension_destdir'
"""


def ask(server: str, query: str) -> str:
    result = subprocess.run(["psql", "-XAt", "-d", server, "-c", query], stdout=subprocess.PIPE, text=True)
    if result.returncode:
        raise SystemExit(result.returncode)
    return result.stdout.strip()


def rows(settings: dict[int, set[str]]) -> list[str]:
    """Consecutive versions share a row if they define a setting alike."""
    found = []
    for first, lines in settings.items():
        for line in lines - settings.get(first - 1, set()):
            last = first
            while line in settings.get(last + 1, set()):
                last += 1
            found.append(line.replace("\t", f"\t{first}\t{last}\t", 1))
    return sorted(found)


def fill_gaps(settings: dict[int, set[str]]) -> None:
    """A version without a server keeps its rows. It gains the settings that were added to both its neighbours."""
    table = [line.split("\t", 3) for line in TABLE.read_text().splitlines() if not line.startswith("#")]
    for version in set(range(min(settings), max(settings))) - settings.keys():
        kept = {name: f"{name}\t{rest}" for name, first, last, rest in table if int(first) <= version <= int(last)}
        shared = settings.get(version - 1, set()) & settings.get(version + 1, set())
        settings[version] = {*kept.values(), *(line for line in shared if line.split("\t")[0] not in kept)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("servers", nargs="+", metavar="CONNINFO", help="such as 'port=5433 user=postgres'")
    settings = {}
    for server in parser.parse_args().servers:
        if ask(server, "SHOW is_superuser") != "on":
            parser.error("Connect as a superuser, because pg_settings hides some rows from other roles.")
        settings[int(ask(server, "SHOW server_version_num")) // 10000] = set(ask(server, QUERY).splitlines())
    fill_gaps(settings)
    header = [line for line in TABLE.read_text().splitlines() if line.startswith("#")]
    TABLE.write_text("\n".join(header + rows(settings)) + "\n")


if __name__ == "__main__":
    main()
