#!/usr/bin/env python3
"""Compares blocking queries, the event stream and the pages of lists on a real Nomad and on NomadNodes, and prints the differences.

There are three tables:
  wakes   each read with each write: whether its index and its body change, and whether a waiting query returns
  events  each write with its events, their lines, the fields of their payloads, and the streams that select them
  pages   each list with the combinations of its parameters: the order, the pages, the tokens and the errors

The values in a body are not compared, and neither server has a local client. The kinds of known_kinds.py are only counted.
Needs Linux, the package msgpack, and Nomad 1.11 or later on the PATH or in NOMAD_BIN. The exit code is 1 if any other cell differs.
"""

import argparse
import pathlib
import sys
from collections import Counter, defaultdict
from concurrent.futures import ProcessPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from amounts import Amount, conclude
from cells import Cell
from chapters import CHAPTERS, USUAL_CELLS, play_chapter
from command_line import add_selection, checked_options, checked_version, new_parser
from known_kinds import Known

SERVERS_AT_ONCE = 7
MOST_COLUMNS = 5


def read_options() -> argparse.Namespace:
    parser = new_parser(__doc__)
    add_selection(parser, of=f"chapters ({', '.join(CHAPTERS)})")
    parser.add_argument("--documented", action="store_true", help="also show the differences that are known")
    parser.add_argument("--table", action="store_true", help="also show Nomad's values")
    options = checked_options(parser)
    if not any(map(options.only.search, CHAPTERS)):
        parser.error("--only matches no chapter")
    if sys.platform != "linux":
        parser.error("this tool needs Linux, because it reads in /proc whether a server is idle")
    return options


def compare(options: argparse.Namespace, version: str) -> list[Cell]:
    cells: list[Cell] = []
    with ProcessPoolExecutor(SERVERS_AT_ONCE) as pool:
        plays = [
            [pool.submit(play_chapter, program, version, chapter) for program in ("real", options.program)]
            for chapter in filter(options.only.search, CHAPTERS)
        ]
        for real, ours in plays:
            if options.table:
                print(*(f"table: {line}" for line in real.result().lines()), sep="\n")
            cells += real.result().compared_with(ours.result())
    return cells


def show_differences(cells: list[Cell], hidden: set[Known]) -> None:
    """The columns of a row that have the same difference share a line."""
    columns_of_lines = defaultdict(list)
    for cell in cells:
        for kind, text in cell.differences.items():
            if kind not in hidden:
                columns_of_lines[f"{cell.table}: {cell.row}", f"{text} ({kind.value})" if kind else text].append(cell.column)
    for (row, text), columns in sorted(columns_of_lines.items()):
        more = f" and {len(columns) - MOST_COLUMNS} more" if len(columns) > MOST_COLUMNS else ""
        print(f"{row} with {' | '.join(columns[:MOST_COLUMNS])}{more} => {text}")


def main() -> int:
    options = read_options()
    cells = compare(options, checked_version(oldest="1.11", program=options.program))
    expected = set() if options.program == "real" else set(Known)
    show_differences(cells, hidden=set() if options.documented else expected)
    kinds = Counter(kind for cell in cells for kind in cell.differences)
    for kind in Known:
        if kind in expected:
            print(f"known {kinds[kind]} times: {kind.value}")
    print(", ".join(f"{count} {table}" for table, count in Counter(cell.table for cell in cells).items()))
    count = sum(not expected.issuperset(cell.differences) for cell in cells)
    usual = sum(USUAL_CELLS[chapter] for chapter in filter(options.only.search, CHAPTERS))
    return conclude(Amount("cells", len(cells), usual), count)


if __name__ == "__main__":
    sys.exit(main())
