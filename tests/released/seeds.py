#!/usr/bin/env python3
"""Checks that the seeds, saved states and exports that releases have accepted or written still load whole."""

import argparse
import json
import lzma
import pathlib
import re
import sys
import tempfile
import unittest
from typing import Any

from common.expected import Some, mismatches
from common.server import RECORDED_VERSION, Server

STATE = "/_emulator/state"
SECRET_STATE = STATE + "?secrets=true"
SCHEMA = "/_emulator/schema/seed.json"
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
HOUR = 3600 * 10**9
A, B, C = (f"5eed0001-0000-4000-8000-00000000000{number}" for number in (1, 2, 3))
ROOT, SUITE = (f"5ec4e7a0-0000-4000-8000-00000000000{number}" for number in (1, 2))
NODE_A, NODE_B = {"ID": A, "Name": "a", "NodeClass": "old", "Status": "ready"}, {"ID": B, "Name": "b", "Status": "ready"}
TWO_NODES = {"Nodes": [NODE_A, NODE_B], "Fill": True}
JOB = {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}}]}]}
ALLOCATION = {"JobID": "web", "NodeID": A, "ClientStatus": "running", "Healthy": True}
RUNNING = [{"ClientStatus": "running"}] * 2
SEED = {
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
SEED_WITH_SECRETS = {
    "Nodes": [{"ID": A, "Status": "ready"}],
    "Fill": True,
    "Fleet": {"Count": 2, "NodePool": "far", "Template": {"Name": "edge", "NodeClass": "small"}},
    "Namespaces": [{"Name": "prod"}],
    "Variables": [{"Namespace": "prod", "Path": "a/b", "Items": {"password": "example"}}],
    "Jobs": [{"Job": JOB}],
    "ACL": {
        "Tokens": [{"Type": "management", "SecretID": ROOT}],
        "AuthMethods": [
            {
                "Name": "ci",
                "Type": "OIDC",
                "TokenLocality": "local",
                "MaxTokenTTL": HOUR,
                "Config": {"OIDCClientID": "id", "OIDCClientSecret": "hush"},
            }
        ],
        "BindingRules": [{"AuthMethod": "ci", "BindType": "management"}],
    },
}

server: Server


def naming(text: str) -> Some:
    return Some(re.compile(f"(?s).*{re.escape(text)}.*"))


class ServerCase(unittest.TestCase):
    def send(self, method: str, path: str, body: Any = None, expected: Any = None, status: int = 200, token: str = "") -> Any:
        response = server.ask(method, path, body, token)
        self.assertEqual(status, response["Status"], f"{method} {path}: {response['Body']}")
        if expected is not None:
            self.expect(expected, response["Body"])
        return response["Body"]

    def expect(self, expected: Any, actual: Any) -> None:
        if found := list(mismatches(expected, actual)):
            self.fail("\n".join(found[:12]))

    def get(self, path: str, expected: Any = None, token: str = "") -> Any:
        return self.send("GET", path, expected=expected, token=token)

    def load(self, seed: Any, **settings: Any) -> Any:
        self.send("POST", "/_emulator/reset", settings)
        return self.send("PUT", STATE, seed, {"Index": int})

    def expect_rejection(self, seed: Any, text: str) -> None:
        self.send("PUT", STATE, seed, {"Errors": naming(text)}, status=400)

    def advance(self, by: str) -> None:
        self.send("POST", "/_emulator/clock/advance", {"By": by})


class Seeds(ServerCase):
    def test_tables(self) -> None:
        self.load(SEED)
        tables = ("Nodes", "NodePools", "Allocs", "Jobs", "JobSummaries", "Evals", "Deployments", "Namespaces")
        state = {
            "Index": int,
            "Identity": {"ServerID": UUID, "SigningKeyID": UUID},
            "TableIndexes": dict.fromkeys(tables, int),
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
                **dict.fromkeys(("BootstrapIndex", "PoliciesIndex", "TokensIndex", "RolesIndex"), int),
                "Policies": [{"Name": "read-nodes"}],
                "Roles": [{"ID": UUID, "Name": "reader"}],
                "Tokens": Some({"Name": "root", "SecretID": "", "AccessorID": UUID}),
            },
        }
        self.get(STATE, state)

    def test_tokens(self) -> None:
        self.load(SEED, Acl=True)
        self.get("/v1/nodes", Some({"ID": A}), SUITE)
        self.get("/v1/acl/token/self", {"Name": "root", "Type": "management"}, ROOT)
        self.send("PUT", "/v1/acl/bootstrap", status=400)

    def test_token_that_expires(self) -> None:
        self.load({"ACL": {"Tokens": [{"Name": "short", "Type": "management", "ExpirationTTL": "1h"}]}})
        self.get(STATE, {"ACL": {"Tokens": Some({"Name": "short"})}})

    def test_fleet_variables_and_auth_methods(self) -> None:
        self.load(SEED_WITH_SECRETS, Acl=True)
        self.get(f"/v1/node/{A}", {"Drivers": {"docker": {"Healthy": True}}, "HTTPAddr": re.compile(r"127\..*")}, ROOT)
        self.get("/v1/node/pool/far/nodes", [{"Name": re.compile("edge-0000[12]"), "NodeClass": "small", "Status": "ready"}] * 2, ROOT)
        self.get("/v1/var/a/b?namespace=prod", {"Items": {"password": "example"}}, ROOT)
        self.get("/v1/acl/auth-method/ci", {"MaxTokenTTL": "1h0m0s"}, ROOT)
        self.get("/v1/acl/binding-rules", [{"ID": UUID, "AuthMethod": "ci"}], ROOT)
        self.get("/v1/job/web/allocations", [{"NodeID": A}] * 2, ROOT)

    def test_pools_of_a_namespace(self) -> None:
        namespace = {"Name": "ml", "NodePoolConfiguration": {"Default": "gpu", "Denied": ["default"]}}
        self.load({"NodePools": [{"Name": "gpu"}], "Namespaces": [namespace]})
        self.send("PUT", "/v1/jobs", {"Job": {**JOB, "Namespace": "ml"}})
        self.get("/v1/job/web?namespace=ml", {"NodePool": "gpu"})
        self.send("PUT", "/v1/jobs", {"Job": {**JOB, "Namespace": "ml", "NodePool": "default"}}, status=500)

    def test_evaluation_of_a_job(self) -> None:
        self.load({**TWO_NODES, "Jobs": [{**JOB, "Evaluate": False}]})
        self.advance("1m")
        self.get("/v1/job/web/allocations", [])
        self.load({**TWO_NODES, "Jobs": [{**JOB, "Evaluate": True}], "Allocs": [ALLOCATION]})
        self.advance("1m")
        self.get("/v1/job/web/allocations", RUNNING)

    def test_scheduler_configuration(self) -> None:
        self.load({**TWO_NODES, "SchedulerConfiguration": {"SchedulerAlgorithm": "spread"}})
        self.get("/v1/operator/scheduler/configuration", {"SchedulerConfig": {"SchedulerAlgorithm": "spread"}})

    def test_drain(self) -> None:
        nodes = [{**NODE_A, "DrainStrategy": {"Deadline": HOUR}}, NODE_B]
        self.load({"Nodes": nodes, "Fill": True, "Jobs": [JOB], "Allocs": [ALLOCATION] * 2})
        self.get(f"/v1/node/{A}", {"SchedulingEligibility": "ineligible", "DrainStrategy": {"Deadline": HOUR}})
        self.advance("5m")
        self.get(f"/v1/node/{A}", {"LastDrain": {"Status": "complete"}})
        self.get(f"/v1/node/{B}/allocations", RUNNING)

    def test_schema(self) -> None:
        self.load(SEED)
        fields = ["$schema", "Fill", "Fleet", "Variables", "JobHistories", "JobSubmissions", "ScalingEvents", "ScalingPolicies", "Services"]
        types = {
            "Namespace": {"properties": {"NodePoolConfiguration": dict}},
            "Node": {"properties": dict.fromkeys(("Resources", "Reserved", "HiddenMeta"), dict)},
        }
        self.get(SCHEMA, {"$schema": str, "properties": dict.fromkeys([*fields, *self.get(SECRET_STATE)], dict), "$defs": types})


