"""Checks that the program opens the data directories of a release whole.

For each NAME.tar.xz: unpacks it, starts the program on the copy with a clock that stands still, and compares its responses with those of
the release (NAME.answers.json.xz): the whole state with its secrets, and some thirty responses under /v1, with indexes, IDs and times.
Then it writes something, starts once more on what the program itself has left, puts the state back that the release exported, as users
keep it in files, and starts once as a user would, without further settings.

A member that the recording lacks passes while it says nothing (null, false, 0, or empty): a later version may know more members.
"""

import argparse
import contextlib
import functools
import http.client
import json
import lzma
import pathlib
import re
import sqlite3
import sys
import tarfile
import tempfile

from common.server import RECORDED_VERSION, Server

# The folder of the script that runs.
FOLDER = pathlib.Path(sys.argv[0]).resolve().parent
CORRECTED = [
    re.compile(line) for line in (pathlib.Path(__file__).parents[1] / "corrected.txt").read_text().splitlines() if line and line[0] != "#"
]
SHOWN = 12  # differences of one answer
CLUTTER_RULES = {
    "drained-at-most?count=0": 200,
    "unavailable-at-most?count=0": 200,
    "available-at-least?count=2": 200,
    "available-at-least?count=3": 417,
}


def differences(was, now, exact, place=""):
    """Everything that the program answers otherwise than it was recorded."""
    if isinstance(was, dict) and isinstance(now, dict):
        for name in was:
            if name not in now:
                yield f"{place}/{name}: is gone (was {short(was[name])})"
            else:
                yield from differences(was[name], now[name], exact, f"{place}/{name}")
        for name in now:
            if name not in was and (exact or now[name] not in (None, False, 0, "", [], {})):
                yield f"{place}/{name}: is new: {short(now[name])}"
    elif isinstance(was, list) and isinstance(now, list) and (key := key_of(was, now)):
        there = {one[key]: one for one in now}
        for one in was:
            if one[key] in there:
                yield from differences(one, there[one[key]], exact, f"{place}/{one[key]}")
            else:
                yield f"{place}/{one[key]}: is gone"
        known = {one[key] for one in was}
        yield from (f"{place}/{name}: is new" for name in there if name not in known)
        if [one[key] for one in was if one[key] in there] != [name for name in there if name in known]:
            yield f"{place}: the order is another"
    elif isinstance(was, list) and isinstance(now, list):
        if len(was) != len(now):
            yield f"{place}: had {len(was)} elements, has {len(now)}"
        for at, pair in enumerate(zip(was, now)):
            yield from differences(*pair, exact, f"{place}/{at}")
    elif type(was) is not type(now) or was != now:
        yield f"{place}: was {short(was)}, is {short(now)}"


def key_of(*lists):
    """The member by which the records of the lists can be told apart, so that one that is gone is one difference."""
    for key in ("ID", "AccessorID", "Name"):
        keys = [[one.get(key) if isinstance(one, dict) else None for one in records] for records in lists]
        if all(records and all(isinstance(one, str) and one for one in records) and len(set(records)) == len(records) for records in keys):
            return key
    return None


def short(value):
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) < 120 else text[:117] + "..."


class Checks:
    def __init__(self, exact):
        self.exact, self.passed, self.failed = exact, 0, 0

    def compare(self, what, was, now):
        found = [one for one in differences(was, now, self.exact) if not any(right.search(f"{what}{one}") for right in CORRECTED)]
        self.note(
            what,
            ""
            if not found
            else "".join(f"\n    {one}" for one in found[:SHOWN]) + (f"\n    and {len(found) - SHOWN} more" if len(found) > SHOWN else ""),
        )

    def note(self, what, fault):
        if fault:
            self.failed += 1
            print(f"FAILED {what}: {fault}", flush=True)
        else:
            self.passed += 1


def unpack(name, folder, release=FOLDER):
    with tarfile.open(release / f"{name}.tar.xz") as packed:
        packed.extractall(folder, **({"filter": "data"} if hasattr(tarfile, "data_filter") else {}))
    return folder / name


def read(name, release=FOLDER):
    return json.loads(lzma.decompress((release / f"{name}.answers.json.xz").read_bytes()))


def with_data(wanted, data):
    return [one.replace("{data}", str(data)) for one in wanted]


def arguments(wanted, data):
    """The arguments of a server whose responses are compared with the recorded ones."""
    return with_data(wanted, data) + ([] if "--NomadVersion" in wanted else ["--NomadVersion", RECORDED_VERSION])


