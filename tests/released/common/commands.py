"""Arguments, and commands for `exec`, that the checks of several releases use."""

import json
import sys

from common.calls import JOB, A, B
from common.processes import run

STILL = ["--Data:Directory=", "--Http:Port", "0", "--Clock:Mode", "manual", "--Seed", "empty"]

# The command that `exec` runs. It requests the paths among its arguments, and ends with the first argument as its exit code.
CLIENT = """
import http.client, os, sys
connection = http.client.HTTPConnection(os.environ["NOMAD_ADDR"].removeprefix("http://"))
for call in sys.argv[2:]:
    connection.request(*call.split(), headers={"X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")})
    answer = connection.getresponse()
    answer.read()
    print(answer.status)
sys.exit(int(sys.argv[1]))
"""

# The command of a sweep. It reads twice, and ends with its argument as the exit code if the second read fails.
READER = """
import http.client, os, sys
for _ in range(2):
    connection = http.client.HTTPConnection(os.environ["NOMAD_ADDR"].removeprefix("http://"))
    connection.request("GET", "/v1/nodes")
    status = connection.getresponse().status
sys.exit(0 if status == 200 else int(sys.argv[1]))
"""

NODES = {"Nodes": [{"ID": A, "Name": "a", "Status": "ready"}, {"ID": B, "Name": "b", "Status": "ready"}], "Fill": True}
# The beginning of a script.
SEND = 'set -e; send() { path=$1; shift; curl -fsS "$NOMAD_ADDR/$path" "$@"; }\n'


def sweep(folder, code, *options):
    return run(folder, "exec", "--Seed", "empty", *options, "--", sys.executable, "-c", READER, str(code))


def script(folder, text, *options):
    (folder / "seed.json").write_text(json.dumps({**NODES, "Jobs": [JOB]}))
    return run(folder, "exec", "--script", "--Seed", "./seed.json", *options, "--", "sh", "-c", SEND + text)
