#!/usr/bin/env python3
"""Does a later version open, whole, what users stored with 3f39038 (schema version 6)?

    check.py --program PATH [--only NAME] [--exact]
    check.py --program PATH --prove [TABLE ...]

The steps, the format and the rules of comparison are those of 71344ee's check.py, for the directories beside this file. Then come four
directories that are not whole (--only damaged). --prove tests the check itself: it deletes one row of each table in turn, and passes
where the answers then differ.
"""

import argparse
import contextlib
import http.client
import io
import pathlib
import sqlite3
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
import earlier

old = earlier.load("check")
old.HERE = earlier.HERE
NAMES = ("every-table", "killed-tables", "upgraded")


@contextlib.contextmanager
def copy_of(name):
    with tempfile.TemporaryDirectory(prefix="released-") as scratch:
        yield old.unpack(name, pathlib.Path(scratch))


def change(data, sql):
    with contextlib.closing(sqlite3.connect(data / "nomadnodes.db")) as database, database:
        return database.execute(sql).fetchall()


def damaged(program, checks):
    """docs/back-up-data.md: the server does not start, names the file, and changes nothing."""

    def note(what, fault):
        checks.note(what, "" if any(right.search(f"{what}: {fault}") for right in old.CORRECTED) else fault)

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
                note(f"damaged: {what}", "the server starts")
                continue
            note(
                f"damaged: {what}: is refused",
                ""
                if ended.returncode == 1 and "nomadnodes.db" in ended.stderr and "   at " not in ended.stderr
                else f"exit code {ended.returncode}: {ended.stderr[:300]}",
            )
            note(f"damaged: {what}: stays as it is", "" if files() == before else "the files have changed")
    with copy_of("killed-tables") as data:
        (data / "nomadnodes.db-wal").unlink()
        server = old.Server(program, old.arguments(old.read("killed-tables")["Arguments"], data), data.parent)
        try:
            paths = [one["Path"] for one in server.state()["Variables"]]
        finally:
            server.stop()
        note("damaged: a database without its -wal: has the first run", "" if paths == ["changed", "deleted", "kept"] else str(paths))
        note(
            "damaged: a database without its -wal: a warning names it",
            "" if "nomadnodes.db-wal" in server.log.read_text() else "no warning",
        )
        # 3f39038 reads this row to refuse what a later version wrote.
        version = change(data, "SELECT Value FROM meta WHERE Key = 'schema_version'")
        note("meta.schema_version is still there", "" if version and int(version[0][0]) >= 6 else str(version))


def prove(program, tables, checks):
    recorded = old.read("every-table")
    with copy_of("every-table") as data:
        tables = tables or [name for (name,) in change(data, "SELECT name FROM sqlite_master WHERE type = 'table'")]
    for table in tables:
        with copy_of("every-table") as data:
            row = {"meta": "Key = 'server_id'", "table_indexes": "Key = 'variables'"}.get(
                table, f"rowid = (SELECT max(rowid) FROM {table})"
            )
            change(data, f"DELETE FROM {table} WHERE {row}")
            inner, said = old.Checks(False), io.StringIO()
            with contextlib.redirect_stdout(said):
                try:
                    server = old.Server(program, old.arguments(recorded["Arguments"], data), data.parent)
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


def main():
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("--program", required=True, help="the server's executable")
    options.add_argument("--only", choices=(*NAMES, "damaged"))
    options.add_argument("--exact", action="store_true", help="refuse members that are new, too")
    options.add_argument("--prove", nargs="*", metavar="TABLE", help="delete a row of each table, and expect a difference")
    chosen = options.parse_args()
    program, checks = str(pathlib.Path(chosen.program).resolve()), old.Checks(chosen.exact)
    if chosen.prove is not None:
        prove(program, chosen.prove, checks)
    else:
        for name in [chosen.only] if chosen.only else (*NAMES, "damaged"):
            try:
                damaged(program, checks) if name == "damaged" else old.check(name, program, checks)
            except (RuntimeError, OSError, KeyError, sqlite3.Error, http.client.HTTPException) as error:
                checks.note(name, repr(error))
    print(f"{checks.passed} passed, {checks.failed} failed")
    return 1 if checks.failed or not checks.passed else 0


if __name__ == "__main__":
    sys.exit(main())
