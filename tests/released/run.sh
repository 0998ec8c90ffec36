#!/usr/bin/env bash
# Checks that PROGRAM, the published server, keeps what each release promised. README.md lists the checks.
set -uo pipefail
program=$(realpath "${1:?"usage: tests/released/run.sh PROGRAM"}")
cd "$(dirname "$0")" || exit
export CORRECTED=$PWD/corrected.txt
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
# shellcheck disable=SC2329 # start calls it.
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

start "71344ee, settings" "${namespace[@]}" 71344ee/settings.sh "$program"
for release in */; do
    release=${release%/}
    [ "$release" != stored-members ] || continue
    [ "$release" = 71344ee ] || start "$release, settings" "$release/settings.py" "$program"
    start "$release, data" "$release/check.py" --program "$program"
    start "$release, control" with_server "$release/control.py"
    [ ! -d "$release/api" ] || start "$release, api" "$release/api.py" ../..
done

failed=0
for i in "${!parts[@]}"; do
    wait "${pids[i]}" || failed=1
    sed "s/^/released, ${parts[i]}: /" "$scratch/${parts[i]}"
done
exit "$failed"
