#!/usr/bin/env python3
"""Does a later version's control API still do what 71344ee's did?

    control.py http://127.0.0.1:4646

Some 190 calls, which together send every member that a body under /_emulator can have and look at every member of the answers. Expected
are the status, the members with their kinds, and the values on which a program would depend; members that are new are let pass.
Everything happens in clusters of its own, which are removed in the end: what else the server holds stays as it is. It needs a server
with the settings as they are by default, on this machine. Standard library alone; exit code 0 when all pass.
"""

import re
import sys
import threading

from common.calls import DURATION, INDEX, JOB, MAIN, MISSING, NUMBER, OTHER, ROOT, SUITE, TIME, UNKNOWN, UUID, A, B, C, Some, main

CLOCK = {"Mode": str, "Scale": NUMBER, "Now": TIME}


def clusters(ask):
    for name in (MAIN, OTHER):  # of an earlier run that was broken off
        ask.send("DELETE", f"/_emulator/clusters/{name}", cluster=None)
    host = re.compile(re.escape(f"{MAIN}.localhost") + r":\d+")
    one = {"Name": MAIN, "Host": host, "Address": re.compile(f"http://{host.pattern}")}
    ask(
        "POST",
        f"/_emulator/clusters/{MAIN}",
        {
            "Seed": "empty",
            "Simulation": "manual",
            "Edition": "community",
            "Acl": False,
            "Clock": {"Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:00:00Z"},
        },
        one,
        cluster=None,
    )
    ask(
        "GET",
        "/_emulator",
        want={
            "Edition": "community",
            "Simulation": "manual",
            "Acl": False,
            "Clock": {"Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:00:00+00:00"},
        },
    )
    ask("POST", f"/_emulator/clusters/{MAIN}", {}, status=409, like=MAIN, cluster=None)
    ask("POST", f"/_emulator/clusters/{OTHER}", want={"Name": OTHER, "Host": str, "Address": str})
    ask("GET", "/_emulator/clusters", want={"Clusters": Some(one, {"Name": OTHER, "Host": str, "Address": str})}, cluster=None)
    ask("GET", "/_emulator/clusters", want={"Clusters": Some(one)})
    ask("GET", "/v1/nodes", want=[], cluster=None, headers={"Host": f"{MAIN}.localhost"})
    ask("POST", "/_emulator/clusters/no_name", {}, status=400, like="no_name", cluster=None)
    ask("POST", "/_emulator/clusters/promises-wrong", {"Seed": "nothing", "Colour": 1}, status=400, cluster=None)
    ask("GET", "/v1/nodes", status=404, cluster="promises-none", want=None)
    ask("DELETE", f"/_emulator/clusters/{OTHER}", want={"Name": OTHER})
    ask("DELETE", f"/_emulator/clusters/{OTHER}", status=404, like=OTHER)


def basics(ask):
    ask(
        "GET",
        "/_emulator",
        want={
            "Version": str,
            "Edition": str,
            "Simulation": str,
            "Acl": bool,
            "Index": int,
            "Counts": {"Nodes": 0, "NodePools": 2},
            "Clock": CLOCK,
            "Uptime": DURATION,
            "Requests": {"Count": int, "Unknown": dict},
            "Links": Some(
                "/v1/nodes",
                "/_emulator/health",
                "/_emulator/reset",
                "/_emulator/state",
                "/_emulator/nodes",
                "/_emulator/clock",
                "/_emulator/faults",
                "/_emulator/requests",
            ),
        },
    )
    ask("GET", "/_emulator/health", want={"Status": "ok"})
    ask("GET", "/_emulator/nothing", status=404)
    ask("DELETE", "/_emulator/reset", status=405, heads={"Allow": "POST"})
    ask("GET", "/_emulator", status=403, headers={"Origin": "http://elsewhere.example"})
    ask("GET", "/_emulator", status=403, headers={"Sec-Fetch-Site": "cross-site"})
    ask("GET", "/_emulator", status=403, headers={"Host": "elsewhere.example"})
    ask("GET", "/v1/there/is/nothing", status=404)
    ask("GET", "/_emulator", want={"Requests": {"Unknown": {"GET /v1/there/is/nothing": 1}}})


