#!/usr/bin/env python3
"""Does a later version still take the settings, agent keys and commands that f293b2a added to those of 3f39038?

    settings.py PROGRAM [PART ...]

Starts the program some twenty times, two at a time, on free ports of this machine. For appsettings.json it copies the program's folder.
"""

import contextlib
import http.client
import json
import os
import re
import stat
import sys

from common.calls import JOB, ROOT, A, B, C, Some
from common.processes import PATIENCE, Server, free_port, given, has, line, main, run, same, until

STILL = ["--Data:Directory", "", "--Http:Port", "0", "--Clock:Mode", "manual"]
NODES = {"Nodes": [{"ID": one, "Name": name, "Status": "ready"} for one, name in ((A, "a"), (B, "b"), (C, "c"))], "Fill": True}

# Every new setting: a value that is not its default, one that is refused, and its key in the `server` block of an agent's file. Each
# threshold lies in a gap of its own between the times of `collection`.
SETTINGS = {
    "NomadVersion": ("1.9", "0.1", None),
    "Http:Limits:MaxConnectionsPerClient": (5, -1, None),
    "History:Capacity": (2, -1, None),
    "Simulation:UseJobTimes": (True, "x", None),
    "Simulation:RejoinAfterPurge": (True, "x", None),
    "Simulation:JobGcInterval": ("1m", "x", "job_gc_interval"),
    "Simulation:JobGcThreshold": ("30s", "x", "job_gc_threshold"),
    "Simulation:NodeGcThreshold": ("6m", "x", "node_gc_threshold"),
    "Simulation:DeploymentGcThreshold": ("16m", "x", "deployment_gc_threshold"),
    "Simulation:EvalGcThreshold": ("26m", "x", "eval_gc_threshold"),
    "Simulation:AclTokenGcThreshold": ("36m", "x", "acl_token_gc_threshold"),
    "Simulation:BatchEvalGcThreshold": ("46m", "x", "batch_eval_gc_threshold"),
}


def collection(server, check):
    """What is left after 3, 13, 23, 33, 43 and 53 minutes."""
    put = lambda path, body=None: server.send("PUT", path, body)[2]
    server.headers = {"X-Nomad-Token": ROOT}
    put("/_emulator/state", {**NODES, "ACL": {"Tokens": [{"Type": "management", "SecretID": ROOT}]}})
    put(f"/_emulator/node/{C}/status", {"Status": "down"})
    token = put("/v1/acl/token", {"Type": "management", "ExpirationTTL": "1m"})["AccessorID"]
    put("/v1/jobs", {"Job": {**JOB, "ID": "dead", "Stop": True}})
    put("/v1/jobs", {"Job": JOB})
    lasting = {
        **JOB,
        "ID": "batch",
        "Type": "batch",
        "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x", "run_for": "100h"}}]}],
    }
    put("/v1/jobs", {"Job": lasting})
    # Evaluations that place nothing, and a deployment that no allocation refers to.
    evals = [put(f"/v1/job/{name}/evaluate", {"JobID": name})["EvalID"] for name in ("web", "batch")]
    deployment = server.get("/v1/job/web/deployment")["ID"]
    server.send("DELETE", "/v1/job/web")
    put("/v1/jobs", {"Job": {**JOB, "TaskGroups": [{**JOB["TaskGroups"][0], "Name": "other"}]}})
    paths = {
        "JobGc": "/v1/job/dead",
        "NodeGc": f"/v1/node/{C}",
        "DeploymentGc": f"/v1/deployment/{deployment}",
        "EvalGc": f"/v1/evaluation/{evals[0]}",
        "AclTokenGc": f"/v1/acl/token/{token}",
        "BatchEvalGc": f"/v1/evaluation/{evals[1]}",
    }
    gone = dict.fromkeys(paths)
    for minutes in range(3, 54, 10):
        server.send("POST", "/_emulator/clock/advance", {"By": "3m" if minutes == 3 else "10m"})
        gone.update({name: minutes for name, path in paths.items() if gone[name] is None and server.send("GET", path)[0] == 404})
    for (name, found), minutes in zip(gone.items(), range(3, 54, 10)):
        check(f"{name}: gone after so many minutes", minutes, found)


