#!/usr/bin/env python3
"""Does a later version open, whole, what users stored with f293b2a (schema version 6, migration 20261226032547_Baseline)?

    check.py --program PATH [--only NAME] [--exact]
    check.py --program PATH --prove

After the directories beside this file come the checks of EF Core's own tables (--only migrations). --prove tests the check itself: it
takes each new member out of the stored documents in turn, and passes where the answers then differ.
"""

import contextlib
import io
import subprocess
import sys

from common.server import PATIENCE, Server
from common.stored import Checks, arguments, change, copy_of, main, read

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
    with copy_of("new-members") as data:
        change(data, "INSERT INTO __EFMigrationsHistory VALUES ('99990101000000_Later', '99.0.0')")
        before = (data / "nomadnodes.db").read_bytes()
        try:
            ended = subprocess.run(
                [program, "--Data:Directory", data, "--Http:Port", "0"],
                capture_output=True,
                text=True,
                timeout=PATIENCE,
                cwd=data.parent,
                check=False,
            )
            checks.note(
                "migrations: an unknown one: is refused",
                ""
                if ended.returncode == 1 and "nomadnodes.db" in ended.stderr and "   at " not in ended.stderr
                else f"exit code {ended.returncode}: {ended.stderr[:300]}",
            )
        except subprocess.TimeoutExpired:
            checks.note("migrations: an unknown one", "the server starts")
        checks.note(
            "migrations: an unknown one: stays as it is", "" if (data / "nomadnodes.db").read_bytes() == before else "the file has changed"
        )
    with copy_of("adopted") as data:
        # What a kill inside the baseline leaves: EF Core's lock is taken, and its history is empty.
        change(data, "DELETE FROM __EFMigrationsHistory")
        change(data, "INSERT INTO __EFMigrationsLock VALUES (1, '2026-12-26 19:00:00+00:00')")
        recorded = read("adopted")
        server = Server(program, arguments(recorded["Arguments"], data), data.parent)
        try:
            checks.compare(
                "migrations: killed in the baseline: GET /_emulator/state?secrets=true", recorded["Answers"][0]["Body"], server.state()
            )
        finally:
            server.stop()
        # f293b2a reads these rows to refuse what a later version wrote.
        applied = [name for (name,) in change(data, "SELECT MigrationId FROM __EFMigrationsHistory")]
        checks.note("migrations: the baseline keeps its name", "" if BASELINE in applied else str(applied))
        version = int(change(data, "SELECT Value FROM meta WHERE Key = 'schema_version'")[0][0])
        checks.note(
            "migrations: a further one raises meta.schema_version",
            "" if version >= 6 + (len(applied) > 1) else f"{version} after {applied}",
        )


def prove(program, checks):
    recorded = read("new-members")
    for table, member in MEMBERS:
        with copy_of("new-members") as data:
            change(data, f"UPDATE {table} SET Document = CAST(json_remove(CAST(Document AS TEXT), '$.{member}') AS BLOB)")
            inner, said = Checks(False), io.StringIO()
            server = Server(program, arguments(recorded["Arguments"], data), data.parent)
            try:
                with contextlib.redirect_stdout(said):
                    inner.compare("state", recorded["Answers"][0]["Body"], server.state())
            finally:
                server.stop()
            print(f"{table} {member}: " + " ".join(said.getvalue().removeprefix("FAILED").split())[:140], flush=True)
            checks.note(f"{table} without {member}", "" if inner.failed else "is not noticed")


if __name__ == "__main__":
    sys.exit(main(["new-members", "killed-members", "adopted"], {"migrations": migrations}, prove))