class FilledNodes(ServerCase):
    def load_node(self, resources: Any) -> None:
        self.load({"Nodes": [{**NODE_A, "NodeResources": resources}], "Fill": True})

    def test_drivers_and_networks(self) -> None:
        healthy = {"Detected": True, "Healthy": True}
        self.load({"Nodes": [NODE_A, {**NODE_B, "Drivers": {"exec": healthy}}], "Fill": True})
        drivers = dict.fromkeys(("docker", "exec", "raw_exec"), healthy)
        networks = Some({"Mode": "bridge"}, {"Mode": "host", "IP": str})
        self.get(f"/v1/node/{A}", {"Drivers": drivers, "NodeResources": {"Networks": networks}})
        self.get("/v1/nodes?filter=docker+in+Drivers", [{"ID": A}])

    def test_fill_of_a_node_overrides_that_of_the_seed(self) -> None:
        for fill in (False, True):
            self.load({"Nodes": [{**NODE_A, "Fill": True}, {"ID": B, "Fill": False}], "Fill": fill})
            self.get("/v1/nodes", Some({"ID": A, "Drivers": dict}, {"ID": B, "Drivers": None}))

    def test_sizes(self) -> None:
        self.load_node({"Cpu": {"CpuShares": 6000}, "Memory": {"MemoryMB": 4096}})
        networks = Some({"Mode": "host"}, {"Mode": "bridge"})
        resources = {"Cpu": {"CpuShares": 6000, "TotalCpuCores": 3}, "Memory": {"MemoryMB": 4096}, "Networks": networks}
        attributes = {"memory.totalbytes": str(4096 * 2**20), "unique.storage.bytestotal": str, "unique.network.ip-address": str}
        node = self.get(f"/v1/node/{A}", {"NodeResources": resources, "Attributes": attributes})
        self.assertGreater(node["NodeResources"]["Disk"]["DiskMB"], 0)

    def test_size_of_zero_stays(self) -> None:
        resources = {"Cpu": {"CpuShares": 0}, "Disk": {"DiskMB": 0}}
        self.load_node(resources)
        self.get(f"/v1/node/{A}", {"NodeResources": resources})

    def test_size_of_null_is_generated(self) -> None:
        self.load_node({"Memory": {"MemoryMB": None}})
        self.send("PUT", "/v1/jobs", {"Job": JOB})
        self.advance("1m")
        self.get("/v1/job/web/allocations", RUNNING)

    def test_only_cores(self) -> None:
        self.load_node({"Cpu": {"TotalCpuCores": 16}})
        resources = {"Cpu": {"CpuShares": 40_000}, "NodeNetworks": Some({"Addresses": Some({"Family": "ipv4"})})}
        self.get(f"/v1/node/{A}", {"NodeResources": resources})


