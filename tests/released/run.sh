#!/usr/bin/env bash
# Checks that PROGRAM, the published server, opens what releases have stored. README.md lists the checks.
# With SCRIPT, only that script runs, with the further arguments.
set -uo pipefail
program=$(realpath "${1:?"usage: tests/released/run.sh PROGRAM [SCRIPT [ARGUMENT...]]"}")
only=${2:+$(realpath "$2")}
cd "$(dirname "$0")" || exit
export PYTHONPATH=$PWD${PYTHONPATH:+:$PYTHONPATH} PYTHONDONTWRITEBYTECODE=1
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1

[ -z "$only" ] || exec "$only" --program "$program" "${@:3}"

check() {
    set -o pipefail
    "./$2" --program "$1" 2>&1 | sed "s|^|released, $2: |"
}
export -f check

# Two at a time keep two cores busy.
printf '%s\n' */check.py seeds.py copied_batch.py certificates.py | xargs -n 1 -P 2 bash -c 'check "$@"' check "$program"
