#!/usr/bin/env python3
"""Plays random histories of drains, failures and job changes on a real Nomad and on NomadNodes, and prints the differences.

Each seed is one trial. Its states are compared after each step, up to the first difference. That counts only if the real server
repeats its result, and NomadNodes never has it. A trial ends early at a step that can show a documented difference,
or at one of two steps that this tool cannot play alike on both servers. known_differences.py has all of them.

Many trials share a server, and wake all blocked evaluations after each step, which hides a missing wake-up.
With `--count 1` or `--trial`, one plays alone: confirm a difference in that way before you correct it.
Needs the package msgpack, and Nomad 1.9 or later on the PATH or in NOMAD_BIN. The exit code is 1 if a trial differs.
"""

import argparse
import contextlib
import dataclasses
import json
import pathlib
import sys
from collections import Counter

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from amounts import Amount, conclude
from command_line import add_seeds, add_shrinking, checked_options, checked_version, new_parser
from comparison import Comparison, Result
from crowds import emulated_stage, real_stage
from known_differences import (
    DOCUMENTED,
    reschedule_without_room,
    scaling_in_a_crowd,
)
from random_histories import Grammar, History

USUAL_STEPS_OF_A_HISTORY = 23


def history(text: str) -> History:
    return History(**json.loads(text))


def read_options() -> argparse.Namespace:
    parser = new_parser(__doc__)
    add_seeds(parser, count=300)
    add_shrinking(parser)
    parser.add_argument("--trial", type=history, metavar="JSON", help="play this history, in the form that a difference is printed in")
    parser.add_argument("--documented", action="store_true", help="also show the documented differences")
    return checked_options(parser)


def show(result: Result) -> None:
    print(f"    --trial '{json.dumps(dataclasses.asdict(result.history))}'")
    for name, real, ours in result.differences():
        print(f"    {name}\n        real: {json.dumps(real)}\n        ours: {json.dumps(ours)}", flush=True)


def compare(comparison: Comparison, histories: list[History], options: argparse.Namespace) -> int:
    """Returns the exit code."""
    results = comparison.play(histories)
    suspects = [result for result in results if result.differs]
    found = comparison.confirm(suspects)
    for number, result in enumerate(found):
        name = "the trial" if options.trial else f"seed {options.seed + results.index(result)}"
        print(f"{name} differs after {len(result.history.steps)} steps", flush=True)
        show(comparison.shrink(result) if number < options.shrink else result)

    causes = Counter(result.trigger.__name__.replace("_", " ") for result in results if result.trigger and not result.differs)
    print(f"{causes.total()} ended early at a known step", *(f"{count} {cause}" for cause, count in causes.most_common()), sep="\n    ")
    unconfirmed = [options.seed + results.index(suspect) for suspect in suspects if suspect not in found]
    print(f"{len(unconfirmed)} ended early at a difference that did not repeat: {unconfirmed}")
    print(f"{len(histories)} histories with {sum(len(each.steps) for each in histories)} steps")
    # A difference can end its history at any step.
    usual = (len(options.trial.steps) if options.trial else USUAL_STEPS_OF_A_HISTORY) * (len(histories) - len(found))
    return conclude(Amount("steps", sum(len(result.history.steps) for result in results), usual), len(found))


def main() -> int:
    options = read_options()
    version = checked_version(oldest="1.9", program=options.program)
    seeds = range(options.seed, options.seed + options.count)
    histories = [options.trial] if options.trial else [Grammar(seed).history() for seed in seeds]
    is_shared = len(histories) > 1
    avoided = [] if options.documented else list(DOCUMENTED)
    avoided += [reschedule_without_room, scaling_in_a_crowd] if is_shared else [reschedule_without_room]
    with contextlib.ExitStack() as stack:
        ours = real = real_stage(version, is_shared)
        if options.program != "real":
            ours = stack.enter_context(emulated_stage(options.program, options.port, version, is_shared))
        return compare(Comparison(real, ours, avoided), histories, options)


if __name__ == "__main__":
    sys.exit(main())
