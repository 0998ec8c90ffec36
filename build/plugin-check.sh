#!/usr/bin/env bash
# Runs the tests of the pytest plugin with the oldest Python that it supports, and with pytest-xdist and time-machine.
# It gets these with micromamba or conda. Usage: build/plugin-check.sh PROGRAM
set -euo pipefail
[ $# -eq 1 ] || { echo "Usage: build/plugin-check.sh PROGRAM" >&2; exit 2; }
program=$(realpath "$1")
cd "$(dirname "$0")/.."
environment=$PWD/artifacts/plugin-check

if [ ! -x "$environment/bin/pytest" ]; then
    installer=$(command -v micromamba || command -v conda) || { echo "plugin: install micromamba or conda" >&2; exit 1; }
    rm -rf "$environment"
    "$installer" create -q -y -p "$environment" -c conda-forge --override-channels python=3.9 pytest pytest-xdist time-machine >/dev/null
fi
# Without this module, the tests of dates would be skipped.
"$environment/bin/python" -c "import time_machine"
cd fixtures/python
# The tests mostly wait, so more of them run than the machine has cores.
"$program" exec --Seed empty --Log:Level off -- "$environment/bin/python" -m pytest -q -n 3 -p no:cacheprovider
