#!/usr/bin/env python3
"""Sends each operation under /v1 with each kind of token to a real Nomad and to NomadNodes, and prints the differences.

An outcome is denied (403), allowed (the status that a management token gets), or another status. That of a list also names what is
visible. A request for which Nomad drops the connection is left out. Neither server has a local client, so the permissions that a
client agent checks are not compared. expected_outcomes.py has the differences that are no mistakes.

Needs the package msgpack, and Nomad 1.11 or later on the PATH or in NOMAD_BIN. The exit code is 1 if a difference is not expected.
"""

import argparse
import pathlib
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from amounts import Amount, conclude
from command_line import add_selection, checked_options, checked_version, new_parser, print_matches
from expected_outcomes import RULES, OutcomeDifference, matching_rule
from guarded_cluster import GuardedCluster
from operation import Operation
from outcomes import Outcomes, outcomes_of
from read_operations import read_operations
from secured_servers import new_secured_server
from write_operations import write_operations

USUAL_REQUESTS = 36036


def play(program: str, version: str, operations: list[Operation]) -> list[Outcomes]:
    with new_secured_server(program, version) as server:
        cluster = GuardedCluster(server)
        cluster.prepare()
        return [outcomes_of(cluster, operation) for operation in operations]


def compare(operation: Operation, real: Outcomes, ours: Outcomes, options: argparse.Namespace) -> Counter[str]:
    """Prints the differences, and counts the tokens as same, expected or differ. An expected one also counts for its rule."""
    if options.table:
        allowed = "; ".join(f"{token} {outcome}" for token, outcome in real.by_token.items() if outcome != "denied")
        print(f"table: {operation} (Nomad {real.usual}, ours {ours.usual}): {allowed}")
    counts: Counter[str] = Counter()
    for token, outcome in real.by_token.items():
        if outcome == "dropped":
            print(f"skipped: {operation} with {token}")
        if outcome == "dropped" or token not in ours.by_token:
            continue
        line = f"{operation} with {token}: Nomad {outcome}, ours {ours.by_token[token]}"
        found = OutcomeDifference(str(operation), token, outcome, ours.by_token[token])
        if outcome == ours.by_token[token]:
            counts["same"] += 1
        elif options.program != "real" and (rule := matching_rule(found)):
            counts.update(["expected", rule])
            if options.documented:
                print(f"expected: {line} ({rule})")
        else:
            counts["differ"] += 1
            print(line)
    return counts


def main() -> int:
    parser = new_parser(__doc__)
    add_selection(parser, of="operations")
    parser.add_argument("--documented", action="store_true", help="also show the differences that are expected")
    parser.add_argument("--table", action="store_true", help="also show whom Nomad allows each operation")
    options = checked_options(parser)
    every_operation = read_operations() + write_operations()
    operations = [operation for operation in every_operation if options.only.search(str(operation))]
    if not operations:
        parser.error("--only matches no operation")
    version = checked_version(oldest="1.11", program=options.program)
    with ThreadPoolExecutor() as pool:
        real, ours = pool.map(lambda program: play(program, version, operations), ["real", options.program])
    real_tokens, our_tokens = real[0].by_token.keys(), ours[0].by_token.keys()
    for token in sorted(real_tokens ^ our_tokens):
        print(f"not compared: only {'Nomad' if token in real_tokens else 'the program'} accepts the policies of {token}")
    counts: Counter[str] = Counter()
    for operation, real_outcomes, our_outcomes in zip(operations, real, ours, strict=True):
        counts += compare(operation, real_outcomes, our_outcomes, options)
    print_matches((rule.__name__ for rule in RULES), counts)
    print(f"{len(operations)} operations, {len(real_tokens)} tokens, {counts['expected']} expected differences")
    usual = USUAL_REQUESTS * len(operations) / len(every_operation)
    return conclude(Amount("requests", counts["same"] + counts["expected"] + counts["differ"], usual), counts["differ"])


if __name__ == "__main__":
    sys.exit(main())
