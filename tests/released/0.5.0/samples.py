#!/usr/bin/env python3
"""Checks that the fixtures of 0.5.0, which users pin or copy, pass their samples against a later server: samples.py PROGRAM

Needs pytest, go and node. The samples of Bubble need Go 1.25 or later, on the PATH or where run.sh installs it.
"""

import sys

from common.samples import main, new_go_test, passes, passes_under_exec

PLUGIN_TEST = ["env", "PYTHONPATH=.", "pytest", "-q"]


def plugin_bubbles_and_javascript(program, folder):
    runs = {
        "fixtures/python": PLUGIN_TEST,
        "samples/go/watcher": new_go_test(),
        "tests/fixtures/go": new_go_test(),
        "javascript": ["node", "--test"],
    }
    # nomad_fixed_address chooses the address before the plugin has started its own server.
    with_own_server = passes(PLUGIN_TEST, folder / "fixtures/python", first_on_path=program.parent)
    return [with_own_server, *passes_under_exec(program, folder, runs)]


if __name__ == "__main__":
    sys.exit(main(plugin_bubbles_and_javascript))
