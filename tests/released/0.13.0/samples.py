#!/usr/bin/env python3
"""Checks that the stand-ins and reboot.sh of 0.13.0, which users copy, work with a later server: samples.py PROGRAM [PART ...]

Needs curl and jq. The fixtures for Python, Go and JavaScript send and read no new field.
"""

import shutil
import sys

from common.processes import has, main, run, same
from common.release import FOLDER

PROBES = """
probe() { ssh web-1 true; echo "$1 $?"; }
probe running
ssh web-1 sudo reboot
probe booting
sleep 120
probe booted
"""
CHECK = 'curl -fsS "$NOMAD_ADDR/_emulator/history/check/{}"'


def with_stand_ins(folder, text, *options):
    shutil.unpack_archive(FOLDER / "samples.tar.xz", folder)
    command = ["sh", "-c", f'PATH="$PWD/shell/fakes:$PATH"; {text}']
    return run(folder, "exec", "--script", "--Seed", "./shell/cluster.json", *options, "--", *command)


def probes(folder):
    same("probes during a reboot", {"out": has("running 0", "booting 255", "booted 0")}, with_stand_ins(folder, PROBES))


def machine_that_is_off(folder):
    ended = with_stand_ins(folder, 'retire.sh web-1 true; ssh web-1 true; echo "off $?"')
    same("a probe after a termination", {"out": has("off 255"), "err": has("its machine is off")}, ended)


def reboot(folder):
    steps = ["sh shell/reboot.sh", CHECK.format("unavailable-at-most?count=1"), CHECK.format("drained-without-force")]
    same("reboot.sh", {"code": 0}, with_stand_ins(folder, " && ".join(steps), "--strict"))


if __name__ == "__main__":
    sys.exit(main(probes, machine_that_is_off, reboot))
