#!/usr/bin/env python3
"""Checks that the stand-ins of 0.12.0, which users copy, work with ACLs and mutual TLS on a later server: samples.py PROGRAM [PART ...]

Needs curl and jq. The fixtures for Python, Go and JavaScript send and read nothing new.
"""

import shutil
import sys

from common.processes import has, main, run, same
from common.release import FOLDER

SECURED = ["--Acl:Enabled", "true", "--Http:Tls:Directory", "certs", "--Http:Tls:VerifyClient", "true"]


def ends_a_busy_machine(folder, *command):
    shutil.unpack_archive(FOLDER / "samples.tar.xz", folder)
    ended = run(folder, "exec", "--script", "--Seed", "./shell/cluster.json", *SECURED, "--", *command)
    same(" ".join(command), {"code": 1, "err": has("removed-while-running")}, ended)


def reboot(folder):
    ends_a_busy_machine(folder, "shell/fakes/ssh", "web-1", "sudo reboot")


def reboot_without_a_token(folder):
    ends_a_busy_machine(folder, "env", "NOMAD_TOKEN=", "shell/fakes/ssh", "web-1", "sudo reboot")


def retire(folder):
    ends_a_busy_machine(folder, "shell/fakes/retire.sh", "web-1", "true")


if __name__ == "__main__":
    sys.exit(main(reboot, reboot_without_a_token, retire))
