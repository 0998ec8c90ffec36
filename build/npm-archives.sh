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

# platform_of FILE: prints the fields by which npm skips the archive on other systems.
platform_of() {
    local name=${1##*/} cpu=x64
    [[ $name != *-arm64* ]] || cpu=arm64
    case $name in
        "nomadnodes-linux-$cpu") printf '"os": ["linux"], "libc": ["glibc"]' ;;
        "nomadnodes-linux-musl-$cpu") printf '"os": ["linux"], "libc": ["musl"]' ;;
        "nomadnodes-osx-$cpu") printf '"os": ["darwin"]' ;;
        "nomadnodes-win-$cpu.exe") printf '"os": ["win32"]' ;;
        *) fail "$1 does not name its system. Keep the name that build/single-files.sh gives it, such as nomadnodes-linux-x64." ;;
    esac
    printf ', "cpu": ["%s"]' "$cpu"
}

# write_package FILE: makes a folder in the scratch folder.
write_package() {
    local name platform program=nomadnodes
    [ -f "$1" ] || fail "there is no file $1. Make it with build/single-files.sh."
    name=$(basename "$1" .exe)
    platform=$(platform_of "$1")
    [[ $1 != *.exe ]] || program=nomadnodes.exe
    mkdir -p "$scratch/$name"
    install -m 755 "$1" "$scratch/$name/$program"
    install -m 644 "$repository"/{LICENSE,THIRD-PARTY-NOTICES.txt} "$scratch/$name"
    # Without preferUnplugged, Yarn can leave the program in a zip file.
    cat >"$scratch/$name/package.json" <<END
{
  "name": "$name",
  "version": "$version",
  "description": "The NomadNodes server for ${name#nomadnodes-}, which the package nomadnodes starts.",
  "license": "MIT",
  $platform,
  "bin": { "nomadnodes": "$program" },
  "preferUnplugged": true
}
END
}

for file in "$@"; do
    write_package "$file"
done
mkdir -p "$out"
npm pack --loglevel=error --pack-destination "$out" "$repository/fixtures/javascript" "$scratch"/*
