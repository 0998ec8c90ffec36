"""A server with the tokens, and with the objects that the operations use."""

import itertools
import json
from typing import Any

from chance import Json
from guarded_jobs import JOBS
from http_api import ApiError
from node_traits import node_of
from sample_objects import (
    AUTH_METHOD,
    BINDING_RULE,
    NODE_IDS,
    POLICY,
    RARELY,
    ROLE,
    SUBMISSION,
    TOKEN,
    UNKNOWN_ID,
    VARIABLE,
    WITH_SERVICE_DISCOVERY,
    small_job,
    with_words,
)
from secured_servers import SecuredServer
from token_rules import rules_of_tokens


class GuardedCluster:
    """In paths and bodies, a {word} stands for the ID of an object, and {n} for a new number. Paths are below /v1."""

    def __init__(self, server: SecuredServer) -> None:
        self.server = server
        # The secrets by the names of their tokens. A token is missing if the server rejects one of its policies.
        self.secrets = {"no token": ""}
        self._ids = {"node": NODE_IDS["n1"], "spare": NODE_IDS["n3"], "unknown": UNKNOWN_ID, "serf": f"127.0.0.1:{server.serf_port}"}
        self._numbers = itertools.count(1)

    def send(self, method: str, path: str, body: Any = None, secret: str | None = None) -> tuple[int, str]:
        """Without a secret, it sends the management token."""
        return self.server.api.try_asking(method, "/v1/" + self._fill(path), json.loads(self._fill(json.dumps(body))), secret)

    def prepare(self) -> None:
        self._add_tokens()
        self.add_spares()
        self.add_acls()
        self._put("namespace/prod", {"Name": "prod"})
        self._put("node/pool/gpu", {"Name": "gpu"})
        self._add_node("n1")
        self._add_node("n2", pool="gpu")
        self._add_jobs("prod", word_prefix="prod.")
        self._add_jobs("default", word_prefix="")

    def add_service(self, namespace: str = "default") -> None:
        name = self._fill("api{n}")
        self._register(small_job(name, {"Services": [{"Name": "api", "Provider": "nomad"}]}, Namespace=namespace))
        self._first_id(f"job/{name}/allocations?namespace={namespace}")
        self.server.agents.act(NODE_IDS["n1"], {"Step": "run"})
        self._ids["service"] = self._first_id(f"job/{name}/services?namespace={namespace}")

    def add_spares(self) -> None:
        self._put("namespace/spare", {"Name": "spare"})
        self._put("node/pool/spare", {"Name": "spare"})
        self._put("var/app/spare", VARIABLE)
        self._add_node("n3", datacenter="dc3")

    def add_acls(self) -> None:
        self._put("acl/policy/spare", POLICY)
        self._put("acl/auth-method", AUTH_METHOD)
        self._ids["role"] = self._put("acl/role", ROLE | {"Name": "role-{n}"})["ID"]
        self._ids["token"] = self._put("acl/token", TOKEN)["AccessorID"]
        self._ids["rule"] = self._put("acl/binding-rule", BINDING_RULE)["ID"]

    def add_versions(self, variant: str = "plain") -> None:
        self.send("DELETE", "job/old?purge=true")
        for version in "01":
            self._register(JOBS[variant] | {"ID": "old", "Name": "old", "Meta": {"version": version}})
        self._put("job/old/versions/first/tag", {"Version": 0})

    def add_deployment(self) -> None:
        """It is running, and has a healthy canary."""
        name = self._fill("canary{n}")
        for version in (0, 1):
            self._register(small_job(name, {"Update": {"Canary": 1}}, {"Config": {"image": str(version)}}))
            self._ids["canary"] = self._first_id(f"job/{name}/allocations", JobVersion=version)
        self._ids["running"] = self.server.api.call("GET", f"/v1/job/{name}/deployment")["ID"]
        self._put("deployment/allocation-health/{running}", {"DeploymentID": "{running}", "HealthyAllocationIDs": ["{canary}"]})

    def add_periodic_job(self) -> None:
        self._ids["cron"] = self._fill("cron{n}")
        self._register(small_job(self._ids["cron"], {"Count": 0}, Type="batch", Periodic=RARELY))

    def pause_broker(self) -> None:
        self._put("operator/scheduler/configuration", {"PauseEvalBroker": True})

    def _add_tokens(self) -> None:
        policy_names: dict[str, str] = {}
        for name, rules in rules_of_tokens().items():
            for rule in (rule for rule in rules if rule not in policy_names):
                policy = self._fill("policy-{n}")
                status, _ = self.send("PUT", "acl/policy/" + policy, {"Name": policy, "Rules": rule})
                if status == 200:
                    policy_names[rule] = policy
            if all(rule in policy_names for rule in rules):
                token = self._put("acl/token", TOKEN | {"Name": name, "Policies": [policy_names[rule] for rule in rules]})
                self.secrets[name] = token["SecretID"]
                if name == "deny":
                    self._ids["deny"] = token["AccessorID"]

    def _add_node(self, name: str, **traits: str) -> None:
        node = node_of(name, WITH_SERVICE_DISCOVERY | traits, NODE_IDS[name], self.server.version)
        self.server.agents.register(node | {"Status": "ready"})

    def _add_jobs(self, namespace: str, word_prefix: str) -> None:
        query = "?namespace=" + namespace
        self._register(
            small_job("web", {"Scaling": {"Min": 0, "Max": 9}}, {"Actions": [{"Name": "a", "Command": "true"}]}, Namespace=namespace)
        )
        self._register(small_job("trainer", Namespace=namespace, NodePool="gpu"))
        self._register(small_job("param", {"Count": 0}, Namespace=namespace, Type="batch", ParameterizedJob={"Payload": "optional"}))
        self._register(small_job("cron", {"Count": 0}, Namespace=namespace, Type="batch", Periodic=RARELY))
        self._put("var/app/a" + query, VARIABLE)
        self._put("var/other" + query, VARIABLE)
        self._first_id("job/trainer/allocations" + query)
        lists = {
            "alloc": "job/web/allocations",
            "eval": "job/web/evaluations",
            "deployment": "job/web/deployments",
            "scaling": "scaling/policies",
        }
        for word, path in lists.items():
            self._ids[word_prefix + word] = self._first_id(path + query)
        self.add_service(namespace)

    def _register(self, job: Json) -> None:
        self._put("jobs?namespace=" + job.get("Namespace", "default"), {"Job": job, "Submission": SUBMISSION})

    def _put(self, path: str, body: Json) -> Any:
        status, text = self.send("PUT", path, body)
        if status != 200:
            raise ApiError(f"PUT /v1/{path}: {status} {text}")
        return json.loads(text or "null")

    def _first_id(self, path: str, **members: Any) -> str:
        """Waits until the list has an element with these members."""

        def ids_of(rows: list[Json] | None) -> list[str]:
            return [row["ID"] for row in rows or [] if members.items() <= row.items()]

        return ids_of(self.server.api.read_when("/v1/" + path, lambda rows: bool(ids_of(rows)), until_quiet=False))[0]

    def _fill(self, text: str) -> str:
        return with_words(text, lambda word: str(next(self._numbers)) if word == "n" else self._ids[word])