class Forms(ServerCase):
    def test_encodings_comments_and_trailing_commas(self) -> None:
        text = '// nodes\r\n{"Nodes": [{"ID": "' + A + '", /* here */ "Name": "Zoë", "Status": "Ready",},],}'
        for encoding in ("utf-8", "utf-8-sig", "utf-16"):
            self.load(text.encode(encoding))
            self.get("/v1/nodes", [{"Name": "Zoë", "Status": "ready"}])
        self.expect_rejection(text.encode("cp1252"), "UTF-8")

    def test_names_in_lower_case(self) -> None:
        self.load({"nodepools": [{"name": "gpu"}], "nodes": [{"name": "n", "nodepool": "gpu"}]})
        self.get("/v1/node/pool/gpu/nodes", [{"Name": "n"}])

    def test_empty_object(self) -> None:
        self.load(TWO_NODES)
        self.send("PUT", STATE, {})
        self.get("/v1/nodes", [])

    def test_repeated_field(self) -> None:
        self.expect({"Warnings": [re.compile("Nodes: .*")]}, self.load(b'{"Nodes": [], "Nodes": []}'))

    def test_string_in_a_reset(self) -> None:
        self.send("POST", "/_emulator/reset", {"Document": json.dumps(TWO_NODES)})
        self.get("/v1/nodes", [{"ID": A}, {"ID": B}])

    def test_mistakes_are_named(self) -> None:
        self.expect_rejection({"Nodes": [{"NodeResources": {"Cpu": {"CpuShares": "many"}}}]}, "Nodes[0].NodeResources.Cpu.CpuShares")
        self.expect_rejection({"Nods": []}, "Nods")
        self.expect_rejection({"Nodes": [{"Fill": "yes"}]}, "Fill")
        self.expect_rejection({"Fleet": {"Count": 100001}}, "Fleet.Count")


