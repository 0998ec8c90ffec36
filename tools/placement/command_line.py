"""The options that the comparisons with a real Nomad share."""

import argparse
import shutil


def new_parser(description: str | None) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", help="the program nomadnodes, or 'real' for a second real server, which must give no difference")
    parser.add_argument("--seed", type=int, default=1, help="the first seed (default: %(default)s)")
    parser.add_argument("--count", type=int, default=300, help="the number of trials (default: %(default)s)")
    parser.add_argument("--shrink", type=int, default=5, help="how many differences to shrink and print in full (default: %(default)s)")
    parser.add_argument("--port", type=int, help="the port of NomadNodes (default: a free one)")
    return parser


def checked_options(parser: argparse.ArgumentParser) -> argparse.Namespace:
    options = parser.parse_args()
    if options.program != "real" and not shutil.which(options.program):
        parser.error(f"there is no program '{options.program}'")
    if options.count < 1:
        parser.error("--count must be at least 1")
    return options
