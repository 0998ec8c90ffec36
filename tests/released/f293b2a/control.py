#!/usr/bin/env python3
"""Does a later version still have what the control API of f293b2a added to that of 3f39038?

    control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine.
"""

import concurrent.futures
import json
import re
import sys
import urllib.parse

from common.calls import DURATION, INDEX, JOB, MISSING, TIME, UNKNOWN, A, B, C, Some, main, opened, same
from common.routes import operations, routes
from common.steps import BESIDE, CALM, HOUR, RUNNING, TWO_NODES, UNSEEN, advance, clusters, start, watch


def query(**values):
    return urllib.parse.urlencode({name: value if isinstance(value, (str, int)) else json.dumps(value) for name, value in values.items()})


def versions(ask):
    for version, label, ttl, resources, redirect in [
        ("1.6", r"1\.6\.\d+", MISSING, dict, 301),
        ("1.7", r"1\.7\.\d+", MISSING, dict, 301),
        ("1.9", r"1\.9\.\d+", MISSING, dict, 301),
        ("1.9.3", r"1\.9\.3", MISSING, dict, 301),
        ("1.11", r"1\.11\.\d+", int, MISSING, 307),
        ("2.0", r"2\.0\.\d+.*", int, MISSING, 307),
    ]:
        start(ask, TWO_NODES, NomadVersion=version)
        same(
            ask,
            f"NomadVersion {version}",
            [{"Resources": resources, "Attributes": {"nomad.version": re.compile(label)}}, {"NodeIdentityTTL": ttl}, redirect],
            [ask.send("GET", f"/v1/node/{A}")[2], ask.send("GET", "/v1/node/pool/default")[2], ask.send("GET", "/v1/node//pools")[0]],
        )
    start(ask, TWO_NODES, NomadVersion="1.7")
    ask("PUT", "/_emulator/snapshots/older")
    start(ask, {})
    ask("POST", "/_emulator/snapshots/older/restore", want=INDEX)
    ask("GET", "/_emulator", want={"NomadVersion": "1.7"})
    ask("DELETE", "/_emulator/snapshots/older")
    ask("POST", "/_emulator/reset", {"NomadVersion": "0.1"}, status=400, like="NomadVersion")


def job_times(ask):
    slow = {**JOB, "Update": {"MinHealthyTime": 30 * 10**9}}
    for use, early in ((True, "running"), (False, "successful")):
        start(ask, TWO_NODES, UseJobTimes=use)
        ask("PUT", "/v1/jobs", {"Job": slow})
        advance(ask, "20s")
        ask("GET", "/v1/job/web/deployment", want={"Status": early})
        advance(ask, "20s")
        ask("GET", "/v1/job/web/deployment", want={"Status": "successful"})


def saved_output(ask):
    start(ask, TWO_NODES)
    ask("PUT", "/v1/node/pools", {"Name": "gpu", "NodeIdentityTTL": "2h"})
    nodes, node, pools = (ask("GET", path) for path in ("/v1/nodes", f"/v1/node/{A}", "/v1/node/pools"))
    gpu = Some({"Name": "gpu", "NodeIdentityTTL": 2 * HOUR})
    for saved, path, want in [
        (nodes, "/v1/nodes", [{"ID": A, "NodeClass": "old"}, {"ID": B}]),
        (node, f"/v1/node/{A}", {"Attributes": node["Attributes"]}),
        (pools, "/v1/node/pools", gpu),
        ({"NodePools": [{"Name": "gpu", "NodeIdentityTTL": "2h0m0s", "CreateIndex": None}]}, "/v1/node/pools", gpu),
        (
            b'node_pool "gpu" {\n  node_identity_ttl = "2h"\n  meta { team = "a" }\n}\n',
            "/v1/node/pool/gpu",
            {"NodeIdentityTTL": 2 * HOUR, "Meta": {"team": "a"}},
        ),
        ({"Nodes": [{"ID": A, "CreateIndex": 9}, {"ID": C}, {"ID": B, "CreateIndex": 5}]}, "/v1/nodes", [{"ID": B}, {"ID": A}, {"ID": C}]),
    ]:
        start(ask, saved)
        got = ask.send("GET", path)[2]
        same(
            ask,
            f"a seed of saved output: {str(saved)[:40]}",
            want,
            sorted(got, key=lambda one: one["CreateIndex"]) if path == "/v1/nodes" else got,
        )
    start(
        ask,
        {
            "NodePools": [{"Name": "gpu"}],
            "Namespaces": [{"Name": "ml", "NodePoolConfiguration": {"Default": "gpu", "Denied": ["default"]}}],
        },
    )
    ask("PUT", "/_emulator/nodes", nodes, {"Nodes": [{"ID": str}] * 2})
    ask("PUT", "/v1/jobs", {"Job": {**JOB, "Namespace": "ml"}})
    ask("GET", "/v1/job/web?namespace=ml", want={"NodePool": "gpu"})
    ask("PUT", "/v1/jobs", {"Job": {**JOB, "Namespace": "ml", "NodePool": "default"}}, status=500)
    ask(
        "GET",
        "/_emulator/schema/seed.json",
        want={
            "$defs": {
                "Namespace": {"properties": {"NodePoolConfiguration": dict}},
                "Node": {"properties": dict.fromkeys(("Resources", "Reserved", "HiddenMeta"), dict)},
            }
        },
    )


