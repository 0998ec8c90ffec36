#!/usr/bin/env python3
"""Checks that a later version keeps what 0.12.0 added to a server with TLS: settings.py PROGRAM [PART ...]

Starts the program on free ports of this machine.
"""

import sys

from common.calls import A
from common.commands import script
from common.processes import has, main, same

READ_NODE = f"""
curl -fsS --noproxy '*' --connect-to ::127.0.0.1: --cacert "$NOMAD_CACERT" "https://client.global.nomad:${{NOMAD_ADDR##*:}}/v1/node/{A}"
"""


def nodes_with_tls(folder):
    ended = script(folder, READ_NODE, "--Http:Tls:Directory", "certs")
    same("a node, read with the name of a client", {"code": 0, "out": has('"TLSEnabled":true')}, ended)


if __name__ == "__main__":
    sys.exit(main(nodes_with_tls))
