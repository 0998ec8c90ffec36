#!/usr/bin/env python3
"""Checks that the fixtures of 0.10.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

Each fixture must also find the management token of a seed. Needs pytest, go and node.
"""

import sys

from common.samples import RUNNERS, main, passes

WITH_SEEDED_TOKEN = {
    "python": [*RUNNERS["python"], "seeded_token.py"],
    "go": ["go", "test", "-count=1", "-vet=off", "-tags=seeded", "-run=Seeded", "./sample"],
    "npm": ["node", "--test", "package.test.mjs", "seeded-token.mjs"],
}


def with_seeded_token(program, folder):
    execute = [str(program), "exec", "--Seeds:Directory", str(folder / "seeds"), "--"]
    return [passes([*execute, *command], folder / name, first_on_path=folder) for name, command in WITH_SEEDED_TOKEN.items()]


if __name__ == "__main__":
    sys.exit(main(with_seeded_token))
