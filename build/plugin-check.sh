#!/usr/bin/env bash
# Runs the tests of the pytest plugin with one version of Python, and with real libraries. It gets these with micromamba or conda.
# Usage: build/plugin-check.sh PROGRAM 3.9|3.11|3.13|3.15 [FILE]...
# A FILE is a name in fixtures/python/tests. Without one, all tests run, and some of them also with TLS.
set -euo pipefail
[[ $# -ge 2 && -x $1 ]] || { echo "Usage: build/plugin-check.sh PROGRAM 3.9|3.11|3.13|3.15 [FILE]..." >&2; exit 2; }
program=$(realpath "$1")
python=$2
shift 2
cd "$(dirname "$0")/.."
source build/common.sh

scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; rm -rf "$scratch"' EXIT
export PYTHONPATH=$PWD/fixtures/python
packages=(pytest-asyncio pytest-timeout pytest-xdist aiohttp anyio attrs freezegun httpx requests)
# The tests mostly wait, so more of them run than the machine has cores.
parallel=(-n 3)
# Each run without TLS skips a test of OpenSSL, and each run with TLS skips one of aiohttp.
expected_skips='Only OpenSSL reads|aiohttp ends TLS'
under_exec=("$program" exec --Seed empty --Log:Level off)
launcher=("${under_exec[@]}" --)
has_projects=false

case $python in
    3.9) packages+=(pytest=7 time-machine) ;;
    # As most users run pytest: the plugin starts the server, and what a test leaves behind meets all later tests.
    3.11)
        packages+=(pytest=8 time-machine)
        PATH=$(dirname "$program"):$PATH
        launcher=() parallel=()
        ;;
    # This is the newest version for which conda-forge has time-machine, which the ordinary projects need.
    3.13)
        packages+=(pytest time-machine apscheduler cachetools cryptography fastapi pydantic pyjwt pytest-mock sqlalchemy tenacity uvicorn)
        has_projects=true
        ;;
    # For this version, conda-forge has no time-machine, and only an old urllib3.
    3.15)
        packages+=(pytest)
        expected_skips+="|could not import 'time_machine'|module 'urllib3' has __version__"
        ;;
    *) fail "$python is not one of the versions 3.9, 3.11, 3.13 and 3.15" ;;
esac

# run_tests FOLDER ARGUMENT...: runs pytest with the command in the variable launcher. A skip fails unless expected_skips has its reason.
run_tests() {
    local output=$scratch/output-$BASHPID
    env -C "$1" "${launcher[@]}" python -m pytest -q -rfEs -p no:cacheprovider "${@:2}" | tee "$output"
    if grep '^SKIPPED' "$output" | grep -vE "$expected_skips"; then
        fail "these tests must not be skipped"
    fi
}

# run_crashes OPTION...: runs the tests of crashes, under exec with these options.
run_crashes() {
    local launcher=("${under_exec[@]}" "$@" --sweep-only 'WRITE /v1/node/pools#1:crash-after' --)
    run_tests fixtures/python "${parallel[@]}" tests/swept
}

install_tools "plugin-check-$python" "python=$python" "${packages[@]}"
echo "plugin: $(python --version), $(python -m pytest --version 2>&1)"
if [ $# -gt 0 ]; then
    run_tests fixtures/python "${parallel[@]}" "${@/#/tests/}"
    exit
fi

if $has_projects; then
    # They run in one process, so the other tests fit beside them.
    run_tests fixtures/python/tests/ordinary >"$scratch/projects" 2>&1 &
fi
run_tests fixtures/python "${parallel[@]}"
run_crashes
launcher=("${under_exec[@]}" --Http:Tls:Directory "$scratch/certificates" --)
run_tests fixtures/python "${parallel[@]}" tests/test_watches.py tests/test_async_watches.py
run_crashes --Http:Tls:Directory "$scratch/certificates"
if $has_projects; then
    wait $! || server_log=$scratch/projects fail "the ordinary projects fail"
    cat "$scratch/projects"
fi