def resets(ask):
    ask("POST", "/_emulator/reset", {"Seed": "demo", "Simulation": "auto", "Edition": "enterprise", "Acl": True}, INDEX)
    ask("GET", "/_emulator", want={"Edition": "enterprise", "Simulation": "auto", "Acl": True, "Counts": {"Nodes": 12, "NodePools": 4}})
    ask("GET", "/v1/nodes", status=403)
    ask("POST", "/_emulator/reset", {"Seed": "empty", "Simulation": "manual", "Edition": "community", "Acl": False}, INDEX)
    ask("GET", "/v1/nodes", want=[])
    ask("POST", "/_emulator/reset", None, INDEX)
    ask("POST", "/_emulator/reset", {"seed": "empty"}, INDEX)
    ask("POST", "/_emulator/reset", {"Seed": "nothing"}, status=400, like="nothing")
    ask("POST", "/_emulator/reset", {"Simulation": "often", "Edition": "gold"}, status=400, like="auto, manual")
    ask("POST", "/_emulator/reset", {"Sed": "empty"}, status=400, like="Sed")
    ask("POST", "/_emulator/reset", b"{", status=400)


def states(ask):
    seed = {
        "$schema": "http://localhost:4646/_emulator/schema/seed.json",
        "NodePools": [{"Name": "gpu", "Description": "Machines with accelerators", "Meta": {"team": "research"}}],
        "Nodes": [{"ID": A, "Name": "gpu-1", "NodePool": "gpu", "Status": "ready"}, {"Name": "web-1"}],
        "Namespaces": [{"Name": "prod", "Description": "Production"}],
        "Jobs": [{**JOB, "NodePool": "gpu", "Namespace": "prod"}],
        "Allocs": [{"JobID": "web", "Namespace": "prod", "NodeID": A, "ClientStatus": "running"}],
        "ACL": {
            "Policies": [{"Name": "read-nodes", "Description": "Look", "Rules": 'node { policy = "read" }'}],
            "Roles": [{"Name": "reader", "Description": "Reads", "Policies": [{"Name": "read-nodes"}]}],
            "Tokens": [
                {"Name": "root", "Type": "management", "SecretID": ROOT, "Global": True},
                {"Name": "suite", "Type": "client", "Roles": [{"Name": "reader"}], "Policies": ["read-nodes"], "SecretID": SUITE},
            ],
        },
    }
    ask("PUT", "/_emulator/state", seed, INDEX)
    whole = {
        "Index": int,
        "Identity": {"ServerID": UUID, "SigningKeyID": UUID},
        "TableIndexes": {
            name: int for name in ("Nodes", "NodePools", "Allocs", "Jobs", "JobSummaries", "Evals", "Deployments", "Namespaces")
        },
        "NodePools": Some({"Name": "gpu", "Meta": {"team": "research"}}, {"Name": "all"}, {"Name": "default"}),
        "Nodes": Some(
            {"ID": A, "Name": "gpu-1", "NodePool": "gpu", "Status": "ready", "SecretID": ""},
            {"ID": UUID, "Name": "web-1", "Datacenter": "dc1", "Status": "initializing"},
        ),
        "Jobs": [{"ID": "web", "Namespace": "prod"}],
        "JobSummaries": [{"JobID": "web"}],
        "Allocs": [{"ID": UUID, "NodeID": A, "ClientStatus": "running", "Name": "web.g[0]"}],
        "Evals": list,
        "Deployments": list,
        "Namespaces": Some({"Name": "prod"}, {"Name": "default"}),
        "SchedulerConfiguration": dict,
        "AutopilotConfiguration": dict,
        "ACL": {
            "BootstrapIndex": int,
            "PoliciesIndex": int,
            "TokensIndex": int,
            "RolesIndex": int,
            "Policies": [{"Name": "read-nodes"}],
            "Roles": [{"ID": UUID, "Name": "reader"}],
            "Tokens": Some({"Name": "root", "SecretID": "", "AccessorID": UUID}),
        },
    }
    ask("GET", "/_emulator/state", want=whole)
    told = ask(
        "GET",
        "/_emulator/state?secrets=true",
        want={
            "Nodes": Some({"ID": A, "SecretID": UUID}),
            "ACL": {"Tokens": Some({"Name": "root", "SecretID": ROOT}, {"Name": "suite", "SecretID": SUITE})},
        },
    )
    ask("GET", "/_emulator/state?secrets=perhaps", status=400, like="secrets")
    ask("PUT", "/_emulator/state", told, {"Index": told.get("Index")})
    ask("GET", "/_emulator/state?secrets=true", want=told)
    plain = ask("GET", "/_emulator/state?secrets=false", want={"Nodes": list})
    ask("PUT", "/_emulator/state", plain, {"Index": told.get("Index")})
    ask("GET", "/_emulator/state?secrets=true", want=told)
    ask("POST", "/_emulator/reset", {"Acl": True}, INDEX)
    ask("PUT", "/_emulator/state", seed, INDEX)
    ask("GET", "/v1/nodes", want=Some({"ID": A}), headers={"X-Nomad-Token": SUITE})
    ask("GET", "/v1/acl/token/self", want={"Name": "root", "Type": "management"}, headers={"X-Nomad-Token": ROOT})
    ask("PUT", "/v1/acl/bootstrap", status=400)
    ask("POST", "/_emulator/reset", {"Acl": False}, INDEX)
    ask("PUT", "/_emulator/state", {"nodepools": [{"name": "gpu"}], "nodes": [{"name": "n", "nodepool": "gpu"}]}, INDEX)
    ask("GET", "/v1/node/pool/gpu/nodes", want=[{"Name": "n"}])
    ask("PUT", "/_emulator/state", {}, INDEX)
    ask("GET", "/v1/nodes", want=[])
    ask(
        "PUT",
        "/_emulator/state",
        {"Nodes": [{"NodeResources": {"Cpu": {"CpuShares": "many"}}}]},
        status=400,
        like="Nodes[0].NodeResources.Cpu.CpuShares",
    )
    ask("PUT", "/_emulator/state", {"Nods": []}, status=400, like="Nods")
    ask(
        "GET",
        "/_emulator/schema/seed.json",
        want={"$schema": str, "properties": {name: dict for name in ("$schema", *told)}, "$defs": {"Node": dict}},
        heads={"Content-Type": "application/schema+json"},
    )