def check(name, program, checks):
    recorded = read(name)
    token = recorded["Token"]
    with tempfile.TemporaryDirectory(prefix="released-") as scratch:
        folder = pathlib.Path(scratch)
        data = unpack(name, folder)
        first = Server(program, arguments(recorded["Arguments"], data), folder)
        try:
            for asked in recorded["Answers"]:
                answer = first.ask(asked["Method"], asked["Path"], asked.get("Send"), token)
                checks.compare(f"{name}: {asked['Method']} {asked['Path']}", {key: asked[key] for key in answer}, answer)
            written = first.ask("PUT", "/v1/node/pools", {"Name": "written-later"}, token)
            checks.note(f"{name}: a write", "" if written["Status"] == 200 else str(written))
            left = first.state()
        finally:
            first.stop()
        again = Server(program, arguments(recorded["Arguments"], data), folder)
        try:
            checks.compare(f"{name}: started once more", left, again.state())
            kept = recorded["Answers"][0]["Body"]
            put = again.ask("PUT", "/_emulator/state", kept)
            checks.note(f"{name}: the exported state is taken", "" if put["Status"] == 200 else short(put["Body"]))
            checks.compare(f"{name}: the exported state, put back", kept, again.state())
        finally:
            again.stop()
        usual = Server(program, with_data(recorded["Usual"], data), folder)
        try:
            state = usual.state()
            checks.note(f"{name}: started as usual", missing(recorded, state))
        finally:
            usual.stop()


def missing(recorded, state):
    """What must still be there whatever time has passed: ready nodes, pools, namespaces, policies and roles."""
    was = recorded["Answers"][0]["Body"]
    lost = []
    for table, key, counts in [
        ("Nodes", "ID", lambda one: one["Status"] == "ready"),
        ("NodePools", "Name", None),
        ("Namespaces", "Name", None),
    ]:
        there = {one[key] for one in state[table]}
        lost += [f"{table} {one[key]}" for one in was[table] if (counts is None or counts(one)) and one[key] not in there]
    for table in ("Policies", "Roles"):
        there = {one["Name"] for one in (state.get("ACL") or {}).get(table) or []}
        lost += [f"ACL.{table} {one['Name']}" for one in (was.get("ACL") or {}).get(table) or [] if one["Name"] not in there]
    return ", ".join(lost[:SHOWN])


@contextlib.contextmanager
def copy_of(name):
    with tempfile.TemporaryDirectory(prefix="released-") as scratch:
        yield unpack(name, pathlib.Path(scratch))


def change(data, sql):
    with contextlib.closing(sqlite3.connect(data / "nomadnodes.db")) as database, database:
        return database.execute(sql).fetchall()


def clutter_marks(name, kinds, program, checks):
    """The stored clutter breaks no check, and is not added a second time."""
    with copy_of(name) as data:
        server = Server(program, arguments(read(name)["Arguments"], data), data.parent)
        try:
            for rule, status in CLUTTER_RULES.items():
                checks.compare(f"{name}: {rule}", status, server.ask("GET", f"/_emulator/history/check/{rule}")["Status"])
            added = server.ask("PUT", "/_emulator/clutter", {"Pool": "default", "Kinds": kinds})["Body"]
            checks.compare(f"{name}: the kinds that it has", sorted(kinds), sorted(added.get("Skipped", [])))
        finally:
            server.stop()


def main(names, further=None, prove=None):
    """Checks the data directories with these names.

    further has more parts by their names. prove tests the checks themselves. Each is a function of the program and the Checks.
    """
    parts = {**{name: functools.partial(check, name) for name in names}, **(further or {})}
    options = argparse.ArgumentParser(description=sys.modules["__main__"].__doc__.splitlines()[0])
    options.add_argument("--program", required=True, help="the server's executable")
    options.add_argument("--only", choices=parts, help="one part alone")
    options.add_argument("--exact", action="store_true", help="refuse members that are new, too")
    if prove:
        options.add_argument("--prove", action="store_true", help="remove stored data, and expect a difference")
    chosen = options.parse_args()
    if prove and chosen.prove:
        parts = {"prove": prove}
    elif chosen.only:
        parts = {chosen.only: parts[chosen.only]}
    program, checks = str(pathlib.Path(chosen.program).resolve()), Checks(chosen.exact)
    for name, part in parts.items():
        try:
            part(program, checks)
        except (RuntimeError, OSError, LookupError, AttributeError, sqlite3.Error, http.client.HTTPException) as error:
            checks.note(name, repr(error))
    print(f"{checks.passed} passed, {checks.failed} failed")
    return 1 if checks.failed or not checks.passed else 0
