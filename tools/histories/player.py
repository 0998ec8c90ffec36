"""Plays one history on one server."""

import copy
import json
import uuid
from collections import defaultdict, deque
from dataclasses import dataclass

from bodies import drain_body, job_body, node_body
from chance import Json
from client_reports import CLIENT_STEPS, reports_of
from clusters import Cluster
from random_histories import History, Step
from states import Observer, Rows, State, health_of

LOOK_AGAIN = ["look again"]


@dataclass
class Trial:
    """If it has expected states, it ends at the first state that differs."""

    history: History
    expected: list[State] | None = None


class Player:
    def __init__(self, cluster: Cluster, prefix: str, trial: Trial) -> None:
        self.prefix = prefix
        # One after the setup, and one after each step.
        self.states: list[State] = []
        self._cluster = cluster
        self._expected = trial.expected
        self._nodes = copy.deepcopy(trial.history.nodes)
        self._jobs = copy.deepcopy(trial.history.jobs)
        self._steps: deque[Step] = deque([["set up"], *trial.history.steps])
        self._node_ids: dict[str, str] = defaultdict(lambda: str(uuid.uuid4()))
        self._observer = Observer(list(self._jobs))
        self._rows = Rows()
        self._last_step: Step = []
        self._status: int | None = None

    def add_nodes(self) -> None:
        for pool in "ab":
            self._cluster.api.call("PUT", "/v1/node/pools", {"Name": self.prefix + pool})
        for name in self._nodes:
            self._register(name)

    def next_action(self) -> str | None:
        """Passes the steps of clients that have nothing to report."""
        while self._steps and self._steps[0][0] in CLIENT_STEPS and not reports_of(self._rows, *self._steps[0]):
            self._steps.popleft()
            self.states.append(self.states[-1] | {"response": None})
        return self._steps[0][0] if self._steps else None

    def take_step(self) -> None:
        step = self._last_step = self._steps.popleft()
        if step == LOOK_AGAIN:
            return
        self._status = None
        if step == ["set up"]:
            self._register_jobs()
        elif step[0] in CLIENT_STEPS:
            self._report(step)
        elif len(step) > 1 and step[1] in self._jobs:
            self._change_job(step)
        else:
            self._change_node(step)

    def observe(self, rows: Rows) -> None:
        self._rows = rows
        state = self._observer.state_of(self._cluster.api, rows) | {"response": self._status}
        if self._expected and state != self._expected[len(self.states)]:
            # A real server can be late.
            if self._last_step != LOOK_AGAIN:
                self._steps.appendleft(LOOK_AGAIN)
                return
            self._steps.clear()
        self.states.append(state)

    def _register(self, name: str) -> None:
        node = node_body(self.prefix, name, self._nodes[name], self._node_ids[name], self._cluster.version)
        # It differs after each start of a real agent.
        node["Attributes"]["unique.storage.bytesfree"] = str(len(self.states))
        self._cluster.register(node)
        self._cluster.report_status(node["ID"], "ready")

    def _register_jobs(self) -> None:
        api = self._cluster.api
        for name, traits in self._jobs.items():
            path = "/v1/evaluation/" + api.call("PUT", "/v1/jobs", job_body(self.prefix, name, traits))["EvalID"]
            evaluation = api.call("GET", path)
            while evaluation["Status"] == "pending":
                evaluation = api.call("GET", f"{path}?index={evaluation['ModifyIndex']}")

    def _report(self, step: Step) -> None:
        draining = {node["ID"] for node in self._rows.nodes if node["Drain"]}
        for report in reports_of(self._rows, *step):
            self._cluster.report(report)
            if report.status != "running" and report.node_id in draining:
                self._cluster.ends_in_drains.append(report)

    def _change_node(self, step: Step) -> None:
        ids = self._node_ids
        match step:
            case ["drain", node, traits]:
                self._write(f"node/{ids[node]}/drain", drain_body(traits))
                if self._status == 200 and traits.get("deadline") in ("force", "passed"):
                    self._cluster.forced_nodes.append(ids[node])
            case ["cancel", node, marks_eligible]:
                self._write(f"node/{ids[node]}/drain", {"DrainSpec": None, "MarkEligible": marks_eligible})
            case ["eligible" | "ineligible" as eligibility, node]:
                self._write(f"node/{ids[node]}/eligibility", {"Eligibility": eligibility})
            case ["evaluate" | "purge" as action, node]:
                self._write(f"node/{ids[node]}/{action}")
            case ["down" | "up" as change, node] if f"{node} node" in self.states[-1]:
                self._cluster.report_status(ids[node], "down" if change == "down" else "ready")
            case ["register", node, traits]:
                self._nodes[node] = self._nodes.get(node, {}) | traits
                self._register(node)

    def _change_job(self, step: Step) -> None:
        job = step[1]
        live, deployment = self._rows.live_allocs(job), self._rows.running_deployment(job)
        without_health = [alloc["ID"] for alloc in live if health_of(alloc) is None]
        match step:
            case ["update", _, traits]:
                self._jobs[job] |= traits
                self._write("jobs", job_body(self.prefix, job, self._jobs[job]))
            case ["scale", _, count]:
                self._jobs[job]["counts"][0] = count
                self._write(f"job/{self.prefix}{job}/scale", {"Count": count, "Target": {"Group": "g"}})
            case ["stop", _, purges]:
                self._write(f"job/{self.prefix}{job}?purge={json.dumps(purges)}", method="DELETE")
            case ["stop alloc", _, number] if live:
                self._write(f"allocation/{live[number % len(live)]['ID']}/stop")
            case ["promote", _] if deployment:
                self._write(f"deployment/promote/{deployment}", {"DeploymentID": deployment, "All": True})
            case ["unhealthy", _] if deployment and without_health:
                body = {"DeploymentID": deployment, "UnhealthyAllocationIDs": without_health[-1:]}
                self._write(f"deployment/allocation-health/{deployment}", body)

    def _write(self, path: str, body: Json | None = None, method: str = "PUT") -> None:
        response, _ = self._cluster.api.ask(method, "/v1/" + path, body)
        self._status = response.status