def nodes(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    first = ask(
        "PUT",
        "/_emulator/nodes",
        {
            "ID": A,
            "Name": "web-1",
            "Datacenter": "dc2",
            "NodePool": "gpu",
            "NodeClass": "big",
            "Status": "ready",
            "Meta": {"rack": "r1"},
            "Attributes": {"kernel.name": "linux"},
            "AMemberOfANewerNomad": 1,
        },
        {"Index": int, "Nodes": [{"ID": A, "SecretID": UUID}]},
    )
    ask(
        "GET",
        f"/v1/node/{A}",
        want={
            "Name": "web-1",
            "Datacenter": "dc2",
            "NodePool": "gpu",
            "NodeClass": "big",
            "Status": "ready",
            "Meta": {"rack": "r1"},
            "Attributes": {"kernel.name": "linux"},
            "SecretID": "",
        },
    )
    ask("GET", "/v1/node/pool/gpu", want={"Name": "gpu"})
    ask(
        "PUT",
        "/_emulator/nodes",
        [{"ID": B, "Name": "web-2"}, {"Name": "web-3"}],
        {"Index": int, "Nodes": [{"ID": B, "SecretID": UUID}, {"ID": UUID, "SecretID": UUID}]},
    )
    ask(
        "PUT",
        "/_emulator/nodes",
        {"Nodes": [{"ID": C, "Status": "ready"}], "Fill": True},
        {"Index": int, "Nodes": [{"ID": C, "SecretID": UUID}]},
    )
    ask(
        "GET",
        f"/v1/node/{C}",
        want={
            "Drivers": {"docker": {"Detected": True, "Healthy": True}},
            "NodeResources": {"Cpu": {"CpuShares": int}, "Memory": {"MemoryMB": int}, "Disk": {"DiskMB": int}},
            "Attributes": {"kernel.name": str},
            "SchedulingEligibility": "eligible",
        },
    )
    ask("PUT", f"/v1/node/{A}/eligibility", {"Eligibility": "ineligible"})
    ask(
        "PUT",
        "/_emulator/nodes",
        {"ID": A, "Name": "web-1", "Datacenter": "dc3", "Status": "down"},
        {"Nodes": [{"ID": A, "SecretID": (first.get("Nodes") or [{}])[0].get("SecretID")}]},
    )
    ask("GET", f"/v1/node/{A}", want={"Datacenter": "dc3", "Status": "ready", "SchedulingEligibility": "ineligible"})
    ask("PUT", "/_emulator/nodes", {"ID": A, "SecretID": UNKNOWN}, status=400)
    ask(
        "PUT",
        "/_emulator/nodes",
        [{"ID": "short"}, {"Status": "well"}, {"SchedulingEligibility": "perhaps"}, {"NodePool": "all"}],
        status=400,
        like="Nodes[1].Status",
    )
    ask("PUT", "/_emulator/nodes", [{"ID": B}, {"ID": B}], status=400)
    ask("PUT", "/_emulator/nodes", {"Nodes": [], "Fil": True}, status=400, like="Fil")
    ask("PUT", "/_emulator/nodes", status=400)
    view = {"ID": A, "Name": "web-1", "Status": "ready", "Silent": False, "Reachable": True, "LastHeartbeat": None}
    ask("GET", f"/_emulator/node/{A}", want={**view, "LastHeartbeat": (str, type(None))})
    ask("GET", f"/_emulator/node/{A.upper()}", want={"ID": A})
    ask("GET", f"/_emulator/node/{A[:8]}", status=400, like=A[:8])
    ask("GET", f"/_emulator/node/{UNKNOWN}", status=404)
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "down"}, INDEX)
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "down"}, {"Index": 0})
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "disconnected"}, INDEX)
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "ready"}, INDEX)
    ask("GET", f"/v1/node/{A}", want={"Status": "initializing", "Events": Some({"Message": "Node reregistered by heartbeat"})})
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "initializing"}, {"Index": 0})
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "well"}, status=400, like="initializing, ready, down, disconnected")
    ask(
        "PUT",
        f"/_emulator/node/{A}/events",
        [
            {"Message": "disk full", "Subsystem": "Storage", "Details": {"volume": "data"}, "Timestamp": "2025-12-31T23:00:00Z"},
            {"Message": "again"},
        ],
        INDEX,
    )
    ask(
        "GET",
        f"/v1/node/{A}",
        want={
            "Events": Some(
                {"Message": "disk full", "Subsystem": "Storage", "Details": {"volume": "data"}, "Timestamp": "2025-12-31T23:00:00Z"},
                {"Message": "again", "Timestamp": "2026-01-01T00:00:00Z"},
            )
        },
    )
    ask("PUT", f"/_emulator/node/{A}/events", [{"Message": ""}], status=400, like="[0].Message")
    ask("PUT", f"/_emulator/node/{A}/heartbeat", {}, INDEX)
    ask("PUT", f"/_emulator/node/{A}/silence", {"Silent": True}, {**view, "Silent": True, "LastHeartbeat": TIME})
    ask("PUT", f"/_emulator/node/{A}/heartbeat", status=409)
    ask("PUT", f"/_emulator/node/{A}/expire", None, INDEX)
    ask(
        "GET",
        f"/v1/node/{A}",
        want={"Status": "down", "Events": Some({"Message": "Node heartbeat missed"}), "LastMissedHeartbeatIndex": int},
    )
    ask("PUT", f"/_emulator/node/{A}/expire", {}, {"Index": 0})
    ask("PUT", f"/_emulator/node/{A}/silence", {"Silent": False}, {"Silent": False})
    ask("PUT", f"/_emulator/node/{A}/silence", {}, status=400, like="Silent")
    ask("PUT", f"/_emulator/node/{A}/reachable", {"Reachable": False}, {"Reachable": False})
    ask("PUT", f"/_emulator/node/{A}/reachable", {"Reachable": True}, {"Reachable": True})
    ask("PUT", f"/_emulator/node/{A}/reachable", {"Reachable": 1}, status=400, like="Reachable")
    ask("DELETE", f"/_emulator/node/{A}", want=INDEX)
    ask("DELETE", f"/_emulator/node/{A}", status=404)
    ask("GET", f"/v1/node/{A}", status=404)


