#!/usr/bin/env bash
# Runs public third-party clients against PROGRAM, the published server, and prints their results. Fails at the first wrong response.
set -euo pipefail
program=$(realpath "${1:?"usage: tests/clients/run.sh PROGRAM"}")
cd "$(dirname "$0")/../.."
source build/common.sh
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
# A proxy of the environment is not for this machine's own servers.
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1
scratch=$(mktemp -d)
server=
server_log=$scratch/log

cleanup() {
    if [ -n "$server" ]; then kill -KILL "$server" 2>/dev/null || true; fi
    rm -rf "$scratch"
}
trap cleanup EXIT

[ "$(uname -s) $(uname -m)" = "Linux x86_64" ] || fail "one of the clients is a program for Linux on x64; this is $(uname -s) on $(uname -m)"
build/tools.sh node

(cd tests/clients && npm ci --no-audit --no-fund --loglevel=error) || fail "npm could not install what tests/clients/package-lock.json names"

"$program" -ready-file "$scratch/ready" --Http:Port 0 --Data:Directory "" >"$scratch/log" 2>&1 &
server=$!
wait_for_server "$server" 30 test -s "$scratch/ready"

echo "clients: swagger-parser"
node tests/clients/documents.js "$(cat "$scratch/ready")" || fail "an API document is not valid"

for client in nomad-client mcp-nomad; do
    echo "clients: $client"
    node "tests/clients/$client.js" "$(cat "$scratch/ready")" || fail "$client was not served as it should be"
done

# Last: its calls change the fleet. The clients before it have turned ACLs on.
echo "clients: generated from the API document"
address=$(cat "$scratch/ready")
curl -sSf -X POST "$address/_emulator/reset" -d '{"Seed": "demo", "Acl": false}' || fail "the server did not go back to the demo seed"
tests/clients/generated.sh "$address" || fail "what is generated from the API document does not work"

kill -TERM "$server"
wait "$server" || fail "the server did not stop in good order"
server=
echo "clients: all served"
