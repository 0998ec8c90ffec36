#!/usr/bin/env bash
# Runs the tests of the pytest plugin with the oldest and the newest Python, and with the plugins and libraries beside which it must work.
# It gets these with micromamba or conda. Usage: build/plugin-check.sh PROGRAM
set -euo pipefail
[ $# -eq 1 ] || { echo "Usage: build/plugin-check.sh PROGRAM" >&2; exit 2; }
program=$(realpath "$1")
cd "$(dirname "$0")/.."
source build/common.sh

# check_python VERSION PACKAGE...
check_python() (
    packages=(pytest pytest-asyncio pytest-timeout pytest-xdist aiohttp anyio attrs httpx requests "${@:2}")
    install_tools "plugin-check-$1" "python=$1" "${packages[@]}"
    # Without these modules, some tests would be skipped.
    for package in "${packages[@]/pytest-xdist/xdist}"; do
        python -c "import ${package//-/_}"
    done
    cd fixtures/python
    # The tests mostly wait, so more of them run than the machine has cores.
    "$program" exec --Seed empty --Log:Level off -- python -m pytest -q -n 3 -p no:cacheprovider
    certificates=$(mktemp -d)
    trap 'rm -rf "$certificates"' EXIT
    "$program" exec --Seed empty --Log:Level off --Http:Tls:Directory "$certificates" -- \
        python -m pytest -q -n 3 -p no:cacheprovider tests/test_watches.py tests/test_async_watches.py
)

check_python 3.9 time-machine
# conda-forge has no time-machine for this version, so its tests are skipped.
check_python 3.15