def fleets(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    ask(
        "POST",
        "/_emulator/nodes/scale",
        {"Count": 20, "Template": {"Datacenter": "dc2", "NodeClass": "big"}, "Pools": {"default": 3, "gpu": 1}},
        {"Index": int, "Count": 20, "Added": 20, "Removed": 0},
    )
    ask(
        "GET",
        "/v1/nodes",
        want=Some({"Name": "fleet-00001", "Datacenter": "dc2", "NodeClass": "big", "Status": "ready"}, {"Name": "fleet-00020"}),
    )
    ask("POST", "/_emulator/nodes/scale", {"Count": 3}, {"Index": int, "Count": 3, "Added": 0, "Removed": 17})
    ask("GET", "/v1/nodes", want=[{"Name": re.compile(r"fleet-0000[123]")}] * 3)
    ask("POST", "/_emulator/nodes/scale", {"Count": 4, "Template": {"Name": "edge", "NodePool": "far"}}, {"Added": 1})
    ask("GET", "/v1/node/pool/far/nodes", want=[{"Name": "edge-00004"}])
    ask("POST", "/_emulator/nodes/scale", {"Count": -1}, status=400, like="Count")
    ask("POST", "/_emulator/nodes/scale", {"Count": 5, "Template": {"ID": A}}, status=400, like="Template.ID")
    ask("POST", "/_emulator/nodes/scale", {"Count": 5, "Pools": {"all": 1}}, status=400, like="Pools")
    ask("POST", "/_emulator/nodes/scale", {"Count": 0}, {"Count": 0, "Removed": 4})


def allocations(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    ask("PUT", "/_emulator/nodes", {"Nodes": [{"ID": A, "Status": "ready"}, {"ID": B, "Status": "ready"}], "Fill": True}, INDEX)
    alloc, evaluation, deployment, before = (f"a110c000-0000-4000-8000-00000000000{i}" for i in (1, 2, 3, 4))
    ask(
        "PUT",
        "/_emulator/allocations",
        {"Job": JOB, "NodeID": A, "ClientStatus": "running", "Healthy": True},
        {"Index": int, "Allocations": [{"ID": UUID, "Name": "web.g[0]"}]},
    )
    full = {
        "ID": alloc,
        "Namespace": "default",
        "JobID": "web",
        "TaskGroup": "g",
        "Name": "web.g[7]",
        "NodeID": B,
        "EvalID": evaluation,
        "DeploymentID": deployment,
        "PreviousAllocation": before,
        "DesiredStatus": "stop",
        "DesiredDescription": "enough",
        "ClientStatus": "failed",
        "ClientDescription": "broken",
        "Healthy": False,
        "CreateTime": 1767225600000000000,
    }
    ask(
        "PUT",
        "/_emulator/allocations",
        [full, {"JobID": "web", "NodeID": B}],
        {"Index": int, "Allocations": [{"ID": alloc, "Name": "web.g[7]"}, {"ID": UUID, "Name": "web.g[1]"}]},
    )
    stored = {name: value for name, value in full.items() if name != "Healthy"}
    ask("GET", f"/v1/allocation/{alloc}", want={**stored, "DeploymentStatus": {"Healthy": False}, "Job": {"ID": "web"}})
    ask(
        "GET", f"/v1/node/{B}/allocations", want=Some({"ClientStatus": "pending", "DesiredStatus": "run", "EvalID": UUID, "TaskGroup": "g"})
    )
    ask("PUT", "/_emulator/allocations", {"JobID": "none", "NodeID": A}, status=400, like="JobID")
    ask("PUT", "/_emulator/allocations", [{"JobID": "web", "NodeID": UNKNOWN}], status=400, like="NodeID")
    ask("PUT", "/_emulator/allocations", {"JobID": "web", "NodeID": A, "Node": 1}, status=400, like="Node")
    ask("PUT", f"/_emulator/node/{B}/client", {"Step": "run"}, INDEX)
    ask("GET", f"/v1/node/{B}/allocations", want=Some({"Name": "web.g[1]", "ClientStatus": "running"}))
    ask("PUT", f"/_emulator/node/{B}/client", {"Step": "run"}, {"Index": 0})
    ask("PUT", f"/_emulator/node/{B}/client", {"Step": "stop"}, {"Index": 0})
    ask("PUT", f"/_emulator/node/{A}/client", {"Step": "set", "Job": "web", "ClientStatus": "failed"}, INDEX)
    ask("GET", f"/v1/node/{A}/allocations", want=[{"ClientStatus": "failed"}])
    ask("PUT", f"/_emulator/node/{A}/client", {"Step": "set", "ClientStatus": "odd"}, status=400, like="Job")
    ask("PUT", f"/_emulator/node/{A}/client", {"Step": "walk"}, status=400, like="run, stop, set")
    ask("PUT", f"/_emulator/node/{A}/status", {"Status": "down"}, INDEX)
    ask("PUT", f"/_emulator/node/{A}/client", {"Step": "run"}, status=400)


def clocks(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    ask("GET", "/_emulator/clock", want={"Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:00:00+00:00"})
    ask("POST", "/_emulator/clock/advance", {"By": "90s"}, {"Index": int, "Mode": "manual", "Scale": 1, "Now": "2026-01-01T00:01:30+00:00"})
    ask("POST", "/_emulator/clock/advance", {"By": "0s"}, {"Now": "2026-01-01T00:01:30+00:00"})
    ask("POST", "/_emulator/clock/advance", {"By": "soon"}, status=400, like="soon")
    ask("PUT", "/_emulator/clock", {"Now": "2026-02-01T00:00:00Z"}, {"Index": int, "Mode": "manual", "Now": "2026-02-01T00:00:00+00:00"})
    ask("PUT", "/_emulator/clock", {"Now": "2026-01-01T00:00:00Z"}, status=400)
    ask("PUT", "/_emulator/clock", {"Mode": "scaled", "Scale": 60}, {"Mode": "scaled", "Scale": 60, "Now": TIME})
    ask("PUT", "/_emulator/clock", {"Mode": "real"}, {"Mode": "real"})
    ask("PUT", "/_emulator/clock", {"Mode": "fast", "Scale": 0}, status=400, like="real, scaled, manual")


def snapshots(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    ask("PUT", "/_emulator/nodes", {"ID": A, "Name": "kept"}, INDEX)
    kept = ask("PUT", "/_emulator/snapshots/before", None, {"Name": "before", "Index": int})
    ask("GET", "/_emulator/snapshots", want={"Snapshots": [kept]})
    ask("DELETE", f"/_emulator/node/{A}", want=INDEX)
    ask("GET", "/_emulator/snapshots/before", want={"Index": kept.get("Index"), "Nodes": [{"ID": A, "SecretID": ""}]})
    ask("GET", "/_emulator/snapshots/before?secrets=true", want={"Nodes": [{"SecretID": UUID}]})
    ask("POST", "/_emulator/snapshots/before/restore", None, {"Index": kept.get("Index")})
    ask("GET", "/v1/nodes", want=[{"ID": A}])
    ask("POST", "/_emulator/snapshots/none/restore", status=404, like="none")
    ask("PUT", "/_emulator/snapshots/no%20name", status=400)
    ask("DELETE", "/_emulator/snapshots/before", want={"Index": kept.get("Index")})
    ask("DELETE", "/_emulator/snapshots/before", status=404)


def wrong_answers(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    ask(
        "PUT",
        "/_emulator/state",
        {"Nodes": [{"ID": A}], "ACL": {"Tokens": [{"AccessorID": B, "SecretID": ROOT, "Name": "root", "Type": "management"}]}},
        INDEX,
    )
    answers = {
        "Name": "busy",
        "Method": "get",
        "Path": "/v1/node/*",
        "Token": B,
        "Probability": 1,
        "Skip": 1,
        "Count": 1,
        "Delay": "10ms",
        "Jitter": "5ms",
        "Status": 503,
        "Text": "busy",
        "Headers": {"Retry-After": "1"},
    }
    shown = {**answers, "Probability": MISSING, "Matched": 0, "Applied": 0}
    ask("PUT", "/_emulator/faults", answers, {"Faults": [shown]})
    token = {"X-Nomad-Token": ROOT}
    ask("GET", f"/v1/node/{A}", want={"ID": A})
    ask("GET", f"/v1/node/{A}", want={"ID": A}, headers=token)
    ask("GET", f"/v1/node/{A}", status=503, want="busy", headers=token, heads={"Retry-After": "1"})
    ask("GET", f"/v1/node/{A}", want={"ID": A}, headers=token)
    ask("GET", "/_emulator/faults", want={"Faults": [{"Name": "busy", "Matched": int, "Applied": 1}]})
    facts = {"Path": "/v1/nodes", "Index": 7, "KnownLeader": False, "LastContact": "5s"}
    ask(
        "POST",
        "/_emulator/faults",
        [facts, {"Name": "cut", "Path": "/v1/node/pools", "Truncate": 10}],
        {"Faults": [{"Name": "busy"}, {**facts, "Name": "fault-1"}, {"Name": "cut", "Truncate": 10}]},
    )
    ask("GET", "/v1/nodes", heads={"X-Nomad-Index": "7", "X-Nomad-Knownleader": "false", "X-Nomad-Lastcontact": "5000"})
    got = ask.send("GET", "/v1/node/pools")[2]
    ask("GET", "/_emulator/faults", want={"Faults": Some({"Name": "cut", "Applied": 1 if got == ("cut after", 10) else -1})})
    ask("POST", "/_emulator/faults", {"Name": "cut", "Drop": True}, status=400, like="cut")
    ask("DELETE", "/_emulator/faults/cut", want={"Faults": [{"Name": "busy"}, {"Name": "fault-1"}]})
    ask("DELETE", "/_emulator/faults/cut", status=404)
    ask(
        "PUT",
        "/_emulator/faults",
        {
            "Faults": [
                {"Path": "/v1/jobs", "Drop": True},
                {"Path": "/v1/nodes", "NoLeader": True},
                {"Path": "/v1/node/pools", "IndexOffset": -1000},
                {"Path": "*", "Probability": 0, "Drop": True},
            ]
        },
        {"Faults": [{"Drop": True}, {"NoLeader": True}, {"IndexOffset": -1000}, {"Probability": 0, "Path": "*"}]},
    )
    ask("GET", "/v1/jobs", status=0)
    ask("GET", "/v1/nodes", status=500, want="No cluster leader")
    ask("GET", "/v1/node/pools", heads={"X-Nomad-Index": "0"})
    ask("GET", "/v1/namespaces", want=list)
    ask("PUT", "/_emulator/faults", {"Path": "/_emulator", "Status": 99, "Colour": 1}, status=400, like="Status")
    ask("DELETE", "/_emulator/faults", want={"Faults": []})


def journal(ask):
    ask("POST", "/_emulator/reset", None, INDEX)
    ask(
        "PUT",
        "/_emulator/state",
        {"Nodes": [{"ID": C}], "ACL": {"Tokens": [{"AccessorID": B, "SecretID": ROOT, "Name": "root", "Type": "management"}]}},
        INDEX,
    )
    start = ask("DELETE", "/_emulator/requests", want={"Requests": [], "Last": int, "Dropped": int}).get("Last", 0)
    ask("PUT", "/v1/node/pools?region=global", {"Name": "gpu", "Meta": {"password": "x", "n": "3"}}, headers={"X-Nomad-Token": ROOT})
    ask("GET", "/v1/nodes", headers={"X-Emulator-Unseen": "1"})
    entry = {
        "Sequence": start + 1,
        "Time": TIME,
        "Method": "PUT",
        "Path": "/v1/node/pools",
        "Query": "region=global",
        "Headers": {"Host": str, "X-Nomad-Token": B},
        "Body": re.compile(r'.*"Name": "gpu".*redacted.*'),
        "BodyTruncated": False,
        "Token": B,
        "Fault": "",
        "Status": 200,
        "Index": int,
        "Duration": DURATION,
    }
    ask("GET", "/_emulator/requests", want={"Requests": [entry], "Last": start + 1, "Dropped": 0})
    ask(
        "GET",
        f"/_emulator/requests?method=put&path=/v1/node/*&status=200&token={B}&pointer=/Name&equals=gpu&after={start}&pending=false",
        want={"Requests": [{"Sequence": start + 1}]},
    )
    for other in (
        "method=GET",
        "path=/v1/nodes",
        "status=404",
        f"token={A}",
        "pointer=/Colour",
        "pointer=/Name&equals=cpu",
        f"after={start + 1}",
        "pending=true",
    ):
        ask("GET", f"/_emulator/requests?{other}", want={"Requests": []})
    ask("GET", "/_emulator/requests?colour=1", status=400, like="colour")
    index = int(ask.send("GET", "/v1/nodes", headers={"X-Emulator-Unseen": "1"})[1]["X-Nomad-Index"])
    waiting = threading.Thread(target=ask.send, args=("GET", f"/v1/nodes?index={index}&wait=30s"))
    waiting.start()
    ask(
        "GET",
        "/_emulator/requests/wait?pending=true&path=/v1/nodes&timeout=10s",
        want={"Requests": [{"Status": None, "Duration": None, "Index": None}]},
    )
    ask("PUT", "/_emulator/nodes", {"ID": A}, INDEX)
    ask(
        "GET",
        "/_emulator/requests/wait?count=2&timeout=10s&pending=false",
        want={"Requests": [{"Method": "PUT"}, {"Method": "GET", "Status": 200}], "Last": start + 2, "Dropped": 0},
    )
    waiting.join()
    ask("GET", "/_emulator/requests/wait?count=9&timeout=50ms", status=408, like="2 of 9 requests")
    ask("GET", "/_emulator/requests/wait?timeout=long", status=400, like="timeout")


if __name__ == "__main__":
    sys.exit(main(clusters, basics, resets, states, nodes, fleets, allocations, clocks, snapshots, wrong_answers, journal))