class SavedStates(ServerCase):
    def test_with_and_without_secrets(self) -> None:
        self.load(SEED)
        tokens = Some({"Name": "root", "SecretID": ROOT}, {"Name": "suite", "SecretID": SUITE})
        whole = self.get(SECRET_STATE, {"Nodes": Some({"ID": A, "SecretID": UUID}), "ACL": {"Tokens": tokens}})
        for saved in (whole, self.get(STATE + "?secrets=false")):
            self.send("PUT", STATE, saved, {"Index": whole["Index"]})
            self.get(SECRET_STATE, whole)

    def test_import_keeps_the_secrets_that_the_state_lacks(self) -> None:
        self.load(SEED_WITH_SECRETS, Acl=True)
        acl = {"AuthMethodsIndex": int, "BindingRulesIndex": int, "AuthMethods": [{"Name": "ci"}], "BindingRules": [{"AuthMethod": "ci"}]}
        saved = self.get(STATE, {"Variables": [{"Path": "a/b", "Items": None}], "TableIndexes": {"Variables": int}, "ACL": acl})
        self.assertEqual([], [secret for secret in ("hush", ROOT, '"example"') if secret in json.dumps(saved)])
        self.send("PUT", STATE, saved)
        methods = [{"Config": {"OIDCClientSecret": "hush"}}]
        self.get(SECRET_STATE, {"Variables": [{"Items": {"password": "example"}}], "ACL": {"AuthMethods": methods}})

    def test_edited_shares(self) -> None:
        self.load({"Nodes": [{**NODE_A, "NodeResources": {"Cpu": {"CpuShares": 2000}}}], "Fill": True})
        saved = self.get(STATE)
        resources = saved["Nodes"][0]["NodeResources"]
        resources["Cpu"]["CpuShares"] = 8000
        self.send("PUT", STATE, saved, {"Warnings": naming("CpuShares")})
        self.get("/v1/nodes?resources=true", [{"NodeResources": {"Cpu": {"CpuShares": 2000}}}])
        del resources["Processors"]
        self.send("PUT", STATE, saved)
        self.get("/v1/nodes?resources=true", [{"NodeResources": {"Cpu": {"CpuShares": 8000}}}])


class SavedOutput(ServerCase):
    def test_nodes(self) -> None:
        self.load(TWO_NODES)
        nodes, node = self.get("/v1/nodes"), self.get(f"/v1/node/{A}")
        self.load(nodes)
        self.expect([{"ID": A, "NodeClass": "old"}, {"ID": B}], self.nodes_by_age())
        self.load(node)
        self.get(f"/v1/node/{A}", {"Attributes": node["Attributes"]})
        self.load({})
        self.send("PUT", "/_emulator/nodes", nodes, {"Nodes": [{"ID": str}] * 2})

    def test_order_of_nodes(self) -> None:
        self.load({"Nodes": [{"ID": A, "CreateIndex": 9}, {"ID": C}, {"ID": B, "CreateIndex": 5}]})
        self.expect([{"ID": B}, {"ID": A}, {"ID": C}], self.nodes_by_age())

    def test_pools(self) -> None:
        self.load({})
        self.send("PUT", "/v1/node/pools", {"Name": "gpu", "NodeIdentityTTL": "2h"})
        for saved in (self.get("/v1/node/pools"), {"NodePools": [{"Name": "gpu", "NodeIdentityTTL": "2h0m0s", "CreateIndex": None}]}):
            self.load(saved)
            self.get("/v1/node/pools", Some({"Name": "gpu", "NodeIdentityTTL": 2 * HOUR}))

    def test_pool_in_hcl(self) -> None:
        self.load(b'node_pool "gpu" {\n  node_identity_ttl = "2h"\n  meta { team = "a" }\n}\n')
        self.get("/v1/node/pool/gpu", {"NodeIdentityTTL": 2 * HOUR, "Meta": {"team": "a"}})

    def test_job_and_allocations(self) -> None:
        self.load(SEED_WITH_SECRETS)
        allocations = self.get(f"/v1/node/{A}/allocations", [dict] * 2)
        self.load({"Nodes": self.get("/v1/nodes"), "Jobs": [self.get("/v1/job/web")], "Allocs": allocations})
        self.get(f"/v1/node/{A}/allocations", Some(*({"ID": allocation["ID"]} for allocation in allocations)))

    def test_allocations_after_their_node(self) -> None:
        self.load(SEED_WITH_SECRETS)
        saved = [self.get(f"/v1/node/{A}"), self.get(f"/v1/node/{A}/allocations")]
        self.load("\n".join(map(json.dumps, saved)).encode())
        self.get(f"/v1/node/{A}/allocations", Some(*({"ID": allocation["ID"]} for allocation in saved[1])))

    def nodes_by_age(self) -> list[Any]:
        return sorted(self.get("/v1/nodes"), key=lambda node: node["CreateIndex"])


