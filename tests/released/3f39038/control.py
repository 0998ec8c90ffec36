#!/usr/bin/env python3
"""Does a later version still have the routes of 3f39038, and what its control API added to 71344ee's?

    control.py http://127.0.0.1:4646

Needs a server with the default settings on this machine.
"""

import json
import re
import socket
import sys
import threading

from common.calls import (
    DURATION,
    INDEX,
    JOB,
    MAIN,
    MISSING,
    NUMBER,
    OTHER,
    ROOT,
    TIME,
    UNKNOWN,
    UUID,
    A,
    B,
    C,
    Conversation,
    Some,
    main,
    opened,
    same,
)
from common.routes import operations, routes
from common.steps import TWO_NODES, start


def clusters(ask):
    for name in (MAIN, OTHER):
        ask.send("DELETE", f"/_emulator/clusters/{name}", cluster=None)
    ask(
        "POST",
        f"/_emulator/clusters/{MAIN}",
        {"Seed": "empty", "Simulation": "auto", "Clock": {"Mode": "manual"}},
        {"Name": MAIN},
        cluster=None,
    )
    made = ask(
        "POST",
        f"/_emulator/clusters/{OTHER}",
        {"Seed": "empty", "Edition": "community", "Port": 0},
        {"Name": OTHER, "Host": str, "Address": re.compile(r"http://127\.0\.0\.1:\d+")},
    )
    own = Conversation(made["Address"])
    port = int(own.host.split(":")[1])
    same(ask, "a cluster's own port", {"Edition": "community", "Counts": {"Nodes": 0}}, own.send("GET", "/_emulator", cluster=None)[2])
    same(
        ask,
        "a cluster's own port: the guard",
        403,
        own.send("GET", "/_emulator", cluster=None, headers={"Origin": "http://elsewhere.example"})[0],
    )
    ask("GET", "/_emulator/clusters", want={"Clusters": Some({"Name": OTHER, "Address": made["Address"]})})
    ask("POST", "/_emulator/clusters/promises-wrong", {"Port": port}, status=409, like=str(port))
    ask("POST", "/_emulator/clusters/promises-wrong", {"Port": 70000}, status=400, like="Port")
    ask("DELETE", f"/_emulator/clusters/{OTHER}", want={"Name": OTHER})
    with socket.socket() as probe:
        same(ask, "the port of a removed cluster is closed", True, probe.connect_ex(("127.0.0.1", port)) != 0)
    ask("POST", f"/_emulator/clusters/{OTHER}", {"Seed": "empty", "Port": port}, {"Address": made["Address"]})
    ask("DELETE", f"/_emulator/clusters/{OTHER}", want={"Name": OTHER})


def pages(ask):
    html = re.compile(r"text/html;.*")
    ask("GET", "/_emulator/seeds", want={"Seeds": ["demo", "empty"], "Default": "demo"}, cluster=None)
    ask("GET", "/_emulator/docs", want=re.compile(r'.*href="/_emulator/docs/control-api\.md".*', re.DOTALL), heads={"Content-Type": html})
    ask(
        "GET",
        "/_emulator/docs/settings.md",
        want=re.compile(r"# .*Http:Port.*", re.DOTALL),
        heads={"Content-Type": "text/plain; charset=utf-8"},
    )
    ask("GET", "/_emulator/docs/nothing.md", status=404, like="nothing.md")
    ask("GET", "/", status=302, headers={"Accept": "text/html"}, heads={"Location": "/_emulator/ui/"})
    ask("GET", "/", status=307, heads={"Location": "/ui/"})
    safe = {
        "Content-Type": html,
        "Content-Security-Policy": re.compile(r".*default-src 'self'.*frame-ancestors 'none'.*"),
        "X-Content-Type-Options": "nosniff",
    }
    page = ask.send("GET", "/_emulator/ui/")[2]
    ask("GET", "/_emulator/ui/", heads=safe, headers={"Sec-Fetch-Site": "cross-site"})
    ask(
        "GET",
        "/_emulator/ui/" + re.search(r'<script[^>]* src="([^"]+)"', page)[1].split("/")[-1],
        heads={"Content-Type": re.compile("text/javascript.*")},
    )
    ask("GET", "/swagger/index.html", heads={"Content-Type": html})
    for path in ("/_emulator/feed", "/_emulator/seeds", "/_emulator/docs", "/_emulator/requests/watchers", "/_emulator/health/"):
        ask("GET", path, status=403, want={"Errors": list}, headers={"Origin": "http://elsewhere.example"})
    ask("POST", "/_emulator/rehearse", {}, status=403, headers={"Host": "elsewhere.example"})
    same(ask, "no header Server", None, ask.send("GET", "/v1/nodes")[1].get("Server"))


