#!/usr/bin/env bash
# Runs the tests of the pytest plugin with the oldest Python that it supports, and with the plugins beside which it must work.
# It gets these with micromamba or conda. Usage: build/plugin-check.sh PROGRAM
set -euo pipefail
[ $# -eq 1 ] || { echo "Usage: build/plugin-check.sh PROGRAM" >&2; exit 2; }
program=$(realpath "$1")
cd "$(dirname "$0")/.."
source build/common.sh

install_tools plugin-check python=3.9 pytest pytest-asyncio pytest-timeout pytest-xdist time-machine
# Without these modules, some tests would be skipped.
python -c "import pytest_asyncio, pytest_timeout, time_machine, xdist"
cd fixtures/python
# The tests mostly wait, so more of them run than the machine has cores.
"$program" exec --Seed empty --Log:Level off -- python -m pytest -q -n 3 -p no:cacheprovider
