#!/usr/bin/env python3
"""Checks that the scripts and the stand-in for ssh of 0.14.0, which users copy, work with a later server: samples.py PROGRAM [PART ...]

Needs curl and jq. The fixtures for Python, Go and JavaScript send and read no new field.
"""

import shutil
import sys

from common.processes import has, main, run, same
from common.release import FOLDER


def script(folder, text, *options):
    shutil.unpack_archive(FOLDER / "samples.tar.xz", folder)
    command = ["sh", "-c", f'cd shell; PATH="$PWD/fakes:$PATH"; {text}']
    return run(folder, "exec", "--script", "--Seed", "./shell/cluster.json", *options, "--", *command)


def reboot(folder):
    text = 'sh reboot.sh && sh check.sh "unavailable-at-most?count=1" drained-without-force'
    same("reboot.sh with its checks", {"code": 0}, script(folder, text, "--strict"))


def failed_check(folder):
    same("check.sh without a drain", {"out": has("check 22")}, script(folder, 'sh check.sh drained-without-force; echo "check $?"'))


def slow_boot(folder):
    probe = 'sleep 600; ssh web-1 true; echo "{} $?"'
    text = "; ".join(["BOOT_TIME=15m ssh web-1 sudo reboot", probe.format("booting"), probe.format("booted")])
    same("BOOT_TIME", {"out": has("booting 255", "booted 0")}, script(folder, text))


def drain(folder):
    shutil.unpack_archive(FOLDER / "samples.tar.xz", folder)
    same("the test of drain.sh", {"code": 0}, run(folder, "exec", "--strict-hints", "--", "sh", "shell/test.sh"))


if __name__ == "__main__":
    sys.exit(main(reboot, failed_check, slow_boot, drain))
