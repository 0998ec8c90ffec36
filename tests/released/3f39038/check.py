#!/usr/bin/env python3
"""Does a later version open, whole, what users stored with 3f39038 (schema version 6)?

    check.py --program PATH [--only NAME] [--exact]
    check.py --program PATH --prove

After the directories beside this file come four directories that are not whole (--only damaged). --prove tests the check itself: it
deletes one row of each table in turn, and passes where the answers then differ.
"""

import contextlib
import io
import subprocess
import sys

from common.server import Server
from common.stored import Checks, arguments, change, copy_of, main, read


def damaged(program, checks):
    """docs/back-up-data.md: the server does not start, names the file, and changes nothing."""
    for what, name, harm in [
        ("a newer schema", "every-table", lambda data: change(data, "UPDATE meta SET Value = '999' WHERE Key = 'schema_version'")),
        (
            "a database that was cut off",
            "every-table",
            lambda data: (data / "nomadnodes.db").write_bytes((data / "nomadnodes.db").read_bytes()[:50000]),
        ),
        ("a -wal without its database", "killed-tables", lambda data: (data / "nomadnodes.db").unlink()),
    ]:
        with copy_of(name) as data:
            harm(data)
            files = lambda: {
                one.name: one.read_bytes()
                for one in data.iterdir()
                if one.name in ("nomadnodes.db", "nomadnodes.db-wal") and one.stat().st_size
            }
            before = files()
            try:
                ended = subprocess.run(
                    [program, "--Data:Directory", data, "--Http:Port", "0"],
                    capture_output=True,
                    text=True,
                    timeout=30,
                    cwd=data.parent,
                    check=False,
                )
            except subprocess.TimeoutExpired:
                checks.note(f"damaged: {what}", "the server starts")
                continue
            checks.note(
                f"damaged: {what}: is refused",
                ""
                if ended.returncode == 1 and "nomadnodes.db" in ended.stderr and "   at " not in ended.stderr
                else f"exit code {ended.returncode}: {ended.stderr[:300]}",
            )
            checks.note(f"damaged: {what}: stays as it is", "" if files() == before else "the files have changed")
    with copy_of("killed-tables") as data:
        (data / "nomadnodes.db-wal").unlink()
        server = Server(program, arguments(read("killed-tables")["Arguments"], data), data.parent)
        try:
            paths = [one["Path"] for one in server.state()["Variables"]]
        finally:
            server.stop()
        checks.note(
            "damaged: a database without its -wal: has the first run", "" if paths == ["changed", "deleted", "kept"] else str(paths)
        )
        checks.note(
            "damaged: a database without its -wal: a warning names it",
            "" if "nomadnodes.db-wal" in server.log.read_text() else "no warning",
        )
        # 3f39038 reads this row to refuse what a later version wrote.
        version = change(data, "SELECT Value FROM meta WHERE Key = 'schema_version'")
        checks.note("meta.schema_version is still there", "" if version and int(version[0][0]) >= 6 else str(version))


def prove(program, checks):
    recorded = read("every-table")
    with copy_of("every-table") as data:
        tables = [name for (name,) in change(data, "SELECT name FROM sqlite_master WHERE type = 'table'")]
    for table in tables:
        with copy_of("every-table") as data:
            row = {"meta": "Key = 'server_id'", "table_indexes": "Key = 'variables'"}.get(
                table, f"rowid = (SELECT max(rowid) FROM {table})"
            )
            change(data, f"DELETE FROM {table} WHERE {row}")
            inner, said = Checks(False), io.StringIO()
            with contextlib.redirect_stdout(said):
                try:
                    server = Server(program, arguments(recorded["Arguments"], data), data.parent)
                except RuntimeError as error:
                    inner.note("the program", str(error))
                else:
                    try:
                        for asked in recorded["Answers"]:
                            answer = server.ask(asked["Method"], asked["Path"], asked.get("Send"), recorded["Token"])
                            inner.compare(asked["Path"], {key: asked[key] for key in answer}, answer)
                            if inner.failed:
                                break
                    finally:
                        server.stop()
            print(f"{table}: " + " ".join(said.getvalue().removeprefix("FAILED").split())[:140], flush=True)
            checks.note(f"a deleted row of {table}", "" if inner.failed else "is not noticed")


if __name__ == "__main__":
    sys.exit(main(["every-table", "killed-tables", "upgraded"], {"damaged": damaged}, prove))
