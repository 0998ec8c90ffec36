#!/usr/bin/env bash
# Renews the generated files: the copies of the fixtures, the schema of seeds, the API document and the list of stored members.
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
scratch=$(mktemp -d)
trap 'jobs -p | xargs -r kill 2>/dev/null; wait; rm -rf "$scratch"' EXIT

build/renew-fixtures.sh

# The tests reference the program and the schema's tool, so this builds all three.
dotnet build tests/NomadNodes.Tests -c Release -v quiet "$@"

dotnet run --no-build -c Release --project tools/NomadNodes.SeedSchema -- src/NomadNodes/Seeds/seed.schema.json

dotnet src/NomadNodes.Agent/bin/Release/net10.0/nomadnodes.dll -ready-file "$scratch/ready" --Http:Port 0 --Data:Directory= >"$scratch/log" 2>&1 &
until [ -s "$scratch/ready" ]; do
    kill -0 $! 2>/dev/null || { cat "$scratch/log" >&2; exit 1; }
    sleep 0.1
done
curl --fail --silent --show-error --noproxy '*' --max-time 120 -o "$scratch/v1.json" "$(cat "$scratch/ready")/openapi/v1.json"
cp "$scratch/v1.json" src/NomadNodes/Http/OpenApi/v1.json

RENEW_STORED_MEMBERS=1 dotnet test tests/NomadNodes.Tests --no-build -c Release --filter StoredMembersTests.List_HasTheMembersOfAllTables
