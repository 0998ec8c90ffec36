"""States and calls that the checks of several releases use."""

import concurrent.futures
import json
import re

from common.calls import INDEX, JOB, MAIN, OTHER, A, B, opened

TWO_NODES = {
    "Nodes": [{"ID": A, "Name": "a", "NodeClass": "old", "Status": "ready"}, {"ID": B, "Name": "b", "Status": "ready"}],
    "Fill": True,
}
HOUR, UNSEEN = 3600 * 10**9, {"X-Emulator-Unseen": "1"}
RUNNING = {**TWO_NODES, "Jobs": [JOB], "Allocs": [{"JobID": "web", "NodeID": A, "ClientStatus": "running", "Healthy": True}] * 2}
CALM = dict.fromkeys(("Follower", "Lagging", "NoQuorum", "Gradual", "Election"), False)
BESIDE = concurrent.futures.ThreadPoolExecutor(2)
ONE_NODE = {**RUNNING, "Nodes": RUNNING["Nodes"][:1]}
DRAIN = {"DrainSpec": {"Deadline": HOUR}}
POINT = "WRITE /v1/node/:id/eligibility#1"
CORDON = ("PUT", f"/v1/node/{A}/eligibility", {"Eligibility": "ineligible"})
JOB_KINDS = {"system-job": {"Type": "system"}, "long-batch": {"Type": "batch"}, "ended-work": {}, "full-disk": {}}
NODE_KINDS = {
    "foreign": {"Status": "ready", "SchedulingEligibility": "eligible"},
    "down": {"Status": "down"},
    "ineligible": {"Status": "ready", "SchedulingEligibility": "ineligible", "Drain": False},
    "draining": {"Drain": True},
    "initializing": {"Status": "initializing"},
    "same-name": {"Status": "down"},
}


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
    ask("POST", f"/_emulator/clusters/{OTHER}", {"Seed": "empty", "NomadVersion": "1.9", "UseJobTimes": True}, {"Name": OTHER})
    ask("POST", "/_emulator/reset", want=INDEX, cluster=OTHER)
    ask("GET", "/_emulator", want={"NomadVersion": "1.9"}, cluster=OTHER)
    ask("GET", "/_emulator", want={"NomadVersion": "2.0"})
    ask("DELETE", f"/_emulator/clusters/{OTHER}", want={"Name": OTHER})
    ask("GET", "/_emulator/restart", want={"Restarts": int})
    ask("POST", "/_emulator/restart", status=409)


def start(ask, state, **settings):
    ask("POST", "/_emulator/reset", settings, INDEX)
    ask("PUT", "/_emulator/state", state, INDEX)


def advance(ask, by):
    ask("POST", "/_emulator/clock/advance", {"By": by}, INDEX)


def step(ask, body, want):
    return ask("POST", "/_emulator/clock/step", body, want)


def watch(ask):
    """A blocking query that waits by the time this returns, and that no write of these checks wakes."""
    index = ask.send("GET", "/v1/namespaces", headers=UNSEEN)[1]["X-Nomad-Index"]
    waiting = BESIDE.submit(ask.send, "GET", f"/v1/namespaces?index={index}&wait=50s")
    ask("GET", "/_emulator/requests/watchers?path=/v1/namespaces&timeout=50s", want={"Watchers": [dict]})
    return waiting


def naming(text):
    return re.compile(f"(?s).*{re.escape(text)}.*")


def first_line(ask):
    with opened(ask, "GET", "/_emulator/feed") as feed:
        return json.loads(feed.readline())


def check(ask, rule, holds):
    ask("GET", f"/_emulator/history/check/{rule}", want=INDEX if holds else None, status=200 if holds else 417)


def set_plan(ask, run):
    ask("PUT", "/_emulator/sweep", {"Run": run})
    start(ask, TWO_NODES)


def end_sweep(ask):
    ask("PUT", "/_emulator/sweep", {})


def add_clutter(ask, kinds, want):
    return ask("PUT", "/_emulator/clutter", {"Pool": "default", "Kinds": kinds}, {"Index": int, "Nodes": list, "Jobs": list, **want})
