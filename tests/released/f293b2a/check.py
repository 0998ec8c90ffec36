#!/usr/bin/env python3
"""Does a later version open, whole, what users stored with f293b2a (schema version 6, migration 20261226032547_Baseline)?

    check.py --program PATH [--only NAME] [--exact]
    check.py --program PATH --prove

The steps, the format and the rules of comparison are those of 71344ee's check.py, for the directories beside this file. Then come the
checks of EF Core's own tables (--only migrations). --prove tests the check itself: it takes each new member out of the stored documents
in turn, and passes where the answers then differ.
"""

import argparse
import contextlib
import http.client
import io
import pathlib
import sqlite3
import subprocess
import sys

sys.dont_write_bytecode = True
import earlier

previous = earlier.load("check", "3f39038")
old, copy_of, change = previous.old, previous.copy_of, previous.change
NAMES = ("new-members", "killed-members", "adopted")
BASELINE = "20261226032547_Baseline"
MEMBERS = [
    ("namespaces", "NodePoolConfiguration"),
    ("nodes", "HiddenMeta"),
    ("nodes", "Resources"),
    ("nodes", "Reserved"),
    ("nodes", "NodeResources.SentCpu"),
    ("allocs", "PreemptedByAllocation"),
    ("allocs", "PreemptedAllocations"),
    ("allocs", "TaskStates.t.Events"),
]


def migrations(program, checks):
    """docs/back-up-data.md: a later version's database is refused and stays as it is; a server that was killed in a migration continues."""

    def note(what, fault):
        checks.note(what, "" if any(right.search(f"{what}: {fault}") for right in old.CORRECTED) else fault)

    with copy_of("new-members") as data:
        change(data, "INSERT INTO __EFMigrationsHistory VALUES ('99990101000000_Later', '99.0.0')")
        before = (data / "nomadnodes.db").read_bytes()
        try:
            ended = subprocess.run(
                [program, "--Data:Directory", data, "--Http:Port", "0"],
                capture_output=True,
                text=True,
                timeout=old.PATIENCE,
                cwd=data.parent,
                check=False,
            )
            note(
                "migrations: an unknown one: is refused",
                ""
                if ended.returncode == 1 and "nomadnodes.db" in ended.stderr and "   at " not in ended.stderr
                else f"exit code {ended.returncode}: {ended.stderr[:300]}",
            )
        except subprocess.TimeoutExpired:
            note("migrations: an unknown one", "the server starts")
        note(
            "migrations: an unknown one: stays as it is", "" if (data / "nomadnodes.db").read_bytes() == before else "the file has changed"
        )
    with copy_of("adopted") as data:
        # What a kill inside the baseline leaves: EF Core's lock is taken, and its history is empty.
        change(data, "DELETE FROM __EFMigrationsHistory")
        change(data, "INSERT INTO __EFMigrationsLock VALUES (1, '2026-12-26 19:00:00+00:00')")
        recorded = old.read("adopted")
        server = old.Server(program, old.arguments(recorded["Arguments"], data), data.parent)
        try:
            checks.compare(
                "migrations: killed in the baseline: GET /_emulator/state?secrets=true", recorded["Answers"][0]["Body"], server.state()
            )
        finally:
            server.stop()
        # f293b2a reads these rows to refuse what a later version wrote.
        applied = [name for (name,) in change(data, "SELECT MigrationId FROM __EFMigrationsHistory")]
        note("migrations: the baseline keeps its name", "" if BASELINE in applied else str(applied))
        version = int(change(data, "SELECT Value FROM meta WHERE Key = 'schema_version'")[0][0])
        note(
            "migrations: a further one raises meta.schema_version",
            "" if version >= 6 + (len(applied) > 1) else f"{version} after {applied}",
        )


def prove(program, checks):
    recorded = old.read("new-members")
    for table, member in MEMBERS:
        with copy_of("new-members") as data:
            change(data, f"UPDATE {table} SET Document = CAST(json_remove(CAST(Document AS TEXT), '$.{member}') AS BLOB)")
            inner, said = old.Checks(False), io.StringIO()
            server = old.Server(program, old.arguments(recorded["Arguments"], data), data.parent)
            try:
                with contextlib.redirect_stdout(said):
                    inner.compare("state", recorded["Answers"][0]["Body"], server.state())
            finally:
                server.stop()
            print(f"{table} {member}: " + " ".join(said.getvalue().removeprefix("FAILED").split())[:140], flush=True)
            checks.note(f"{table} without {member}", "" if inner.failed else "is not noticed")


def main():
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("--program", required=True, help="the server's executable")
    options.add_argument("--only", choices=(*NAMES, "migrations"))
    options.add_argument("--exact", action="store_true", help="refuse members that are new, too")
    options.add_argument("--prove", action="store_true", help="take out each new member, and expect a difference")
    chosen = options.parse_args()
    program, checks = str(pathlib.Path(chosen.program).resolve()), old.Checks(chosen.exact)
    if chosen.prove:
        prove(program, checks)
    else:
        for name in [chosen.only] if chosen.only else (*NAMES, "migrations"):
            try:
                migrations(program, checks) if name == "migrations" else old.check(name, program, checks)
            except (RuntimeError, OSError, LookupError, sqlite3.Error, http.client.HTTPException) as error:
                checks.note(name, repr(error))
    print(f"{checks.passed} passed, {checks.failed} failed")
    return 1 if checks.failed or not checks.passed else 0


if __name__ == "__main__":
    sys.exit(main())
