#!/usr/bin/env bash
# Runs the tests of the pytest plugin with the oldest and the newest Python, and in ordinary projects with real libraries.
# It gets these with micromamba or conda. Usage: build/plugin-check.sh PROGRAM
set -euo pipefail
[ $# -eq 1 ] || { echo "Usage: build/plugin-check.sh PROGRAM" >&2; exit 2; }
program=$(realpath "$1")
cd "$(dirname "$0")/.."
source build/common.sh

scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; rm -rf "$scratch"' EXIT
export PYTHONPATH=$PWD/fixtures/python
packages=(pytest pytest-asyncio pytest-timeout pytest-xdist aiohttp anyio attrs freezegun httpx requests)
# The tests mostly wait, so more of them run than the machine has cores.
parallel=(-n 3)
# Each run without TLS skips a test of OpenSSL, and each run with TLS skips one of aiohttp.
expected_skips='Only OpenSSL reads|aiohttp ends TLS'

# run_tests FOLDER ARGUMENT...: runs pytest with the options in the variable server. A skip fails unless expected_skips has its reason.
run_tests() {
    local output=$scratch/output-$BASHPID
    env -C "$1" "$program" exec --Seed empty --Log:Level off "${server[@]}" -- python -m pytest -q -rfEs -p no:cacheprovider "${@:2}" |
        tee "$output"
    if grep '^SKIPPED' "$output" | grep -vE "$expected_skips"; then
        fail "these tests must not be skipped"
    fi
}

# install_python VERSION PACKAGE...
install_python() {
    install_tools "plugin-check-$1" "python=$1" "${packages[@]}" "${@:2}"
}

# check_python VERSION PACKAGE...: runs all tests of the plugin itself.
check_python() (
    install_python "$@"
    server=()
    run_tests fixtures/python "${parallel[@]}"
    server=(--Http:Tls:Directory "$scratch/certificates")
    run_tests fixtures/python "${parallel[@]}" tests/test_watches.py tests/test_async_watches.py
)

# Runs the ordinary projects, and the tests that need time-machine.
check_projects() (
    server=()
    run_tests fixtures/python/tests/ordinary
    run_tests fixtures/python "${parallel[@]}" tests/test_{dates,shared_time,start_date}.py
)

check_python 3.9 time-machine
# This is the newest version for which conda-forge has time-machine. Its projects run in one process, so the other tests fit beside them.
install_python 3.13 apscheduler cachetools cryptography fastapi pydantic pyjwt pytest-mock sqlalchemy tenacity time-machine uvicorn
check_projects >"$scratch/projects" 2>&1 &
projects=$!
# For this version, conda-forge has no time-machine, and only an old urllib3.
expected_skips+="|could not import 'time_machine'|module 'urllib3' has __version__"
check_python 3.15
wait "$projects" || server_log=$scratch/projects fail "the ordinary projects fail"
cat "$scratch/projects"