def too_many(server, check):
    """Four connections that stay open are served, and the sixth is not. That of keep_one_connection counts, unless its last call was a
    control call.
    """
    with contextlib.ExitStack() as stack:

        def knock():
            connection = stack.enter_context(contextlib.closing(http.client.HTTPConnection(server.talk.host, timeout=PATIENCE)))
            with contextlib.suppress(ConnectionError):  # the server closes it by itself if the request is late
                connection.request("GET", "/v1/status/leader")
                return connection.getresponse().status

        served = [knock() for _ in range(5)][:4]
        check("Http:Limits:MaxConnectionsPerClient", [[200] * 4, 429], [served, until(knock)])
        refused = until(lambda: knock() == 429 and server.get("/_emulator/requests?status=429")["Requests"], 10)
        check("the journal names the limit", Some({"Condition": "connection limit"}), refused)


def keep_one_connection(server):
    """Under a limit of connections, a closed one counts until the server has noticed."""
    connection = http.client.HTTPConnection(server.talk.host, timeout=PATIENCE)

    def send(method, path, body=None, headers=None):
        connection.request(method, path, None if body is None else json.dumps(body), {**server.headers, **(headers or {})})
        answer = connection.getresponse()
        text = answer.read().decode()
        return answer.status, answer.headers, json.loads(text) if text[:1] in ("{", "[") else text

    server.send = send
    return contextlib.closing(connection)


def by(source, folder):
    arguments, options = given(source, folder, {name: wrong for name, (_, wrong, _) in SETTINGS.items()})
    ended = run(folder, *arguments, **options)
    same(
        f"wrong settings by {source}",
        {"code": 1, "named": list(SETTINGS)},
        {**ended, "named": [name for name in SETTINGS if re.search(rf"^ *{name}\b", ended["err"], re.MULTILINE)]},
    )
    arguments, options = given(source, folder, {name: value for name, (value, _, _) in SETTINGS.items()})
    with Server(folder, *arguments, *STILL, "--Seed", "empty", "--Acl:Enabled", "true", **options) as server, keep_one_connection(server):
        check = lambda names, want, got: same(f"{names} by {source}", want, got)
        collection(server, check)
        check(
            "NomadVersion",
            [{"NomadVersion": "1.9"}, {"Members": [{"Tags": {"build": re.compile(r"1\.9\.\d+")}}]}],
            [server.get("/_emulator"), server.get("/v1/agent/members")],
        )
        server.send("PUT", f"/v1/node/{B}/purge")
        server.send("PUT", "/v1/jobs", {"Job": {**JOB, "ID": "slow", "Update": {"MinHealthyTime": 120 * 10**9}}})
        server.send("POST", "/_emulator/clock/advance", {"By": "1m"})
        check("Simulation:RejoinAfterPurge", {"Status": "ready"}, server.get(f"/v1/node/{B}"))
        check("Simulation:UseJobTimes", {"Status": "running"}, server.get("/v1/job/slow/deployment"))
        check("History:Capacity", {"Changes": [dict, dict], "Dropped": int}, server.get("/_emulator/history"))
        too_many(server, check)


def flags(folder):
    by("flag", folder)


def variables(folder):
    by("environment", folder)


def file(folder):
    by("file", folder)


def agent(folder):
    keys = "\n".join(f'{key} = "{value}"' for value, _, key in SETTINGS.values() if key)
    (folder / "a.hcl").write_text(
        f'data_dir = "{folder}/d"\nports {{ serf = {free_port()} }}\nacl {{ enabled = true }}\n'
        f'limits {{ http_max_conns_per_client = 5 }}\nserver {{\nenabled = true\njob_max_source_size = "10B"\n{keys}\n}}\n'
    )
    with (
        Server(folder, "agent", "-config", "a.hcl", "--NomadVersion", "1.11", "--Http:Port", "0", "--Clock:Mode", "manual") as server,
        keep_one_connection(server),
    ):
        check = lambda names, want, got: same(f"{names} by an agent's file", want, got)
        collection(server, check)
        same("agent --NomadVersion", {"NomadVersion": "1.11"}, server.get("/_emulator"))
        same(
            "agent: job_max_source_size",
            {"Warnings": has("source")},
            server.send("PUT", "/v1/jobs", {"Job": {**JOB, "ID": "long"}, "Submission": {"Source": "x" * 11, "Format": "hcl2"}})[2],
        )
        too_many(server, check)