def small_calls(ask):
    start(ask, TWO_NODES)
    ask("PUT", f"/_emulator/node/{A}/usage", {"Cpu": 0.75, "Memory": 0.5, "Disk": 0.25})
    stats = ask("GET", f"/v1/client/stats?node_id={A}")
    same(
        ask,
        "usage in /v1/client/stats",
        [75, 50, 25],
        [
            round(stats["CPU"][0]["TotalPercent"]),
            round(100 * stats["Memory"]["Used"] / stats["Memory"]["Total"]),
            round(stats["AllocDirStats"]["UsedPercent"]),
        ],
    )
    ask("PUT", f"/_emulator/node/{A}/usage", {})
    ask("PUT", f"/_emulator/node/{A}/usage", {"Cpu": 2}, status=400, like="Cpu")
    ask("PUT", f"/_emulator/node/{UNKNOWN}/usage", {}, status=404)
    ask(
        "POST",
        "/_emulator/spelling",
        {"Job": {"Priorty": 70}, "Node": [{"Staus": "ready"}], "NodePool": {"Descripton": ""}, "Token": {"Polices": []}},
        {
            "Misspelled": Some(
                *(
                    re.compile(one)
                    for one in (
                        r"Job\.Priorty: .*Priority.*",
                        r"Node.*\.Staus: .*Status.*",
                        r"NodePool\.Descripton: .*",
                        r"Token\.Polices: .*",
                    )
                )
            )
        },
    )
    ask("POST", "/_emulator/spelling", {"Job": {**JOB, "SomethingOfALaterNomad": 1}}, {"Misspelled": []})
    ask(
        "GET",
        "/_emulator/docs/versions.md",
        status=302,
        headers={"Accept": "text/html"},
        heads={"Location": re.compile("/_emulator/manual/.*")},
        cluster=None,
    )
    ask("GET", "/_emulator/manual/", heads={"Content-Type": re.compile("text/html.*")}, cluster=None)


def drains(ask):
    start(ask, RUNNING)
    ask("GET", "/_emulator/drains", want={"Drains": []})
    ask("PUT", f"/v1/node/{B}/eligibility", {"Eligibility": "ineligible"})
    ask("PUT", f"/v1/node/{A}/drain", {"DrainSpec": {"Deadline": HOUR}})
    advance(ask, "1m")
    stuck = {"ID": A, "Name": "a", "Deadline": TIME, "Stuck": True, "WaitsFor": [re.compile("web: .+")]}
    ask("GET", "/_emulator/drains", want={"Drains": [{**stuck, "Deadline": "2026-01-01T01:00:00+00:00"}]})
    ask("POST", "/_emulator/rehearse", {"Nodes": [A], "Longest": "1m"}, {"Finished": False, "Drains": [stuck]})
    ask("PUT", "/_emulator/condition", {"Follower": True})
    ask("GET", f"/v1/node/{UNKNOWN}", status=404)
    size = {"Cpu": int, "MemoryMB": int, "DiskMB": int}
    with opened(ask, "GET", "/_emulator/feed") as feed:
        same(
            ask,
            "GET /_emulator/feed",
            {
                "Cluster": {"MaxConnectionsPerClient": 0},
                "Condition": "follower",
                "Pools": Some({"Name": "default", "Description": str, "SchedulerAlgorithm": "", "Capacity": size, "Used": size}),
                "Drains": [{**stuck, "Moved": 1, "Replaced": 0, "Remaining": 1}],
                "Jobs": [{"ID": "web", "NodePool": "default", "Missing": 1}],
                "Requests": Some({"Target": f"/v1/node/{UNKNOWN}", "Condition": "follower", "Error": "node not found"}),
            },
            json.loads(feed.readline()),
        )


