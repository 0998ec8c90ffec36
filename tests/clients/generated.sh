#!/usr/bin/env bash
# Generates clients from the API document with openapi-typescript and with NSwag, compiles some calls with each, and makes them.
# usage: tests/clients/generated.sh ADDRESS of a server with a demo seed
set -euo pipefail
address=${1:?"usage: tests/clients/generated.sh ADDRESS"}
cd "$(dirname "$0")/../.."
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
document=$PWD/src/NomadNodes/Http/OpenApi/v1.json
# Outside of the repository: its build settings are not for generated code.
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cp -r tests/clients/generated/. "$scratch"
cd "$scratch"

npm ci --no-audit --no-fund --loglevel=error
npx openapi-typescript "$document" -o nomad.d.ts >/dev/null
npx tsc
node out/calls.js "$address"

dotnet tool restore >/dev/null
dotnet nswag openapi2csclient "/input:$document" /output:Nomad.cs /namespace:Generated /classname:NomadApi /jsonLibrary:SystemTextJson \
    /generateNullableReferenceTypes:true /generateOptionalParameters:true /operationGenerationMode:SingleClientFromOperationId >/dev/null
dotnet build Calls.csproj -v quiet -nologo -clp:ErrorsOnly
dotnet bin/Debug/net11.0/Calls.dll "$address"
