#!/usr/bin/env python3
"""Places random jobs on random clusters, on a real Nomad and on NomadNodes, and prints the differences.

Each seed is one trial: some nodes, a job, and sometimes an event on a node. `--seed N --count 1` repeats a trial.
Only what chance does not decide is compared, and a difference counts only if the real server repeats its result.
Needs the package msgpack, and Nomad 1.9 or later on the PATH or in NOMAD_BIN. The exit code is 1 if a trial differs.
"""

import argparse
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from amounts import Amount, conclude
from chance import Json
from command_line import add_seeds, add_shrinking, checked_options, checked_version, new_parser
from differences import REPEATS, compare_trial, shrink
from sequels import predictable, random_sequel
from sides import Side, emulated_side, real_side
from trials import job_of, random_trial

USUAL_VALUES_OF_A_TRIAL = 5.4
USUAL_VALUES_OF_A_SEQUEL = 12


def read_options() -> argparse.Namespace:
    parser = new_parser(__doc__)
    add_seeds(parser, count=300)
    add_shrinking(parser)
    parser.add_argument("--sequels", action="store_true", help="instead of an event, add other jobs, with preemption, or a new version")
    return checked_options(parser)


def show(parts: Json) -> None:
    for name, value in parts.items():
        print(f"    {name}: {json.dumps(value)}", flush=True)


def compare(real: Side, ours: Side, options: argparse.Namespace) -> int:
    """Returns the exit code."""
    count = values = 0
    for seed in range(options.seed, options.seed + options.count):
        trial = random_sequel(seed) if options.sequels else random_trial(seed)
        compared_values, difference = compare_trial(real, ours, trial, tries=REPEATS if options.count == 1 else 1)
        values += compared_values
        if difference is None:
            continue
        count += 1
        print(f"seed {seed} differs", flush=True)
        if count <= options.shrink:
            difference = shrink(real, ours, difference)
            job = predictable(difference.trial["job"], "example") if options.sequels else job_of(difference.trial, "example")
            show(difference.trial | {"job": job})
        show({"real": difference.real, "ours": difference.ours})
    # A trial that differs can have a single value, such as the rejection of its job.
    usual = (USUAL_VALUES_OF_A_SEQUEL if options.sequels else USUAL_VALUES_OF_A_TRIAL) * (options.count - count)
    return conclude(Amount("values", values, usual), count)


def main() -> int:
    options = read_options()
    version = checked_version(oldest="1.9", program=options.program)
    our_side = real_side(version) if options.program == "real" else emulated_side(options.program, options.port, version)
    with real_side(version) as real, our_side as ours:
        return compare(real, ours, options)


if __name__ == "__main__":
    sys.exit(main())
