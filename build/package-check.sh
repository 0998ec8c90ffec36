#!/usr/bin/env bash
# Uses the packages from outside the repository: the command, a program that references the packages alone, the examples of the manual, sweeps under each
# test framework, and the tests of services that use other versions of the packages that the server's library references.
# Each C# example of the guides on time, faults, checks and clutter runs as a test. An example without a class gets the cluster that docs/testing.md describes.
# The examples of that page are only compiled. Each test framework that the page names runs a passing and a failing sweep.
# Usage: build/package-check.sh [FOLDER]. Without a folder of packages, it packs the solution into artifacts/packages.
set -euo pipefail
packages=${1:+$(realpath -e "$1")}
cd "$(dirname "$0")/.."
source build/common.sh
scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$scratch"' EXIT

# answers COMMAND...: starts a server by this command in an empty folder, and asks it for its nodes.
answers() {
    local folder server server_log
    folder=$(mktemp -d -p "$scratch")
    server_log=$folder.log
    (cd "$folder" && exec "$@" -ready-file ready --Http:Port 0) >"$server_log" 2>&1 &
    server=$!
    wait_for_server "$server" 120 test -s "$folder/ready"
    curl -sf "$(cat "$folder/ready")/v1/nodes" | grep -q '"Name":"nomad-4"' || fail "$* does not answer"
    curl -sf -o /dev/null "$(cat "$folder/ready")/_emulator/docs/sweep.md" || fail "$* has no manual"
    kill "$server"
    wait "$server"
    [ -s "$folder/data/nomadnodes.db" ] || fail "$* stores nothing"
    echo "answers: $*"
}

if [ -z "$packages" ]; then
    packages=$repository/artifacts/packages
    rm -rf "$packages"
    compile pack NomadNodes.sln --no-restore -c Release -o "$packages" -v quiet
fi
version=$(ls "$packages"/nomadnodes.[0-9]*.nupkg | sed 's/.*nomadnodes.\(.*\).nupkg/\1/')

cp -r build/package-check/* "$scratch"
# Each service, and what its tests say of a server with a data directory: nothing when it starts, otherwise the package that its message tells them to add.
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
    cp -r "$scratch/services/Test" "$scratch/services/$service.Test"
done

# The test frameworks that docs/testing.md names.
frameworks=(Xunit2 Xunit3 Xunit4 NUnit MSTest)
for framework in "${frameworks[@]}"; do
    mkdir "$scratch/frameworks/$framework"
    cp build/package-check/frameworks/{Frameworks.csproj,Sweeps.cs} "$scratch/frameworks/$framework"
done

# A new test project with the examples of the library's reference, and of the guides that no other test follows.
(cd "$scratch" && dotnet new xunit --xunit-version v3 -o DrainTests --no-restore --debug:ephemeral-hive >/dev/null)
example docs/first-test.md "Create the project" | grep xUnit1051 | (cd "$scratch/DrainTests" && bash)
sed -i 's|</Project>|<ItemGroup><PackageReference Include="NomadNodes.Testing" Version="*-*" /></ItemGroup></Project>|' "$scratch/DrainTests/DrainTests.csproj"
python3 build/save-examples.py "$scratch/DrainTests" docs/{testing,time,inject-faults,checks,clutter}.md

# The packages go to a cache of their own: the next build has the same version and other contents.
cache=${NUGET_PACKAGES:-$HOME/.nuget/packages}
compile build "$scratch/All.proj" -v quiet -nologo -p:RunAnalyzers=false \
    -p:RestoreAdditionalProjectSources="$packages" -p:RestorePackagesPath="$scratch/packages" -p:RestoreFallbackFolders="$cache"
# A program of one file, which the SDK builds as for native compilation: without the default reflection of System.Text.Json. It would be built in the user's data folder.
sed -e "s|VERSION|$version|" -e "s|PACKAGES|$packages|" -e "s|CACHE|$scratch/packages|" build/package-check/single-file.txt > "$scratch/app.cs"
mkdir "$scratch/data"
XDG_DATA_HOME=$scratch/data compile build "$scratch/app.cs" -v quiet -nologo

# Everything is built. What follows needs no network.
dotnet "$scratch/DrainTests/bin/Debug/net11.0/DrainTests.dll"
[ "$(XDG_DATA_HOME=$scratch/data dotnet run --no-build "$scratch/app.cs")" = "2 allocations are running" ]
# The command for the systems that have no package.
python3 -m zipfile -e "$packages/nomadnodes.any.$version.nupkg" "$scratch/any"
answers dotnet "$scratch/any/tools/net11.0/any/nomadnodes.dll"

# The command, installed and run without an installation. In a folder without projects, which both would look at.
mkdir "$scratch/tools"
cd "$scratch/tools"
export NUGET_PACKAGES=$scratch/packages
dotnet tool install nomadnodes --tool-path . --source "$packages"
answers "$scratch/tools/nomadnodes"
[ "$(./nomadnodes --version | sed -n 2p)" = "NomadNodes v$version+$(git -C "$repository" rev-parse HEAD)" ]
dotnet "$scratch/bin/Debug/net11.0/PackageCheck.dll" "$packages" "$(dirname "$(find .store -name nomadnodes.dll)")"
[[ $(dotnet dnx "nomadnodes@$version" --yes --source "$packages" version) == *"Nomad v"* ]]

export Logging__LogLevel__Default=Warning
tests=()
for service in "${!services[@]}"; do
    # WebApplicationFactory reads a file of the current folder, which is this one under a test runner.
    (cd "$scratch/services/$service.Test/bin/Debug/net11.0" && exec dotnet ServiceTest.dll "$service" "${services[$service]}") &
    tests+=($!)
done
for framework in "${frameworks[@]}"; do
    "$scratch/frameworks/check.sh" "$scratch/frameworks/$framework/bin/Debug/net11.0/${framework}Sweeps.dll" &
    tests+=($!)
done
for test in "${tests[@]}"; do
    wait "$test"
done
