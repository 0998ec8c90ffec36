#!/usr/bin/env python3
"""Checks that a later version keeps the folder of certificates, and what 0.11.0 added to `export`: settings.py PROGRAM [PART ...]

Starts the program two at a time, on free ports of this machine. certificates.tar.xz has a folder that 0.11.0 has filled.
"""

import json
import shutil
import sys

from common.commands import NODES, STILL
from common.processes import Server, has, main, run, same
from common.release import FOLDER

MUTUAL_TLS = ["--Http:Tls:Directory", "certs", "--Http:Tls:VerifyClient", "true"]
FILES = ["global-cli-nomad-key.pem", "global-cli-nomad.pem", "global-server-nomad-key.pem", "global-server-nomad.pem", "nomad-agent-ca.pem"]
CLIENT = """
set -e; cd /
if curl -fs --cacert "$NOMAD_CACERT" "$NOMAD_ADDR/v1/regions"; then exit 1; fi
for host in 127.0.0.1 localhost server.global.nomad; do
    curl -fsS --noproxy '*' --connect-to ::127.0.0.1: --cacert "$NOMAD_CACERT" --cert "$NOMAD_CLIENT_CERT" --key "$NOMAD_CLIENT_KEY" \
        "https://$host:${NOMAD_ADDR##*:}/v1/regions"
done
"""


def certificates_in(folder):
    return {file.name: file.read_text() for file in (folder / "certs").iterdir()}


def connect(folder):
    same("exec with mutual TLS", {"code": 0, "out": has("global")}, run(folder, "exec", *MUTUAL_TLS, "--", "sh", "-c", CLIENT))


def new_certificates(folder):
    connect(folder)
    same("the files of a new folder", dict.fromkeys(FILES, has("-----BEGIN")), certificates_in(folder))


def stored_certificates(folder):
    shutil.unpack_archive(FOLDER / "certificates.tar.xz", folder)
    stored = certificates_in(folder)
    connect(folder)
    same("a stored folder stays as it is", True, stored == certificates_in(folder))


def export_to_standard_output(folder):
    with Server(folder, *STILL) as server:
        server.send("PUT", "/_emulator/nodes", NODES)
        exported = run(folder, "export", "--output", "-", env={"NOMAD_ADDR": server.url})
    same("export --output -", {"Nodes": [{"Name": "a"}, {"Name": "b"}]}, json.loads(exported["out"]))


if __name__ == "__main__":
    sys.exit(main(new_certificates, stored_certificates, export_to_standard_output))