def bodies(ask):
    start(ask, {})
    text = '// nodes\r\n{"Nodes": [{"ID": "' + A + '", /* here */ "Name": "Zoë", "Status": "Ready",},],}'
    for encoded in (text.encode("utf-8-sig"), text.encode("utf-16"), text.encode("utf-16-be")):
        ask("PUT", "/_emulator/state", encoded, INDEX, headers={"Content-Type": "application/x-www-form-urlencoded"})
        ask("GET", "/v1/nodes", want=[{"Name": "Zoë", "Status": "ready"}])
    ask("PUT", "/_emulator/state", text.encode("cp1252"), status=400, like="UTF-8")
    ask("PUT", "/_emulator/nodes", {"Staus": "ready"}, {"Index": int, "Nodes": list, "Warnings": [re.compile("Staus: .*Status.*")]})
    ask("PUT", "/_emulator/state", b'{"Nodes": [], "Nodes": []}', {"Index": int, "Warnings": [re.compile("Nodes: .*")]})
    ask("PUT", "/_emulator/nodes", {"Name": "right"}, {"Warnings": MISSING})
    ask("POST", "/_emulator/reset", {"Simulation": "Manual", "Edition": "Community"}, INDEX)
    ask("GET", "/_emulator", want={"Simulation": "manual", "Edition": "community"})


def seeds(ask):
    method = {
        "Name": "ci",
        "Type": "OIDC",
        "TokenLocality": "local",
        "MaxTokenTTL": 3600 * 10**9,
        "Config": {"OIDCClientID": "id", "OIDCClientSecret": "hush"},
    }
    start(
        ask,
        {
            "Nodes": [{"ID": A, "Status": "ready"}],
            "Fill": True,
            "Fleet": {"Count": 2, "NodePool": "far", "Template": {"Name": "edge", "NodeClass": "small"}},
            "Namespaces": [{"Name": "prod"}],
            "Variables": [{"Namespace": "prod", "Path": "a/b", "Items": {"password": "example"}}],
            "Jobs": [{"Job": JOB}],
            "ACL": {
                "Tokens": [{"Type": "management", "SecretID": ROOT}],
                "AuthMethods": [method],
                "BindingRules": [{"AuthMethod": "ci", "BindType": "management"}],
            },
        },
        Acl=True,
    )
    root = {"X-Nomad-Token": ROOT}
    ask("GET", f"/v1/node/{A}", want={"Drivers": {"docker": {"Healthy": True}}, "HTTPAddr": re.compile(r"127\..*")}, headers=root)
    ask(
        "GET",
        "/v1/node/pool/far/nodes",
        want=[{"Name": re.compile("edge-0000[12]"), "NodeClass": "small", "Status": "ready"}] * 2,
        headers=root,
    )
    ask("GET", "/v1/var/a/b?namespace=prod", want={"Items": {"password": "example"}}, headers=root)
    ask("GET", "/v1/acl/auth-method/ci", want={"MaxTokenTTL": "1h0m0s"}, headers=root)
    ask("GET", "/v1/acl/binding-rules", want=[{"ID": UUID, "AuthMethod": "ci"}], headers=root)
    ask("GET", "/v1/job/web/allocations", want=[{"NodeID": A}] * 2, headers=root)
    plain = ask(
        "GET",
        "/_emulator/state",
        want={
            "Variables": [{"Path": "a/b", "Items": None}],
            "TableIndexes": {"Variables": int},
            "ACL": {
                "AuthMethodsIndex": int,
                "BindingRulesIndex": int,
                "AuthMethods": [{"Name": "ci"}],
                "BindingRules": [{"AuthMethod": "ci"}],
            },
        },
    )
    same(ask, "GET /_emulator/state has no secrets", [], [one for one in ("hush", ROOT, '"example"') if one in json.dumps(plain)])
    ask("PUT", "/_emulator/state", plain, INDEX)
    ask(
        "GET",
        "/_emulator/state?secrets=true",
        want={"Variables": [{"Items": {"password": "example"}}], "ACL": {"AuthMethods": [{"Config": {"OIDCClientSecret": "hush"}}]}},
    )
    listed, allocs, job = (ask("GET", path, headers=root) for path in ("/v1/nodes", f"/v1/node/{A}/allocations", "/v1/job/web"))
    start(ask, {"Nodes": listed, "Jobs": [job], "Allocs": allocs})
    ask("GET", f"/v1/node/{A}/allocations", want=Some(*({"ID": one["ID"]} for one in allocs)))
    ask("PUT", "/_emulator/state", {"Fleet": {"Count": 100001}}, status=400, like="Fleet.Count")
    members = ["Fill", "Fleet", "Variables", "JobHistories", "JobSubmissions", "ScalingEvents", "ScalingPolicies", "Services"]
    ask("GET", "/_emulator/schema/seed.json", want={"properties": dict.fromkeys(members, dict)})


