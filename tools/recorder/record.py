#!/usr/bin/env python3
r"""Records scenarios on the Nomad that is on the PATH, and replays them on Nomad and on NomadNodes.

tests/NomadNodes.Conformance/README.md has an example, and the rules of the comparison.

The members of a scenario:

  name          the name of the file, set by the recorder. It is unique in recordings
  about         the behaviour that the scenario shows
  server.acl    true: ACLs are on, and not bootstrapped
  server.beats  true: Nomad expects a heartbeat every few seconds, and the recorder sends them for ready nodes.
                Otherwise, a node stays ready for an hour
  server.config further configuration of Nomad's agent, which NomadNodes does not get. With jobs, use {"server":
                {"num_schedulers": 1}}, so that evaluations keep their order
  server.version
                the older version, set by the recorder
  server.build  plain, set by the recorder for a build that sorts members and leaves out some nulls, as conda-forge's
                and the newer releases for Linux do. From 1.11 on, LinuxConversationsTests replays it against the
                default form, and compares both. All other replays use the suffix -macos, and ignore them
  steps         the steps, in their order

Steps:

The member "do" is the kind of a step. Times are in seconds, and defaults are in parentheses.
Each step can have a "note" for readers.

  http          sends a request exactly as written. body is text; the recorder turns an object or a list into text.
                Members: method, path; optional headers, body, as
  wait          repeats a read until the value at the JSON pointer is that of "equals". Members: path, pointer,
                equals, within (10); optional headers
  pause         waits. On NomadNodes, more than 0.9 seconds pass on the cluster's clock. Members: seconds
  watch         starts a blocking query. Members: as, path; optional headers
  blocked       requires that the query still blocks after this time. Members: watch, for (0.3)
  answered      awaits the response of the query, which must have blocked for not_before. Members: watch, within (5),
                not_before (0)
  stream        opens an event stream. keep lists further response headers to store. Members: as, path; optional
                headers, keep
  lines         awaits count lines, and takes all that have arrived as one JSON list, without heartbeats. Members:
                stream, count, within (5)

The other steps are those of a client node. The recorder sends them by Nomad's RPC, and the replay by the control API.
The member "node" is the ID of a registered node, except in register.

  register      registers the node. To run jobs, it also needs resources and a driver: copy a node from
                recordings/lifecycle. Members: node, an object with at least ID, Name and Datacenter
  status        reports a status, such as ready. Members: node, status
  events        reports events. Members: node, events: a list with Message, Subsystem and Details
  expire        sends no heartbeats until the server notices. It needs server.beats. Members: node
  client        reports its pending allocations as running and healthy. Members: node, action: {"Step": "run"}
  client        reports the allocations that must stop as complete. Members: node, action: {"Step": "stop"}
  client        reports this status for its allocations of the job. Members: node, action: {"Step": "set", "Job": "web",
                "ClientStatus": "failed"}

The steps http, answered and lines get an "answer" with status, headers and body. A step without an answer runs, but
nothing is compared.
In body, \xNN is a byte that is not UTF-8, and DATA is the real server's folder. Status 0 means that the server closed
the connection.

Placeholders:

The member "as" labels the response of a step. Later paths, headers, bodies and registered nodes can use its parts.
For the label "a", these are:

  {a.index}, {a.index+1}, {a.index-1}  X-Nomad-Index
  {a.next}                             X-Nomad-NextToken
  {a.json:/0/ID}                       the value at this JSON pointer
"""

import argparse
import contextlib
import json
import pathlib
import sys
from collections.abc import Iterator
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))

import replay
from control_proxy import proxy_url
from conversation import Conversation
from node_agents import NodeAgents
from raw_http import Request, send
from real_server import RealServer, merge, new_server, require_real_nomad

# The version whose recordings are in the folder "recordings".
DEFAULT_VERSION = "2.0"
# From this version on, NomadNodes has the form of a plain build by default.
FIRST_PLAIN_VERSION = (1, 11)