def history(ask):
    start(ask, RUNNING)
    ask("DELETE", "/_emulator/history")
    ask(
        "GET",
        "/_emulator/history",
        want={
            "MostDraining": 0,
            "Peaks": [],
            "Changes": [],
            "Dropped": 0,
            "DroppedGroups": 0,
            "SinceIndex": int,
            "Since": "2026-01-01T00:00:00+00:00",
            "Groups": [{"Count": 2, "Running": 2, "Lowest": 2, "TimeBelow": "0s"}],
        },
    )
    drain, path = {"DrainSpec": {"Deadline": HOUR}}, f"/v1/node/{A}/drain"
    for method, target, body in [
        ("PUT", path, drain),
        ("PUT", path, {"DrainSpec": {"Deadline": 2 * HOUR}}),
        ("POST", "/_emulator/clock/advance", {"By": "1m"}),
        ("PUT", f"/v1/node/{A}/eligibility", {"Eligibility": "eligible"}),
        ("PUT", path, drain),
        ("PUT", path, {"DrainSpec": None}),
        ("PUT", f"/_emulator/node/{A}/expire", None),
        ("PUT", f"/v1/node/{A}/purge", None),
        ("PUT", "/_emulator/nodes", {"ID": C, "Name": "c"}),
        ("PUT", "/_emulator/nodes", {"ID": C, "Name": "c", "NodeClass": "other"}),
        ("PUT", "/v1/node/pools", {"Name": "p"}),
        ("PUT", "/v1/node/pools", {"Name": "p", "Description": "d"}),
        ("DELETE", "/v1/node/pool/p", None),
    ]:
        ask(method, target, body)
    began = {
        "Index": int,
        "Time": "2026-01-01T00:00:00+00:00",
        "Kind": "node",
        "ID": A,
        "Name": "a",
        "Change": "drain-started",
        "Request": {"Sequence": int, "Method": "PUT", "Path": path},
    }
    peak = {"Count": 1, "Index": int, "Time": TIME, "Drains": [began]}
    got = ask(
        "GET",
        "/_emulator/history",
        want={
            "MostDraining": 1,
            "MostDrainingByPool": {"default": 1},
            "MostDrainingByDatacenter": {"dc1": 1},
            "Peaks": Some(peak, {**peak, "NodePool": "default"}, {**peak, "Datacenter": "dc1"}),
            "Groups": [
                {
                    "Namespace": "default",
                    "JobID": "web",
                    "TaskGroup": "g",
                    "Count": 2,
                    "Running": 2,
                    "Lowest": 1,
                    "LowestAt": {"Index": int, "Time": TIME, "Node": "a", "Drains": [began]},
                    "TimeBelow": DURATION,
                }
            ],
            "Changes": Some(began, {"Change": "drain-completed", "Request": None}),
        },
    )
    of = lambda kind, name: [one["Change"] for one in got["Changes"] if (one["Kind"], one["Name"]) == (kind, name)]
    same(
        ask,
        "GET /_emulator/history: the changes in order",
        [
            [
                "drain-started",
                "ineligible",
                "drain-updated",
                "drain-completed",
                "eligible",
                "drain-started",
                "ineligible",
                "drain-canceled",
                "down",
                "removed",
            ],
            ["registered", "updated"],
            ["created", "updated", "deleted"],
        ],
        [of("node", "a"), of("node", "c"), of("pool", "p")],
    )
    ask("PUT", "/_emulator/state", {}, INDEX)
    ask("GET", "/_emulator/history", want={"MostDraining": 1, "Changes": Some({"Kind": "cluster", "Change": "restored"})})
    ask("POST", "/_emulator/reset", want=INDEX)
    ask("GET", "/_emulator/history", want={"MostDraining": 0, "Changes": [], "Groups": []})


