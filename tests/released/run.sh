#!/usr/bin/env bash
# Checks that PROGRAM, the published server, keeps what each release promised: stored data, the control API, settings, commands and flags.
# The checks are beside the checkout where releases are made. Elsewhere there is nothing to run.
set -uo pipefail
program=$(realpath "${1:?"usage: tests/released/run.sh PROGRAM"}")
cd "$(dirname "$0")/../.."
checks=../shared/released
[ -d "$checks" ] || { echo "released: there is no $checks, so nothing to check"; exit 0; }
export CORRECTED=$PWD/tests/released/corrected.txt
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1
scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$scratch"' EXIT
parts=() pids=()

# start PART COMMAND...: runs a check in the background.
start() {
    parts+=("$1")
    "${@:2}" >"$scratch/$1" 2>&1 &
    pids+=($!)
}

# with_server SCRIPT: runs a check against a new server with the default settings.
with_server() {
    local folder
    folder=$(mktemp -d -p "$scratch")
    "$program" -ready-file "$folder/ready" --Http:Port 0 --Data:Directory "" >"$folder/log" 2>&1 &
    trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
    until [ -f "$folder/ready" ]; do
        kill -0 $! 2>/dev/null || { cat "$folder/log"; echo "the server did not start"; return 1; }
        sleep 0.1
    done
    "$1" "$(cat "$folder/ready")"
}

# settings.sh uses the default port. Where the system allows it, that is the port of a network namespace, and so it is free.
namespace=()
if unshare --map-root-user --net ip link set lo up 2>/dev/null; then
    namespace=(unshare --map-root-user --net sh -c 'ip link set lo up && exec "$@"' sh)
fi

start "71344ee, settings" "${namespace[@]}" "$checks/71344ee/settings.sh" "$program"
start "3f39038, settings" "$checks/3f39038/settings.py" "$program"
for release in 71344ee 3f39038; do
    start "$release, data" "$checks/$release/check.py" --program "$program"
    start "$release, control" with_server "$checks/$release/control.py"
done

failed=0
for i in "${!parts[@]}"; do
    wait "${pids[i]}" || failed=1
    sed "s/^/released, ${parts[i]}: /" "$scratch/${parts[i]}"
done
exit "$failed"
