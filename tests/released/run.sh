#!/usr/bin/env bash
# Checks that PROGRAM, the published server, keeps what each release promised. README.md lists the checks.
# With SCRIPT, only that script runs, with the further arguments.
set -uo pipefail
program=$(realpath "${1:?"usage: tests/released/run.sh PROGRAM [SCRIPT [ARGUMENT...]]"}")
only=${2:+$(realpath "$2")}
cd "$(dirname "$0")/../.." || exit
source build/common.sh
cd tests/released || exit
export PYTHONPATH=$PWD${PYTHONPATH:+:$PYTHONPATH} PYTHONDONTWRITEBYTECODE=1
export CORRECTED=$PWD/corrected.txt
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1
scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$scratch"' EXIT

# with_server SCRIPT: runs a check against a new server with the default settings.
with_server() {
    local folder server_log
    folder=$(mktemp -d -p "$scratch")
    server_log=$folder/log
    "$program" -ready-file "$folder/ready" --Http:Port 0 --Data:Directory "" >"$server_log" 2>&1 &
    trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
    wait_for_server $! 120 test -s "$folder/ready"
    "$1" "$(cat "$folder/ready")"
}

# settings.sh uses the default port. Where the system allows it, that is the port of a network namespace, and so it is free.
namespace=()
if unshare --map-root-user --net ip link set lo up 2>/dev/null; then
    namespace=(unshare --map-root-user --net sh -c 'ip link set lo up && exec "$@"' sh)
fi

# run SCRIPT [ARGUMENT...]
run() {
    case $1 in
        */settings.sh) "${namespace[@]}" "$1" "$program" ;;
        */settings.py) "$1" "$program" "${@:2}" ;;
        */check.py) "$1" --program "$program" "${@:2}" ;;
        */control.py) with_server "$1" ;;
        *) echo "$1 is not a check. README.md lists the names of the scripts." >&2; return 2 ;;
    esac
}

if [ -n "$only" ]; then
    (run "$only" "${@:3}")
    exit
fi

# in_turn SCRIPT...: runs all scripts, and fails if one does.
in_turn() {
    local script failed=0
    for script in "$@"; do
        run "$script" 2>&1 | sed "s|^|released, ${script#./}: |" || failed=1
    done
    return "$failed"
}

# Three at a time keep two cores busy. With more, the checks that have time limits can fail.
in_turn ./*/settings.sh >"$scratch/1.txt" &
pids=($!)
in_turn ./*/settings.py >"$scratch/2.txt" &
pids+=($!)
in_turn ./*/check.py ./*/control.py >"$scratch/3.txt" &
pids+=($!)

failed=0
for pid in "${pids[@]}"; do
    wait "$pid" || failed=1
done
cat "$scratch"/*.txt
exit "$failed"
