#!/usr/bin/env bash
# Makes the files of a release in artifacts/release: the self-contained files with the third-party notices, the wheels, the packages,
# the npm archives, and their checksums. It publishes nothing.
set -euo pipefail
cd "$(dirname "$0")/.."
source build/common.sh
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
out=artifacts/release
rm -rf "$out"

build/single-files.sh "$out"
programs=("$out"/nomadnodes-*)
build/wheels.py "$out" "${programs[@]}"
build/npm-archives.sh "$out" "${programs[@]}"

# The command is compiled ahead for the same systems. A variable, because -p would split the list at its semicolons.
systems=$(printf '%s\n' "${programs[@]}" | sed 's/.*nomadnodes-//; s/\.exe$//' | paste -sd ';' -)
ToolSystems=$systems compile pack NomadNodes.sln -o "$out" -v quiet
compile pack src/NomadNodes.Aspire.Hosting -o "$out" -v quiet

cd "$out"
sums=$(sha256sum -- *)
echo "$sums" | tee SHA256SUMS
