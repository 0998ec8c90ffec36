"""The options, the checks and the output that the comparisons with a real Nomad share."""

import argparse
import importlib.util
import re
import shutil
from collections import Counter
from collections.abc import Iterable

from emulator import StartError, new_emulator
from real_server import find_program, is_at_least, refuse, require_real_nomad

PROGRAM_HELP = "the program nomadnodes, or 'real' for a second real server, which must give no difference"
EPILOG = "The exit code is always 2 if the tool has compared under half of what is usual for its arguments."


def new_parser(description: str | None, program_help: str = PROGRAM_HELP) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description, epilog=EPILOG, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", help=program_help)
    return parser


def add_seeds(parser: argparse.ArgumentParser, count: int) -> None:
    parser.add_argument("--seed", type=int, default=1, help="the first seed (default: %(default)s)")
    parser.add_argument("--count", type=int, default=count, help="the number of trials (default: %(default)s)")


def add_shrinking(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--shrink", type=int, default=5, help="how many differences to shrink and print in full (default: %(default)s)")
    parser.add_argument("--port", type=int, default=0, help="the port of NomadNodes (default: a free one)")


def add_selection(parser: argparse.ArgumentParser, of: str) -> None:
    parser.add_argument("--only", type=regular_expression, default="", metavar="REGEX", help=f"compare only the {of} whose names match")


def regular_expression(text: str) -> re.Pattern[str]:
    try:
        return re.compile(text)
    except re.error as error:
        raise argparse.ArgumentTypeError(f"'{text}' is not a regular expression: {error}") from error


def checked_options(parser: argparse.ArgumentParser) -> argparse.Namespace:
    options = parser.parse_args()
    if options.program != "real" and not shutil.which(options.program):
        parser.error(f"there is no program '{options.program}'")
    if "count" in options and options.count < 1:
        parser.error("--count must be at least 1")
    return options


def checked_version(oldest: str, program: str = "real") -> str:
    """Returns the version of the real Nomad. Ends the tool if that is too old for it, or if the program cannot imitate it."""
    version = require_real_nomad()
    if not is_at_least(version, oldest):
        refuse(f"This tool needs Nomad {oldest} or later, but {find_program()} is {version}. Set NOMAD_BIN to another one.")
    if not importlib.util.find_spec("msgpack"):
        refuse("This tool needs the Python package msgpack.")
    if program != "real":
        try:
            with new_emulator(program, version, {}):
                pass
        except StartError as error:
            refuse(str(error))
    print(f"Comparing with Nomad {version}", flush=True)
    return version


def print_matches(rules: Iterable[str], matches: Counter[str]) -> None:
    """Also prints the rules without a match, which may be obsolete."""
    for rule in rules:
        print(f"known {matches[rule]} times: {rule}")
