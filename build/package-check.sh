#!/usr/bin/env bash
# Uses the packages from outside the repository: the command, a program that references the packages alone, and the manual's examples.
# Each C# example of the guides on time, faults, checks and clutter runs as a test, and so do the tests of docs/aspnet.md.
# An example without a class gets the cluster that docs/testing.md describes. The examples of that page are only compiled.
# Each test framework that the page names runs a passing and a failing sweep.
# Usage: build/package-check.sh FOLDER, with the packages of dotnet pack.
set -euo pipefail
[ -d "${1:-}" ] || { echo "Usage: build/package-check.sh FOLDER, with the packages of dotnet pack" >&2; exit 2; }
packages=$(realpath "$1")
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

# reference_package PROJECT PACKAGE
reference_package() {
    sed -i "s|</Project>|<ItemGroup><PackageReference Include=\"$2\" Version=\"*-*\" /></ItemGroup></Project>|" "$1"
}

version=$(basename "$packages"/nomadnodes.[0-9]*.nupkg .nupkg)
version=${version#nomadnodes.}

cp -r build/package-check/* "$scratch"

# The test frameworks that docs/testing.md names.
frameworks=(Xunit2 Xunit3 Xunit4 NUnit MSTest)
for framework in "${frameworks[@]}"; do
    mkdir "$scratch/frameworks/$framework"
    cp build/package-check/frameworks/{Frameworks.csproj,Sweeps.cs} "$scratch/frameworks/$framework"
done

# A new test project with the examples of the library's reference, and of the guides that no other test follows.
(cd "$scratch" && dotnet new xunit --xunit-version v3 -o DrainTests --no-restore --debug:ephemeral-hive >/dev/null)
example docs/first-test.md "Create the project" | grep xUnit1051 | (cd "$scratch/DrainTests" && bash)
reference_package "$scratch/DrainTests/DrainTests.csproj" NomadNodes.Testing
python3 build/save-examples.py "$scratch/DrainTests" docs/{testing,dotnet-time,inject-faults,dotnet-checks,clutter}.md

# The guide for ASP.NET Core, with the package that it offers in place of the clone's project.
mkdir "$scratch/aspnet"
{ example docs/aspnet.md "Create the projects"; example docs/aspnet.md "Test a worker service"; } |
    sed -e '/^git clone /d' -e 's| nomadnodes/src/.*||' -e 's/^dotnet new .*/& --no-restore --debug:ephemeral-hive/' |
    env -C "$scratch/aspnet" bash -e >/dev/null
reference_package "$scratch/aspnet/Drainer.Tests/Drainer.Tests.csproj" NomadNodes.Testing.AspNetCore
python3 build/save-guide.py "$scratch/aspnet" docs/aspnet.md
change "$scratch/aspnet/Watcher/Program.cs" docs/aspnet.md "Test a worker service" 3

build_with_packages "$packages" "$scratch/All.proj"
# A program of one file, which the SDK builds as for native compilation: without the default reflection of System.Text.Json. It would be built in the user's data folder.
sed -e "s|VERSION|$version|" -e "s|PACKAGES|$packages|" -e "s|CACHE|$scratch/packages|" build/package-check/single-file.txt > "$scratch/app.cs"
mkdir "$scratch/data"
XDG_DATA_HOME=$scratch/data compile build "$scratch/app.cs" -v quiet -nologo

# Everything is built. What follows needs no network.
dotnet "$scratch/DrainTests/bin/Debug/net11.0/DrainTests.dll" --fail-skips on
env -C "$scratch/aspnet/Drainer.Tests/bin/Debug/net11.0" dotnet Drainer.Tests.dll --fail-skips on >"$scratch/aspnet.log" 2>&1 ||
    server_log=$scratch/aspnet.log fail "the tests of docs/aspnet.md fail"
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
for framework in "${frameworks[@]}"; do
    "$scratch/frameworks/check.sh" "$scratch/frameworks/$framework/bin/Debug/net11.0/${framework}Sweeps.dll" &
    tests+=($!)
done
for test in "${tests[@]}"; do
    wait "$test"
done
