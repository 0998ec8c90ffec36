#!/usr/bin/env python3
"""Records scenarios on the Nomad that is on the PATH, and replays them on Nomad and on NomadNodes.

tests/NomadNodes.Conformance/README.md describes the files.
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
    parser = argparse.ArgumentParser(description=__doc__)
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