def steps(ask):
    start(ask, TWO_NODES)
    ask("PUT", "/v1/jobs", {"Job": JOB}, headers=UNSEEN)
    now, due = "2026-01-01T00:00:00+00:00", "2026-01-01T00:00:00.2+00:00"
    ask(
        "POST",
        "/_emulator/clock/step",
        {"Timeout": "1ms"},
        {"Waiting": False, "Reason": re.compile(".+"), "Index": int, "Now": now, "Next": due, "Requests": int},
    )
    ask(
        "POST",
        "/_emulator/clock/step",
        {"By": "50ms", "Silence": "1ms", "Timeout": "50s"},
        {"Waiting": True, "Now": "2026-01-01T00:00:00.05+00:00"},
    )
    waiting = watch(ask)
    ask(
        "POST",
        "/_emulator/clock/step",
        {"By": "0s", "Timeout": "50s", "Pause": "1ms"},
        {"Waiting": True, "Reason": "", "Now": "2026-01-01T00:00:00.05+00:00", "Requests": int},
    )
    ask("POST", "/_emulator/clock/step", {"Timeout": "50s"}, {"Waiting": True, "Now": due})
    ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "running"}] * 2, headers=UNSEEN)
    ask("POST", "/_emulator/requests/interrupt?path=/v1/jobs", want={"Interrupted": 0})
    ask("POST", "/_emulator/requests/interrupt?path=/v1/namespaces", want={"Interrupted": 1})
    same(ask, "an interrupted query has no answer", 0, waiting.result()[0])
    ask("GET", "/_emulator/requests/wait?status=0&timeout=50s", want={"Requests": [{"Condition": "interrupted"}]})
    ask("POST", "/_emulator/clock/step", {"Timeout": "2h"}, status=400, like="Timeout")
    ask("PUT", "/_emulator/clock", {"Mode": "real"})
    ask("POST", "/_emulator/clock/step", status=409)


def conditions(ask):
    start(ask, TWO_NODES)
    ask("GET", "/_emulator/condition", want=CALM)
    ask("PUT", "/_emulator/condition", {"Follower": True, "Lagging": True}, {**CALM, "Follower": True, "Lagging": True})
    ask("GET", "/v1/status/peers", want=[str] * 3)
    ask("PUT", "/_emulator/nodes", {"ID": C}, INDEX)
    advance(ask, "3s")
    ask("GET", "/v1/nodes?stale", want=[dict] * 2, heads={"X-Nomad-Lastcontact": re.compile(r"3\d\d\d")})
    ask("GET", "/v1/nodes", want=[dict] * 3)
    ask(
        "GET",
        "/_emulator/requests?path=/v1/nodes",
        want={"Requests": Some({"Query": "stale", "Condition": re.compile(r"follower, ?lagging")})},
    )

    ask("PUT", "/_emulator/condition", {}, CALM)
    ask("PUT", "/_emulator/condition", {"NoQuorum": True}, {**CALM, "NoQuorum": True})
    ask("POST", "/_emulator/election", status=409)
    ask("GET", "/v1/nodes?stale", want=[dict] * 3, heads={"X-Nomad-Knownleader": "false"})
    held = BESIDE.submit(ask.send, "GET", "/v1/node/pools")
    ask("GET", "/_emulator/requests/wait?path=/v1/node/pools&timeout=50s")
    while not held.done():  # the request is in the journal a moment before its wait begins
        ask.send("POST", "/_emulator/clock/advance", {"By": "6s"})
        concurrent.futures.wait([held], 0.05)
    same(ask, "without a quorum", [500, "No cluster leader"], list(held.result()[::2]))
    ask(
        "GET",
        "/_emulator/requests?path=/v1/node/pools",
        want={"Requests": [{"Status": 500, "Condition": "no quorum", "Error": "No cluster leader"}]},
    )
    ask("PUT", "/_emulator/condition", {}, CALM)
    ask("PUT", "/_emulator/condition", {"NoQuorum": True, "Gradual": True}, {**CALM, "NoQuorum": True, "Gradual": True})
    ask("GET", "/v1/nodes", want=list)
    ask("PUT", "/_emulator/condition", {"Leader": False}, status=400, like="Leader")

    start(ask, TWO_NODES)
    ask("PUT", "/_emulator/condition", {"Follower": True}, {**CALM, "Follower": True})
    leader, waiting = ask.send("GET", "/v1/status/leader")[2], watch(ask)
    ask("POST", "/_emulator/election", want={"Follower": True, "Election": True})
    same(ask, "a blocking query in an election", [500, "rpc error: EOF"], list(waiting.result()[::2]))
    ask("POST", "/_emulator/election", status=409)
    ask("GET", "/v1/node/pools", status=500, want=re.compile("rpc error: .*connection refused"))
    ask("GET", "/_emulator/requests?path=/v1/node/pools", want={"Requests": [{"Condition": re.compile(".*election.*")}]})
    advance(ask, "4s")
    ask("GET", "/_emulator/condition", want={"Election": False})
    same(ask, "another leader after 4 s", [200, True], [ask.send("GET", "/v1/nodes")[0], ask.send("GET", "/v1/status/leader")[2] != leader])


