#!/usr/bin/env python3
"""Reads the TRX reports of dotnet test in a folder and below it.

    build/test-report.py counts FOLDER     prints how many tests have passed, and how many have failed or were skipped
    build/test-report.py slowest FOLDER    prints the ten classes whose tests have taken the longest in all
"""

import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

SHOWN_CLASSES = 10


class Result(NamedTuple):
    class_name: str
    has_passed: bool
    seconds: float


def seconds_of(duration: str) -> float:
    hours, minutes, seconds = map(float, duration.split(":"))
    return hours * 3600 + minutes * 60 + seconds


def results_of(report: Path) -> Iterator[Result]:
    run = ElementTree.parse(report)
    classes = {
        test.attrib["id"]: method.attrib["className"] for test in run.iterfind("*/{*}UnitTest") for method in test.iterfind("{*}TestMethod")
    }
    for result in run.iterfind("*/{*}UnitTestResult"):
        yield Result(classes[result.attrib["testId"]], result.get("outcome") == "Passed", seconds_of(result.get("duration", "0:0:0")))


def print_counts(results: list[Result]) -> None:
    passed = sum(result.has_passed for result in results)
    print(passed, len(results) - passed)


def print_slowest(results: list[Result]) -> None:
    times: defaultdict[str, float] = defaultdict(float)
    for result in results:
        times[result.class_name] += result.seconds
    for name in sorted(times, key=times.__getitem__, reverse=True)[:SHOWN_CLASSES]:
        print(f"{times[name]:6.0f} s  {name}")


def main() -> None:
    commands = {"counts": print_counts, "slowest": print_slowest}
    if len(sys.argv) != 3 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    commands[sys.argv[1]]([result for report in Path(sys.argv[2]).rglob("*.trx") for result in results_of(report)])


if __name__ == "__main__":
    main()
