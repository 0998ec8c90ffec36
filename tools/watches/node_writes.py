"""The writes of nodes, and the failures of nodes and of their work."""

import dataclasses
from collections.abc import Iterator
from typing import Any

from chance import Json
from pipelining import Reply
from watched_cluster import DRAINED, WatchedCluster
from watched_jobs import DAY, served
from watched_reads import filtered
from writes import Write, client_step, end_of_work, node_status, registration, request


def drain(name: str, node: str, spec: Json | None, **body: Any) -> Write:
    return request(name, f"PUT node/{{{node}}}/drain", {"DrainSpec": spec, **body}, DRAINED)


def eligibility(name: str, value: str) -> Write:
    return request(name, "PUT node/{n2}/eligibility", {"Eligibility": value})


def report_event(cluster: WatchedCluster) -> None:
    cluster.server.agents.report_events(cluster.ids["n1"], [{"Message": "a", "Subsystem": "Driver"}])


def delete_service(cluster: WatchedCluster) -> Reply:
    instances = cluster.call("GET service/web-admin?" + filtered(cluster.fill('AllocID == "{canary}"')))
    return cluster.send("DELETE service/web-admin/" + instances[0]["ID"])


def nodes() -> Iterator[Write]:
    yield Write("a node registers with a new pool", lambda cluster: cluster.join("n5", {"pool": "new"}, "initializing"))
    yield node_status("a new node is ready", "n5", "ready")
    yield node_status("a heartbeat", "n5", "ready")
    yield Write("a node registers unchanged", lambda cluster: cluster.join("n1"))
    yield Write("a node registers with other metadata", lambda cluster: cluster.join("n1", {"meta.rack": "r2"}))
    yield Write("a node changes its pool", lambda cluster: cluster.join("n5", {"pool": "spare"}))
    yield Write("a node reports an event", report_event)
    yield eligibility("make a node ineligible", "ineligible")
    yield eligibility("make a node ineligible again", "ineligible")
    yield eligibility("make a node eligible", "eligible")
    yield request("evaluate a node", "PUT node/{n1}/evaluate")
    yield drain("drain an idle node", "n4", {"Deadline": DAY})
    yield drain("cancel no drain", "n4", None, MarkEligible=True)
    yield node_status("an idle node goes down", "n4", "down")
    yield node_status("an idle node comes back", "n4", "ready")
    yield request("purge an idle node", "PUT node/{n4}/purge")
    yield request("stop the job of apps", "DELETE job/web?namespace=apps")
    yield client_step("the job of apps ends", "n2", "stop")
    yield drain("drain a node with work", "n2", {"Deadline": DAY})
    yield client_step("moved work starts", "n1", "run", quiet_seconds=DRAINED)
    yield client_step("drained work ends", "n2", "stop", quiet_seconds=DRAINED)
    yield drain("drain a node without room elsewhere", "n3", {"Deadline": DAY})
    yield drain("change a drain", "n3", {"Deadline": 2 * DAY}, Meta={"a": "b"})
    # Either the blocked evaluation or that of the node places the work.
    yield dataclasses.replace(drain("cancel a drain", "n3", None, MarkEligible=True), random_topic="Evaluation")
    yield request("purge a node with work", "PUT node/{n3}/purge")
    yield request("collect ended work", "PUT system/gc")


def failures() -> Iterator[Write]:
    yield registration(
        "register a job that can disconnect", served("new", "n3", 1, {"Disconnect": {"LostAfter": DAY, "Replace": False}}, NodePool="gpu")
    )
    yield client_step("work that can disconnect starts", "n3", "run")
    yield request("purge the other job of the pool", "DELETE job/trainer?purge=true")
    yield client_step("the other job of the pool ends", "n3", "stop")
    yield node_status("a node disconnects", "n3", "disconnected")
    yield request("stop the job of apps again", "DELETE job/web?namespace=apps")
    yield client_step("the job of apps has ended", "n2", "stop")
    yield node_status("a node with work goes down", "n2", "down")
    yield client_step("the replacement of lost work starts", "n1", "run")
    yield node_status("a node with lost work comes back", "n2", "ready")
    yield end_of_work("lost work ends", "n2", "web-a", "complete")
    yield end_of_work("work fails", "n1", "web-a", "failed")
    yield request("reschedule failed work", "PUT job/web-a/evaluate", {"JobID": "web-a", "EvalOptions": {"ForceReschedule": True}})
    yield end_of_work("batch work fails", "n1", "batch", "failed")
    yield request("stop an allocation", "PUT allocation/{alloc}/stop")
    yield client_step("a stopped allocation ends", "n1", "stop")
    yield client_step("the replacement of a stopped allocation starts", "n1", "run")
    yield Write("delete a service", delete_service)
    yield request("reconcile the summaries", "PUT system/reconcile/summaries")