def restores(ask):
    start(ask, TWO_NODES)
    saved = ask("PUT", "/_emulator/snapshots/kept")["Index"]
    later = ask("PUT", "/_emulator/nodes", {"Nodes": [{"ID": C}, {}, {}]})["Index"]
    advance(ask, "1s")
    ask("POST", "/_emulator/snapshots/kept/restore", {"AsNomad": True}, INDEX)
    ask("GET", "/v1/nodes", want=[dict] * 2, heads={"X-Nomad-Index": str(saved)})
    ask("GET", "/_emulator/requests", want={"Requests": [{"Condition": "restored"}]})
    ask("GET", "/_emulator/clock", want={"Now": "2026-01-01T00:00:01+00:00"})
    same(ask, "the first index after a restore as Nomad's", True, ask("PUT", "/_emulator/nodes", {"ID": C})["Index"] > later)
    ask("DELETE", "/_emulator/snapshots/kept")


def faults(ask):
    start(ask, TWO_NODES)
    rules = [
        {"Name": "query", "Query": {"prefix": "ab", "os": "*", "stale": None}, "Status": 501},
        {"Name": "header", "RequestHeaders": {"x-mine": "1"}, "Status": 502},
        {"Name": "body", "Method": "WRITE", "BodyPointer": "/name", "EqualTo": "refused", "Status": 503},
        {"Name": "after", "Path": "/v1/node/pools", "AfterWrite": True, "Status": 504},
        {"Name": "slow", "Path": "/v1/regions", "BytesPerSecond": 1000000},
    ]
    ask("PUT", "/_emulator/faults", rules, {"Faults": rules})
    ask("GET", "/_emulator/faults/check", status=417, like="query")
    pool = lambda method, name: ask.send(method, "/v1/node/pools", {"Name": name})[0]
    same(
        ask,
        "rules select by Query, RequestHeaders, WRITE, BodyPointer, EqualTo; AfterWrite",
        [501, 200, 200, 502, 200, 503, 503, 504, 200, 404],
        [
            *(ask.send("GET", "/v1/nodes?" + one)[0] for one in ("prefix=ab&os=true", "prefix=ab", "prefix=ab&os=true&stale")),
            *(ask.send("GET", "/v1/nodes", headers={"X-Mine": one})[0] for one in "12"),
            pool("PUT", "refused"),
            pool("POST", "refused"),
            pool("PUT", "written"),
            *(ask.send("GET", f"/v1/node/pool/{one}")[0] for one in ("written", "refused")),
        ],
    )
    ask("GET", "/_emulator/faults/check?name=after")
    ask("GET", "/_emulator/faults/check?name=slow", status=417, like="slow")
    ask("GET", "/_emulator/faults/check?name=none", status=417, like="none")
    ask("GET", "/v1/regions", want=["global"])
    ask("GET", "/_emulator/faults/check")
    ask("PUT", "/_emulator/faults", {"NoLeader": True})
    ask("GET", "/v1/nodes", status=500, want="No cluster leader")
    ask("GET", "/v1/nodes?stale", want=list, heads={"X-Nomad-Knownleader": "false"})


def journal(ask):
    start(ask, TWO_NODES)
    ask("PUT", "/v1/node/pools", {"name": "a"}, headers={"X-Mine": "1"})
    ask("POST", "/v1/node/pools?region=global", {"Name": "b"})
    ask("GET", "/v1/node/pool/c", status=404)
    for filters, count in [
        ({}, 3),
        ({"method": "WRITE"}, 2),
        ({"query": {"region": "*"}}, 1),
        ({"query": {"region": None}}, 2),
        ({"headers": {"x-mine": "1"}}, 1),
        ({"pointer": "/Name", "equals": "a"}, 1),
        ({"status": 500}, 0),
    ]:
        ask("GET", "/_emulator/requests/count?" + query(**filters), want={"Count": count})
    ask(
        "GET",
        "/_emulator/requests/check?status=404",
        want={"Requests": [{"Path": "/v1/node/pool/c", "Error": "node pool not found", "Condition": ""}]},
    )
    ask("GET", "/_emulator/requests/check?method=WRITE&count=2", want={"Requests": [{"Error": ""}] * 2})
    ask("GET", "/_emulator/requests/check?method=DELETE&count=0", want={"Requests": []})
    ask("GET", "/_emulator/requests/check?method=DELETE", status=417)
    ask("GET", "/_emulator/requests/check?method=WRITE&count=1", status=417, like="/v1/node/pools")
    ask("GET", "/_emulator/requests?query=x", status=400, like="query")


if __name__ == "__main__":
    parts = (
        clusters, versions, job_times, saved_output, small_calls, drains, history, steps, conditions, restores, faults, journal, routes,
        operations,
    )
    sys.exit(main(*parts))
