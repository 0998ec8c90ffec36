#!/usr/bin/env bash
# Makes the archive of the npm package, OUT/nomadnodes-VERSION.tgz, and wraps each file of build/single-files.sh in
# OUT/nomadnodes-SYSTEM-VERSION.tgz. fixtures/javascript/lib/program.js finds an installed archive by that name.
set -euo pipefail
[[ $# -ge 2 && $1 != -* ]] || { echo "Usage: build/npm-archives.sh OUT FILE..., with the files of build/single-files.sh" >&2; exit 2; }
# shellcheck source=build/common.sh
source "$(dirname "$0")/common.sh"
out=$1
shift
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
version=$(cd "$repository/fixtures/javascript" && node --print 'require("./package.json").version')

# check_file FILE
check_file() {
    local built
    [ -f "$1" ] || fail "there is no file $1. Make it with build/single-files.sh."
    [[ ${1##*/} =~ ^nomadnodes-((linux|linux-musl|osx)-(x64|arm64)|win-(x64|arm64)\.exe)$ ]] ||
        fail "$1 does not name its system. Keep the name that build/single-files.sh gives it, such as nomadnodes-linux-x64."
    # A file of another system cannot run here, but it contains its nomadnodes.deps.json.
    built=$(LC_ALL=C grep -aoE -m 1 '"nomadnodes/[0-9][^"]*": [{]' "$1" | cut -d '"' -f 2) || return 0
    [ "${built#*/}" = "$version" ] || fail "$1 has version ${built#*/}, not $version. Build it again with build/single-files.sh."
}

# write_package FILE: makes a folder in the scratch folder.
write_package() {
    local name program=nomadnodes
    name=$(basename "$1" .exe)
    [[ $1 != *.exe ]] || program=nomadnodes.exe
    mkdir -p "$scratch/$name"
    install -m 755 "$1" "$scratch/$name/$program"
    install -m 644 "$repository"/{LICENSE,THIRD-PARTY-NOTICES.txt} "$scratch/$name"
    # With os or cpu, the archive could not be a development dependency of a team with several systems.
    # The entry in bin keeps the program executable. The peer is optional, so that no package manager asks a registry for it.
    # Without preferUnplugged, Yarn can leave the program in a zip file.
    cat >"$scratch/$name/package.json" <<END
{
  "name": "$name",
  "version": "$version",
  "description": "The NomadNodes server for ${name#nomadnodes-}, which the package nomadnodes starts.",
  "license": "MIT",
  "bin": { "$name": "$program" },
  "peerDependencies": { "nomadnodes": ">=$version" },
  "peerDependenciesMeta": { "nomadnodes": { "optional": true } },
  "preferUnplugged": true
}
END
}

for file in "$@"; do
    check_file "$file"
    write_package "$file"
done
mkdir -p "$out"
npm pack --loglevel=error --pack-destination "$out" "$repository/fixtures/javascript" "$scratch"/*
