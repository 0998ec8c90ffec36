#!/usr/bin/env bash
# Renews the generated files: the fixtures' version and licence, the schema of seeds, the API document and the list of stored members.
set -euo pipefail
cd "$(dirname "$0")/.."
source build/common.sh
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

build/renew-fixtures.sh

# The tests reference the program and the schema's tool, so this builds all three.
compile build tests/NomadNodes.Tests -c Release -v quiet "$@"

dotnet run --no-build -c Release --project tools/NomadNodes.SeedSchema -- src/NomadNodes/Seeds/seed.schema.json

# shellcheck disable=SC2016 # The command expands the variable.
dotnet src/NomadNodes.Agent/bin/Release/net11.0/nomadnodes.dll exec -- \
    sh -c 'curl -fsS --max-time 120 -o src/NomadNodes/Http/OpenApi/v1.json "$NOMAD_ADDR/openapi/v1.json"'

RENEW_STORED_MEMBERS=1 dotnet test tests/NomadNodes.Tests --no-build -c Release --filter StoredMembersTests.List_HasTheMembersOfAllTables