def clocks(ask):
    start(ask, TWO_NODES)
    ask("PUT", "/v1/jobs", {"Job": JOB})
    ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "pending"}] * 2)  # without an advance by 0s
    due = "2026-01-01T00:00:00.2+00:00"
    ask("GET", "/_emulator/clock", want={"Next": due})
    ask("GET", "/_emulator", want={"Clock": {"Next": due}})
    ask("POST", "/_emulator/clock/advance", {"To": "next", "By": "100ms"}, {"Index": int, "Now": "2026-01-01T00:00:00.1+00:00"})
    ask("POST", "/_emulator/clock/advance", {"To": "next"}, {"Index": int, "Now": due})
    ask("GET", "/v1/job/web/allocations", want=[{"ClientStatus": "running"}] * 2)
    ask("POST", "/_emulator/clock/advance", {"To": "last"}, status=400, like="To")
    ask("POST", "/_emulator/clock/advance", {"By": "87841h"}, status=400, like="87840h")


def watchers(ask):
    start(ask, TWO_NODES)
    index = ask.send("GET", "/v1/nodes")[1]["X-Nomad-Index"]
    waiting = threading.Thread(target=ask.send, args=("GET", f"/v1/nodes?index={index}&wait=30s"))
    waiting.start()
    ask(
        "GET",
        "/_emulator/requests/watchers?path=/v1/node*&count=1&timeout=20s",
        want={"Watchers": [{"Path": "/v1/nodes", "Query": f"index={index}&wait=30s"}]},
    )
    ask("GET", "/_emulator/requests/watchers?count=2&timeout=50ms", status=408, like="1 of 2")
    ask("GET", "/_emulator/requests/watchers?path=/v1/jobs&timeout=50ms", status=408, like="0 of 1")
    ask("GET", "/_emulator/requests/watchers?count=x", status=400, like="count")
    ask("PUT", "/_emulator/nodes", {"ID": C}, INDEX)
    waiting.join()


def rehearsals(ask):
    start(ask, {**TWO_NODES, "Jobs": [JOB], "Allocs": [{"JobID": "web", "NodeID": A, "ClientStatus": "running", "Healthy": True}] * 2})
    ask("POST", "/_emulator/clock/advance", {"By": "1m"})
    before, group = ask("GET", "/_emulator/state"), {"Namespace": "default", "JobID": "web", "TaskGroup": "g"}
    ask(
        "POST",
        "/_emulator/rehearse",
        {"Filter": 'NodeClass == "old"', "Deadline": "1h", "IgnoreSystemJobs": True, "Longest": "24h"},
        {
            "Nodes": 1,
            "Finished": True,
            "Duration": DURATION,
            "Jobs": [{**group, "Before": 2, "Lowest": int, "After": 2, "TimeBelow": DURATION, "Unplaced": ""}],
            "Timeline": Some({**group, "After": "0s", "Running": 2}),
        },
    )
    ask(
        "POST",
        "/_emulator/rehearse",
        {"Nodes": [A, B], "Deadline": "1m"},
        {"Nodes": 2, "Jobs": [{"Before": 2, "Lowest": 0, "After": 0, "Unplaced": re.compile(".+")}]},
    )
    ask("POST", "/_emulator/rehearse", {"Nodes": [A], "Longest": "1ms"}, {"Finished": False})
    ask("GET", "/_emulator/state", want=before)
    for body, like in [
        ({}, "Filter"),
        ({"Filter": "Name == none"}, "Filter"),
        ({"Filter": "(("}, "Filter"),
        ({"Nodes": [UNKNOWN]}, "Nodes[0]"),
        ({"Nodes": [A], "Deadline": "soon"}, "Deadline"),
        ({"Nodes": [A], "Longest": "87841h"}, "Longest"),
    ]:
        ask("POST", "/_emulator/rehearse", body, status=400, like=like)


