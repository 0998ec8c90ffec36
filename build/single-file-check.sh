#!/usr/bin/env bash
# Runs the self-contained file for this Linux machine without .NET: it serves the demo, and keeps a write over a restart.
# Usage: build/single-file-check.sh FILE, in the folder where build/single-files.sh has made it.
set -euo pipefail
[ -f "${1:-}" ] || { echo "Usage: build/single-file-check.sh FILE, with a file of build/single-files.sh" >&2; exit 2; }
program=$(realpath "$1")
cd "$(dirname "$0")/.."
source build/common.sh
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1
scratch=$(mktemp -d)
server=
server_log=$scratch/log
trap '[ -z "$server" ] || kill -KILL "$server" 2>/dev/null || true; rm -rf "$scratch"' EXIT

start() {
    env -i PATH=/nonexistent HOME="$scratch" "$program" -ready-file ready --Http:Port 0 >log 2>&1 &
    server=$!
    wait_for_server "$server" 60 test -s ready
    address=$(cat ready)
}

stop() {
    kill "$server"
    wait "$server" || fail "the server did not stop with exit code 0"
    server=
}

# expect PATH TEXT
expect() {
    [[ $(curl -sSf --max-time 60 "$address$1") == *"$2"* ]] || fail "$1 lacks $2"
}

cmp THIRD-PARTY-NOTICES.txt "${program%/*}/THIRD-PARTY-NOTICES.txt"
cd "$scratch"

start
expect /v1/nodes '"Name":"nomad-4"'
expect /_emulator/ui/ '<html'
expect /swagger/index.html '<html'
expect /openapi/v1.json '"/v1/node/pools"'
curl -sSf --max-time 60 -X PUT "$address/v1/node/pool/kept" -d '{"Name": "kept", "Description": "before the restart"}' >/dev/null
# A file that needs .NET would find it in its default folder, also without the path.
! grep Microsoft.NETCore.App "/proc/$server/maps" || fail "the server uses the .NET of this machine"
stop
[ "$(head -c 15 data/nomadnodes.db)" = "SQLite format 3" ] || fail "there is no SQLite database"

start
expect /v1/node/pool/kept '"Description":"before the restart"'
stop
echo "single file: serves the demo and keeps its data, without .NET"
