#!/usr/bin/env bash
# Makes the program as one self-contained file for each system: OUT/nomadnodes-SYSTEM, with .exe for Windows.
# THIRD-PARTY-NOTICES.txt goes beside them.
# Without SYSTEM, it skips the systems whose runtime the package source lacks. For a system that is named, that is an error.
set -euo pipefail
[[ $# -ge 1 && $1 != -* ]] || { echo "Usage: build/single-files.sh OUT [SYSTEM...], with systems such as linux-x64" >&2; exit 2; }
mkdir -p "$1"
out=$(cd "$1" && pwd)
shift
cd "$(dirname "$0")/.."
source build/common.sh
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

systems=(linux-x64 linux-arm64 linux-musl-x64 linux-musl-arm64 osx-x64 osx-arm64 win-x64 win-arm64)
[ $# -eq 0 ] || systems=("$@")
# NU1101 to NU1103: the source lacks the package, or this version of it.
readonly missing_runtime='NU110[123]: .*Microsoft\.(NETCore|AspNetCore)\.App\.(Runtime|Host)\.'
skipped=()

for system in "${systems[@]}"; do
    extension=
    [[ $system != win-* ]] || extension=.exe
    file=$out/nomadnodes-$system$extension
    rm -f "$file"
    if compile publish src/NomadNodes.Agent -c Release -r "$system" --self-contained -p:PublishSingleFile=true \
        -o "$scratch/$system" -v quiet >"$scratch/log" 2>&1; then
        published=$(ls "$scratch/$system")
        [ "$published" = "nomadnodes$extension" ] || { echo "$system: expected one file, but got:" "$published" >&2; exit 1; }
        mv "$scratch/$system/$published" "$file"
        echo "$system: made $file"
    elif [ $# -eq 0 ] && grep -Eq "$missing_runtime$system" "$scratch/log"; then
        skipped+=("$system")
        echo "$system: SKIPPED, because the package source lacks its runtime"
    else
        cat "$scratch/log" >&2
        echo "$system: FAILED" >&2
        exit 1
    fi
done

install -m 644 THIRD-PARTY-NOTICES.txt "$out"
echo "Made $((${#systems[@]} - ${#skipped[@]})) of ${#systems[@]} files. Skipped: ${skipped[*]:-none}."
[ "${#skipped[@]}" -lt "${#systems[@]}" ]
