#!/usr/bin/env python3
"""Plays random timelines on a real Nomad and on NomadNodes, and prints where a client sees a difference.

Each seed is one timeline: two to five nodes, one or two jobs, and about ten steps in 150 s. The steps are:
  of a job   run, update, crash (an update whose task exits with 1), scale, promote, stop, purge, fail (a task)
  of a node  drain, hurry (a drain whose deadline passes), force, cancel, open (eligible again), add, lose (no heartbeats), return
  others     wait, and collect, which waits for the collection of garbage in the server's fifth minute

The steps are drawn while NomadNodes plays them with a manual clock. So `--seed N --count 1` repeats a timeline, but another build can
continue it differently. A timeline ends before a step whose result changes with other IDs, or with faster or slower work.
Each timeline then gets a real server of its own, in real time, with played clients and shortened durations.

After each step, at an instant with no change for 3 s before and after it, these are compared: the status of the request; the nodes;
and each job's status, version, count, Stable, summary, allocations, deployments, and whether it has a blocked evaluation.
The first difference counts only if two more real servers repeat all results up to there, neither was late, and NomadNodes repeats
its own in six more plays. Otherwise it is unsettled. It is known if a rule of a file known_of_*.py recognizes it.
known_rules.py has the differences that no rule can excuse, such as another count of a job.
A difference without a rule is played on ten further real servers, and is also unsettled if one of them has the result of NomadNodes.

Limits
* The played clients follow the same rules as the simulated ones, so the tool judges the server, and not the clients.
* What chance or a race decides in NomadNodes is not compared, even if Nomad decides it by a rule. Neither are the names of
  allocations, events, evaluations that are not blocked, and PlacedAllocs and HealthyAllocs of all but a job's latest deployment.
* Where chance decides only in Nomad, all real servers can still agree. Repeat a lone difference before you correct it.
* Jobs have one group with one task, and the same priority. Affinities rank the nodes. There are no sysbatch, periodic or parameterized
  jobs, no canaries of system jobs, and no pauses. Except in a crashing update, one allocation fails at a time, after its health is known.
* A frequent difference hides those behind it, because it ends its timelines. Run the tool again after each correction.

Needs the package msgpack, Nomad 1.11 or later on the PATH or in NOMAD_BIN, about 6 GB of memory, and an otherwise idle machine.
The exit code is 1 if a timeline differs, and otherwise 2 if more than a quarter are unsettled.
"""

import argparse
import contextlib
import pathlib
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

from amounts import Amount, conclude
from command_line import add_seeds, checked_options, checked_version, new_parser, print_matches
from descriptions import lines_of
from emulated_player import emulated_players
from known_rules import RULE_NAMES
from real_plays import RealPlays
from real_server import CANNOT_COMPARE
from verdicts import Judge, Verdict

EMULATED_CLUSTERS = 4
TIMELINES_AT_ONCE = 100
USUAL_STEPS_OF_A_TIMELINE = 10


def read_options() -> argparse.Namespace:
    parser = new_parser(__doc__, program_help="the program nomadnodes")
    add_seeds(parser, count=100)
    parser.add_argument("--slow", type=float, default=1, help="make all durations so many times longer, for a busy machine")
    parser.add_argument("--real", action="store_true", help="compare two real servers, which must give no difference")
    parser.add_argument("--verbose", action="store_true", help="also print the known and the unsettled differences in full")
    options = checked_options(parser)
    if options.program == "real":
        parser.error("NomadNodes draws the timelines. To compare two real servers, pass the program nomadnodes and --real")
    if options.slow < 1:
        parser.error("--slow must be at least 1, because Nomad accepts no reschedule delay below 5 s")
    return options


def verdicts_of(options: argparse.Namespace, version: str) -> Iterator[Verdict]:
    """Yields the verdicts in the order in which they are ready."""
    with (
        emulated_players(options.program, version, options.slow, EMULATED_CLUSTERS) as players,
        contextlib.closing(RealPlays(version, options.slow)) as real_plays,
    ):
        judge = Judge(players, real_plays, is_only_real=options.real)
        threads = ThreadPoolExecutor(TIMELINES_AT_ONCE)
        try:
            verdicts = [threads.submit(judge.verdict_of, seed) for seed in range(options.seed, options.seed + options.count)]
            yield from (verdict.result() for verdict in as_completed(verdicts))
        finally:
            threads.shutdown(wait=False, cancel_futures=True)


def show(verdict: Verdict, is_verbose: bool) -> None:
    if verdict.kind == "same":
        return
    seed, steps = verdict.timeline.seed, len(verdict.timeline.steps)
    title = f"seed {seed} differs:" if verdict.kind == "differs" else f"seed {seed} is {verdict.kind} at step {steps}: {verdict.note}"
    details = lines_of(verdict.difference) if verdict.difference and (is_verbose or verdict.kind == "differs") else []
    print(title, *details, sep="\n    ", flush=True)


def main() -> int:
    options = read_options()
    version = checked_version(oldest="1.11", program=options.program)
    kinds: Counter[str] = Counter()
    matches: Counter[str] = Counter()
    steps = 0
    for verdict in verdicts_of(options, version):
        steps += verdict.compared_steps
        kinds[verdict.kind] += 1
        matches.update(verdict.rules)
        show(verdict, options.verbose)
    print_matches(RULE_NAMES, matches)
    is_too_busy = kinds["unsettled"] > max(2, kinds.total() / 4)
    if is_too_busy:
        print("This machine is too busy for a verdict. Pass a lower --count, or a higher --slow.")
    print(f"{kinds.total()} timelines: {kinds['same']} agree, {kinds['known']} known, {kinds['unsettled']} unsettled")
    # A difference can end its timeline at any step.
    usual = USUAL_STEPS_OF_A_TIMELINE * (options.count - kinds["differs"])
    return conclude(Amount("steps", steps, usual), kinds["differs"]) or (CANNOT_COMPARE if is_too_busy else 0)


if __name__ == "__main__":
    sys.exit(main())
