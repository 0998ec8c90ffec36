#!/usr/bin/env python3
"""Checks that a later version has what 0.5.0 added to `exec` and the settings: settings.py PROGRAM [PART ...]

Starts the program two at a time, on free ports of this machine. Needs a POSIX shell and curl. Of a report, only names are compared.
"""

import sys

from common.commands import SEND, STILL, script, sweep
from common.processes import Server, given, has, main, run, same

ERRORS = ["--failures", "error"]
SECOND = "GET /v1/nodes#2"

# Each of the two sweep runs leaves a file after its failure, and passes only if the other run leaves one within 20 seconds.
MEET = """
for list in nodes jobs; do
    send v1/$list && continue
    touch $list
    deadline=$(($(date +%s) + 20))
    until [ -e nodes ] && [ -e jobs ]; do
        [ "$(date +%s)" -lt "$deadline" ] || exit 1
        sleep 0.1
    done
    send v1/$list
done
"""


def shell(folder, text, *options):
    return run(folder, "exec", "--Seed", "empty", *options, "--", "sh", "-c", SEND + text)


def parallel(folder):
    same("exec --parallel executes two runs at once", {"code": 0}, shell(folder, MEET, "--sweep", *ERRORS, "--parallel", "2"))
    ended = sweep(folder, 1, "--sweep", *ERRORS, "--depth", "2", "--parallel", "64")
    same("exec --parallel names the run that fails", {"code": 1, "err": has(f"{SECOND}:error")}, ended)


def only_a_point(folder):
    """The second read is beyond the default depth."""
    ended = sweep(folder, 1, "--sweep-only", SECOND, *ERRORS)
    same("exec --sweep-only with a point fails", {"code": 1, "err": has(f"{SECOND}:error")}, ended)
    ended = sweep(folder, 1, "--sweep-only", "GET /v1/nodes#1", *ERRORS, "--depth", "2")
    same("exec --sweep-only leaves out the other points", {"code": 0}, ended)


def check_of_a_script(folder):
    """The script exits with 0 and changes nothing, so only the status 417 of its check fails the run."""
    text = "send v1/nodes || true; send '_emulator/requests/check?path=/v1/nodes&status=200' || true"
    ended = script(folder, text, "--sweep", *ERRORS)
    same("exec --script --sweep fails for a check", {"code": 1, "err": has("GET /v1/nodes#1:error")}, ended)


def not_implemented(folder):
    text = "send v1/nodes || send v1/nodes; send v1/jobs/parse -d '{}' || true"
    for name, options in {"exec": [], "a sweep": ["--sweep-only", "GET /v1/nodes#1", *ERRORS]}.items():
        ended = shell(folder, text, "--strict-hints", *options)
        same(f"{name} names a request with 501", {"code": 0, "err": has("POST /v1/jobs/parse")}, ended)


def capacity_in_the_file(folder):
    """The appsettings.json of this release has null, and users keep their copies of that file."""
    arguments, options = given("file", folder, {"Journal:Capacity": None})
    with Server(folder, *STILL, *arguments, **options) as server:
        server.get("/v1/nodes")
        same("Journal:Capacity is null", {"Requests": [{"Path": "/v1/nodes"}]}, server.get("/_emulator/requests"))


if __name__ == "__main__":
    sys.exit(main(parallel, only_a_point, check_of_a_script, not_implemented, capacity_in_the_file))