def feeds(ask):
    start(ask, {**TWO_NODES, "Jobs": [JOB], "Allocs": [{"JobID": "web", "NodeID": A, "ClientStatus": "running"}] * 2})
    ask("PUT", f"/v1/node/{A}/drain", {"DrainSpec": {"Deadline": 3600 * 10**9}})
    ask("PUT", f"/_emulator/node/{B}/silence", {"Silent": True})
    ask("PUT", "/_emulator/faults", {"Name": "slow", "Path": "/v1/none", "Delay": "1ms"})
    ask("PUT", "/_emulator/snapshots/kept")
    ask("GET", "/v1/there/is/nothing?x=1", status=404)
    with opened(ask, "GET", "/_emulator/feed") as feed:
        same(
            ask,
            "GET /_emulator/feed",
            {
                "Index": int,
                "Cluster": {"Version": str, "Edition": "enterprise", "Simulation": "auto", "Acl": False},
                "Clock": {"Mode": "manual", "Scale": 1, "Now": TIME, "Next": TIME},
                "Nodes": Some(
                    {
                        "ID": A,
                        "Name": "a",
                        "NodePool": "default",
                        "Datacenter": "dc1",
                        "NodeClass": "old",
                        "State": "draining",
                        "Silent": False,
                        "Allocs": 2,
                        "Load": NUMBER,
                    },
                    {"ID": B, "State": "ready", "Silent": True},
                ),
                "Drains": [{"ID": A, "Name": "a", "Moved": 0, "Remaining": 2, "Started": TIME, "Deadline": "2026-01-01T01:00:00+00:00"}],
                "Jobs": [
                    {
                        "Namespace": "default",
                        "ID": "web",
                        "Type": "service",
                        "Status": "running",
                        "Stop": False,
                        "Desired": 2,
                        "Running": 2,
                        "Starting": int,
                        "Queued": 0,
                        "Failed": 0,
                    }
                ],
                "Requests": Some(
                    {
                        "Sequence": int,
                        "Time": TIME,
                        "Method": "PUT",
                        "Target": f"/v1/node/{A}/drain",
                        "Status": 200,
                        "Duration": NUMBER,
                        "Fault": "",
                    }
                ),
                "FirstRequest": int,
                "UnknownRequests": {"GET /v1/there/is/nothing": 1},
                "Faults": [{"Name": "slow", "Matched": 0, "Applied": 0}],
                "Snapshots": [{"Name": "kept", "Index": int}],
                "Clusters": Some(MAIN),
            },
            json.loads(feed.readline()),
        )
        ask("DELETE", f"/_emulator/node/{B}")
        ask("DELETE", "/v1/job/web?purge=true")
        later = {}
        while not {"RemovedNodes", "RemovedJobs"} <= later.keys():  # ends with the timeout of the connection
            later.update(json.loads(feed.readline()))
        same(
            ask,
            "GET /_emulator/feed, later lines",
            {"Index": int, "RemovedNodes": [B], "RemovedJobs": [{"Namespace": "default", "ID": "web"}], "Cluster": MISSING},
            later,
        )
    ask("DELETE", "/_emulator/snapshots/kept")


if __name__ == "__main__":
    sys.exit(main(clusters, pages, bodies, seeds, clocks, watchers, rehearsals, feeds, routes, operations))