def restart(folder):
    (folder / "seeds").mkdir()
    (folder / "seeds/pool.hcl").write_text('node_pool "gpu" {\n  description = "saved"\n}\n')
    with Server(
        folder, "--Http:Port", "0", "--Clock:Mode", "manual", "--Seeds:Directory", "seeds", "--Seed", "pool", "--Journal:Capacity", "2"
    ) as server:
        same("a pool file as the seed", {"Description": "saved"}, server.get("/v1/node/pool/gpu"))
        if os.name == "posix":
            same(
                "a new data directory is for its owner",
                [0o700, 0o600],
                [stat.S_IMODE(os.stat(folder / one).st_mode) for one in ("data", "data/nomadnodes.db")],
            )
        server.send("PUT", "/_emulator/nodes", NODES)
        server.send("PUT", "/_emulator/snapshots/lost")
        server.send("POST", "/_emulator/clock/advance", {"By": "1m"})
        same("a Downtime that is too long", 400, server.send("POST", "/_emulator/restart", {"Downtime": "2h"})[0])
        same("POST /_emulator/restart", {"Restarts": 1}, server.send("POST", "/_emulator/restart", {"Downtime": "10ms"})[2])

        def is_back():
            with contextlib.suppress(OSError):
                return server.get("/_emulator/restart") == {"Restarts": 1}

        same("the server is back at its address", True, bool(until(is_back)))
        same(
            "a restart keeps the journal, the history, the clock and the data, but no snapshot",
            [
                {"Requests": [{"Path": "/v1/node/pool/gpu"}]},
                {"Changes": Some({"Change": "registered"}, {"Kind": "cluster", "Change": "restarted"})},
                {"Now": "2026-01-01T00:01:00+00:00"},
                [dict] * 3,
                {"Snapshots": []},
            ],
            [
                server.get(path)
                for path in ("/_emulator/requests", "/_emulator/history", "/_emulator/clock", "/v1/nodes", "/_emulator/snapshots")
            ],
        )
        server.get("/v1/nodes")
        same("a count that dropped requests could change", 417, server.send("GET", "/_emulator/requests/count?path=/v1/node/pool/gpu")[0])
        if os.name == "posix":
            (folder / "data").rename(folder / "moved")
            same(
                "health while writes fail",
                [500, 503, {"Status": "failing", "Errors": [str]}],
                [server.send("PUT", "/v1/node/pools", {"Name": "p"})[0], *server.send("GET", "/_emulator/health")[::2]],
            )
            same("probe while writes fail", {"code": 1}, run(folder, "probe", "--Http:Port", server.url.rsplit(":", 1)[1]))
            (folder / "moved").rename(folder / "data")
            same("health afterwards", {"Status": "ok"}, server.get("/_emulator/health"))
        same("the end after a restart", {"code": 0}, server.stop())


def commands(folder):
    same("--version", {"code": 0, "out": re.compile(r"Nomad v2\.0\.\S+\nNomadNodes v\d+\.\d+\.\d+\S*\n")}, run(folder, "--version"))
    for command, options in {
        "export": "--from --token --region --output --allocations --nodes-only --keep-values",
        "rehearse": "--seed --drain --deadline --ignore-system --json",
        "probe": "URL",
    }.items():
        same(f"{command} --help", {"code": 0, "out": has(*options.split())}, run(folder, command, "--help"))
    (folder / "c.json").write_text(
        json.dumps(
            {
                **NODES,
                "Namespaces": [{"Name": "prod"}],
                "Jobs": [{**JOB, "Namespace": "prod"}],
                "Allocs": [{"Namespace": "prod", "JobID": "web", "NodeID": A, "ClientStatus": "running"}] * 2,
            }
        )
    )
    same(
        "rehearse --seed=FILE names the namespace",
        {"code": 0, "out": line(r"prod/web +g +2 .*")},
        run(folder, "rehearse", "--seed=c.json", "--drain=Name == a"),
    )


if __name__ == "__main__":
    sys.exit(main(restart, file, agent, commands, flags, variables))
