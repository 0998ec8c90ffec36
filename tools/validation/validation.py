#!/usr/bin/env python3
"""Sends valid objects with one mistake each to a real Nomad and to NomadNodes, and prints the differences.

The objects are jobs (to /v1/validate/job), node pools, namespaces, the scheduler's configuration, ACL policies and variables.
A difference is lax (only Nomad rejects), strict (only NomadNodes rejects), status, message (both reject, but differently), or warning.
In the name of a case, G is the first group and T is its first task. The contents of connect, vault and identity are left out,
and so is a case for which Nomad drops the connection. expected_findings.py has the differences that are no mistakes.

Needs the package msgpack, and Nomad 1.11 or later on the PATH or in NOMAD_BIN.
The exit code is 1 after a difference lax, strict or status that is not expected. Messages and warnings are only printed and counted.
"""

import argparse
import pathlib
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from amounts import Amount, conclude
from cases import Case, all_cases
from command_line import add_selection, checked_options, checked_version, new_parser, print_matches
from expected_findings import EXPECTED, reason_for
from findings import Findings, difference_of, findings_of
from http_api import DROPPED
from secured_servers import new_secured_server

FAILING_KINDS = ("lax", "strict", "status")
USUAL_CASES = 6465


def play(program: str, version: str, cases: list[Case]) -> list[Findings]:
    with new_secured_server(program, version) as server:
        return [findings_of(server.api, case) for case in cases]


def compare(case: Case, real: Findings, ours: Findings, options: argparse.Namespace) -> list[str]:
    """Prints a difference, and returns the names under which the case is counted."""
    if case.name.endswith("unchanged") and real.errors:
        raise RuntimeError(f"{case.name} is not valid: {sorted(real.errors)}")
    if real.status == DROPPED:
        print(f"skipped: {case.name}")
        return ["skipped"]
    verdict = "rejected" if real.errors else "accepted"
    if not (difference := difference_of(real, ours)):
        return [verdict]
    kind, text = difference
    line = f"{kind}: {case.name} => {text}"
    if options.program != "real" and (reason := reason_for(line)):
        if options.documented:
            print(f"expected {line} ({reason})")
        return [verdict, "expected", reason]
    print(line)
    return [verdict, kind]


def main() -> int:
    parser = new_parser(__doc__)
    add_selection(parser, of="cases")
    parser.add_argument("--documented", action="store_true", help="also show the differences that are expected")
    options = checked_options(parser)
    every_case = list(all_cases())
    cases = [case for case in every_case if options.only.search(case.name)]
    if not cases:
        parser.error("--only matches no case")
    version = checked_version(oldest="1.11", program=options.program)
    with ThreadPoolExecutor() as pool:
        real, ours = pool.map(lambda program: play(program, version, cases), ["real", options.program])
    counts: Counter[str] = Counter()
    for case, real_findings, our_findings in zip(cases, real, ours, strict=True):
        counts.update(compare(case, real_findings, our_findings, options))
    print_matches((reason for _, reason in EXPECTED), counts)
    kinds = ", ".join(f"{counts[kind]} {kind}" for kind in (*FAILING_KINDS, "message", "warning", "expected"))
    print(f"Nomad accepted {counts['accepted']}, rejected {counts['rejected']} and dropped {counts['skipped']}. Differences: {kinds}")
    amount = Amount("cases", len(cases) - counts["skipped"], usual=USUAL_CASES * len(cases) / len(every_case))
    return conclude(amount, sum(counts[kind] for kind in FAILING_KINDS))


if __name__ == "__main__":
    sys.exit(main())
