#!/usr/bin/env bash
# Runs the tests of the pytest plugin with the oldest Python that it supports, and with the plugins beside which it must work.
# It gets these with micromamba or conda. Usage: build/plugin-check.sh PROGRAM
set -euo pipefail
[ $# -eq 1 ] || { echo "Usage: build/plugin-check.sh PROGRAM" >&2; exit 2; }
program=$(realpath "$1")
cd "$(dirname "$0")/.."
environment=$PWD/artifacts/plugin-check

# Without these modules, some tests would be skipped.
has_modules() { "$environment/bin/python" -c "import pytest_asyncio, pytest_timeout, time_machine, xdist"; }

if ! has_modules 2>/dev/null; then
    installer=$(command -v micromamba || command -v conda) || { echo "plugin: install micromamba or conda" >&2; exit 1; }
    rm -rf "$environment"
    "$installer" create -q -y -p "$environment" -c conda-forge --override-channels \
        python=3.9 pytest pytest-asyncio pytest-timeout pytest-xdist time-machine >/dev/null
    has_modules
fi
cd fixtures/python
# The tests mostly wait, so more of them run than the machine has cores.
"$program" exec --Seed empty --Log:Level off -- "$environment/bin/python" -m pytest -q -n 3 -p no:cacheprovider