def export_of(release: str) -> bytes:
    return lzma.decompress((pathlib.Path(__file__).parent / release / "export.json.xz").read_bytes())


class Export(ServerCase):
    """The file that `nomadnodes export --allocations` of 0.17.1 has written."""

    file = export_of("0.17.1")

    def test_every_value_is_loaded(self) -> None:
        self.assertNotIn("Warnings", self.load(self.file, Simulation="manual"))
        exported, state = json.loads(self.file, object_hook=self.kept_fields), self.get(STATE)
        self.expect(exported.pop("SchedulerConfiguration"), state["SchedulerConfiguration"])
        for table, records in exported.items():
            loaded = {self.key_of(record): record for record in state[table]}
            self.expect({self.key_of(record): record for record in records}, loaded)

    def test_drain_and_waiting_work_continue(self) -> None:
        self.load(self.file)
        (node,) = self.get("/v1/nodes?filter=DrainStrategy+is+not+nil", [{"SchedulingEligibility": "ineligible"}])
        self.send("PUT", "/_emulator/nodes", {"NodePool": "edge", "Status": "ready", "Fill": True})
        self.advance("3h")
        self.get(f"/v1/node/{node['ID']}", {"LastDrain": {"Status": "complete"}})
        self.get("/v1/job/waiting/summary", {"Summary": {"g": {"Queued": 0, "Starting": 0, "Running": 1}}})
        self.get("/v1/job/shop/summary?namespace=prod", {"Summary": {"g": {"Running": 3}}})

    @staticmethod
    def key_of(record: dict[str, Any]) -> str:
        return f"{record.get('Namespace', '')}/{record.get('ID') or record['Name']}"

    @staticmethod
    def kept_fields(record: dict[str, Any]) -> dict[str, Any]:
        """Evaluate is an instruction to the server, and each registered scaling policy gets a new ID."""
        record.pop("Evaluate", None)
        (record.get("Scaling") or {}).pop("ID", None)
        return record


class ExportWithRedactedMetadata(Export):
    """The file that `nomadnodes export --keep team` of 0.20.0 has written. It has allocations by default."""

    file = export_of("0.20.0")


class ExportWithFailedDriver(Export):
    """The file that `nomadnodes export --keep team` of 0.21.0 has written. Docker has failed on one of its nodes."""

    file = export_of("0.21.0")


class ExportWithUnknownWork(Export):
    """The file that `nomadnodes export --keep team` of 0.22.0 has written. The job "remote" runs on a disconnected node."""

    file = export_of("0.22.0")

    def test_unknown_work_is_lost_after_its_delay(self) -> None:
        self.load(self.file)
        self.get("/v1/job/remote/allocations", [{"ClientStatus": "unknown"}])
        self.advance("61m")
        self.get("/v1/job/remote/allocations", [{"ClientStatus": "lost"}])


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", required=True, help="the server's executable")
    parser.add_argument("tests", nargs="*", help="classes or methods, such as Seeds.test_drain")
    options = parser.parse_args()
    settings = ["--Data:Directory=", "--Http:Port=0", "--Seed=empty", "--Clock:Mode=manual", f"--NomadVersion={RECORDED_VERSION}"]
    with tempfile.TemporaryDirectory(prefix="released-") as scratch:
        server = Server(str(pathlib.Path(options.program).resolve()), settings, pathlib.Path(scratch))
        try:
            unittest.main(argv=[sys.argv[0], *options.tests])
        finally:
            server.stop()
