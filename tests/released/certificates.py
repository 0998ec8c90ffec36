#!/usr/bin/env python3
"""Checks that the server uses the folder of certificates that 0.11.0 has filled, and leaves it as it is."""

import argparse
import pathlib
import shutil
import subprocess
import sys
import tempfile

from common.server import ENVIRONMENT, PATIENCE

CLIENT = """
set -e; cd /
if curl -fs --cacert "$NOMAD_CACERT" "$NOMAD_ADDR/v1/regions"; then exit 1; fi
for host in 127.0.0.1 localhost server.global.nomad; do
    curl -fsS --noproxy '*' --connect-to ::127.0.0.1: --cacert "$NOMAD_CACERT" --cert "$NOMAD_CLIENT_CERT" --key "$NOMAD_CLIENT_KEY" \
        "https://$host:${NOMAD_ADDR##*:}/v1/regions"
done
"""


def files_in(folder: pathlib.Path) -> dict[str, bytes]:
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def check(program: pathlib.Path, folder: pathlib.Path) -> None:
    shutil.unpack_archive(pathlib.Path(__file__).parent / "0.11.0" / "certificates.tar.xz", folder)
    stored = files_in(folder / "certs")
    command = [str(program), "exec", "--Http:Tls:Directory", "certs", "--Http:Tls:VerifyClient", "true", "--", "sh", "-c", CLIENT]
    ended = subprocess.run(command, cwd=folder, env=ENVIRONMENT, capture_output=True, text=True, timeout=PATIENCE, check=False)
    if ended.returncode != 0 or "global" not in ended.stdout:
        sys.exit(f"FAILED mutual TLS: exit code {ended.returncode}: {ended.stdout}{ended.stderr}")
    if files_in(folder / "certs") != stored:
        sys.exit("FAILED the folder has changed")
    print("passed")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", required=True, type=pathlib.Path, help="the server's executable")
    with tempfile.TemporaryDirectory(prefix="released-") as scratch:
        check(parser.parse_args().program.resolve(), pathlib.Path(scratch))
