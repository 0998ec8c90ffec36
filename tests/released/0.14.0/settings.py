#!/usr/bin/env python3
"""Checks that a later version keeps what 0.14.0 does with its settings: settings.py PROGRAM [PART ...]"""

import sys

from common.processes import Server, has, main, run, same

IN_MEMORY = ("--Http:Port", "0", "--Data:Directory", "", "--Clock:Mode", "manual")


def variable_in_an_error(folder):
    ended = run(folder, env={"NOMADNODES_Http__Port": "x"})
    same("a wrong variable", {"code": 1, "err": has("Http:Port", "NOMADNODES_Http__Port")}, ended)


def repeatable_ids(folder):
    with Server(folder, *IN_MEMORY, "--Simulation:Seed", "7") as server:
        server.send("PUT", "/_emulator/nodes", {"Name": "added"})
        server.send("POST", "/_emulator/nodes/scale", {"Count": 1})
        ids = {node["Name"]: node["ID"] for node in server.get("/v1/nodes")}
    same("the IDs", {"added": "199ec517-d280-4b60-b81f-ea73b86cd27c", "fleet-00001": "7874d22c-27e0-8db8-8d89-bbf2db4a710b"}, ids)


def form_of_json(folder):
    for version in ("2.0", "1.11.3"):
        with Server(folder, *IN_MEMORY, "--NomadVersion", version) as server:
            node = server.get("/v1/nodes")[0]
        same(f"the order in {version}", ["Address", "ID", "Attributes", "Datacenter"], list(node)[:4])
        same(f"the nulls in {version}", {"Attributes": None, "NodeResources": None, "ReservedResources": None}, node)


if __name__ == "__main__":
    sys.exit(main(variable_in_an_error, repeatable_ids, form_of_json))
