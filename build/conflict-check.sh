#!/usr/bin/env bash
# Runs the tests of services that use other versions of the packages that the server's library references.
# Usage: build/conflict-check.sh FOLDER, with the packages of dotnet pack.
set -euo pipefail
[ -d "${1:-}" ] || { echo "Usage: build/conflict-check.sh FOLDER, with the packages of dotnet pack" >&2; exit 2; }
packages=$(realpath "$1")
cd "$(dirname "$0")/.."
source build/common.sh
scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$scratch"' EXIT

cp -r build/conflict-check/* "$scratch"
# Each service, and the package that a server with a data directory tells its tests to add. Without one, that server starts.
declare -A services=(
    [EntityFramework9]="Microsoft.EntityFrameworkCore.Sqlite.Core, version 9.0.9,"
    [EntityFramework9Sqlite]=""
    [EntityFramework10]="Microsoft.EntityFrameworkCore.Sqlite.Core, version 10.0.14,"
    [EntityFramework11]="Microsoft.EntityFrameworkCore.Sqlite.Core, version 11.0.1,"
    [FluentValidation12]=""
    [Serilog8]=""
    [SqlCipher]=""
    [SqliteBundle3]=""
    [Swashbuckle9]=""
)
for service in "${!services[@]}"; do
    cp -r "$scratch/Test" "$scratch/$service.Test"
done
build_with_packages "$packages" "$scratch/All.proj"

export Logging__LogLevel__Default=Warning
tests=()
for service in "${!services[@]}"; do
    # WebApplicationFactory reads a file of the current folder, which is this one under a test runner.
    env -C "$scratch/$service.Test/bin/Debug/net11.0" dotnet ServiceTest.dll "$service" "${services[$service]}" &
    tests+=($!)
done
for test in "${tests[@]}"; do
    wait "$test"
done