@contextlib.contextmanager
def new_cluster(scenario: dict[str, Any]) -> Iterator[tuple[RealServer, NodeAgents]]:
    settings = scenario.get("server", {})
    configuration: dict[str, Any] = {"acl": {"enabled": settings.get("acl", False)}}
    if settings.get("beats"):
        configuration["server"] = {"heartbeat_grace": "1s", "min_heartbeat_ttl": "1s"}
    with (
        new_server(merge(configuration, settings.get("config", {}))) as server,
        contextlib.closing(NodeAgents(server.rpc_port, sends_heartbeats=settings.get("beats", False))) as agents,
    ):
        yield server, agents


def is_plain_build() -> bool:
    """A plain build sorts the members of a node pool. Other builds begin with Name."""
    with new_server({}) as server:
        members = list(json.loads(send(server.port, Request("GET", "/v1/node/pool/default")).body))
    return members == sorted(members)


def check_place(file: pathlib.Path, version: str | None) -> None:
    """The replay finds only files in its folders, and the folder says which version a recording has."""
    if file.suffix != ".json" or file.parent.parent not in (replay.PROJECT / "recordings", replay.PROJECT / "recordings-versions"):
        raise ValueError("A recording is a file recordings/SUBJECT/NAME.json or recordings-versions/VERSION/NAME.json.")
    if version is None:
        return
    expected = "recordings/" if version.startswith(DEFAULT_VERSION + ".") else f"recordings-versions/{version}/"
    if not file.relative_to(replay.PROJECT).as_posix().startswith(expected):
        raise ValueError(f"The nomad on the PATH has version {version}, whose recordings belong in {expected}.")


def record(file: pathlib.Path, version: str, is_plain: bool) -> None:
    sent = json.loads(file.read_text("utf-8"))
    settings = {name: value for name, value in sent.get("server", {}).items() if name not in ("version", "build")}
    if not version.startswith(DEFAULT_VERSION + "."):
        settings["version"] = version
    if is_plain:
        settings["build"] = "plain"
    scenario = {"name": file.stem, "about": sent["about"], "server": settings, "steps": sent["steps"]}
    for step in scenario["steps"]:
        if isinstance(step.get("body"), dict | list):
            step["body"] = json.dumps(step["body"], ensure_ascii=False)
    with new_cluster(scenario) as (server, agents):
        Conversation(server.port, agents).record(scenario["steps"])
    text = json.dumps(scenario, indent=1, ensure_ascii=False).replace(str(server.folder), "DATA")
    file.write_text(text + "\n", "utf-8", newline="\n")


def replay_on_nomad(file: pathlib.Path, on_linux: bool) -> list[str]:
    with new_cluster(json.loads(file.read_text("utf-8"))) as (server, agents), proxy_url(server.port, agents) as url:
        return replay.find_differences(file, on_linux, url)


def report(file: pathlib.Path, server_name: str, differences: list[str]) -> bool:
    print(f"{replay.id_of(file)}: {'FAILS' if differences else 'passes'} on {server_name}", *differences, sep="\n    ", flush=True)
    return not differences


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="+", type=pathlib.Path, metavar="FILE", help="a scenario, which gets its responses in place")
    parser.add_argument("--check", action="store_true", help="only replay the files on Nomad, of any version, and change nothing")
    parser.add_argument("--no-build", action="store_true", help="use the last Release build of NomadNodes.Conformance")
    options = parser.parse_args()
    version = require_real_nomad()
    is_plain = not options.check and is_plain_build()
    on_linux = is_plain and tuple(map(int, version.split(".")[:2])) >= FIRST_PLAIN_VERSION
    if not options.no_build:
        replay.build()

    def passes(file: pathlib.Path) -> bool:
        check_place(file, None if options.check else version)
        if options.check:
            return report(file, f"Nomad {version}", replay_on_nomad(file, on_linux))
        record(file, version, is_plain)
        print(f"{replay.id_of(file)}: recorded", flush=True)
        is_repeatable = report(file, f"Nomad {version}", replay_on_nomad(file, on_linux))
        return is_repeatable and report(file, "NomadNodes", replay.find_differences(file, on_linux))

    failed = 0
    for file in options.files:
        try:
            failed += not passes(file.resolve())
        except (OSError, RuntimeError, ValueError, KeyError) as error:
            print(f"{file}: {error} is missing" if isinstance(error, KeyError) else f"{file}: {error}", file=sys.stderr)
            failed += 1
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
