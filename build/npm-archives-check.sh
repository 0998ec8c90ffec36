#!/usr/bin/env bash
# Adds the npm archives to a project outside the checkout, as docs/install.md says. A clone of that project must pass a test after
# `npm ci`, without .NET or nomadnodes on the PATH. Usage: build/npm-archives-check.sh FILE, the self-contained file for this Linux machine.
set -euo pipefail
[ -f "${1:-}" ] || { echo "Usage: build/npm-archives-check.sh FILE" >&2; exit 2; }
file=$(realpath "$1")
cd "$(dirname "$0")/.."
source build/common.sh
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
server_log=$scratch/log
name=${file##*/}

# as_user COMMAND...: has only the tools in $path, no registry, and an empty cache.
as_user() {
    env -i PATH="$path" HOME="$(mktemp -d -p "$scratch")" npm_config_offline=true npm_config_audit=false npm_config_update_notifier=false \
        "$@" >"$server_log" 2>&1 || fail "this fails with npm $npm_version: $*"
}

# passes COMMAND...
passes() {
    as_user "$@"
    grep -q ' pass 1$' "$server_log" || fail "this has not run the test: $*"
}

# use_npm VERSION
use_npm() {
    local tool
    npm_version=$1 path=$scratch/npm-$1/node_modules/.bin
    npm install --prefix "$scratch/npm-$1" --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel=error "npm@$1" >/dev/null
    ln -s "$(node --print process.execPath)" "$path/node"
    for tool in sh env find cp git; do
        ln -s "$(command -v "$tool")" "$path"
    done
}

check_clone() {
    cd "$(mktemp -d -p "$scratch")"
    echo '{"scripts": {"test": "node --test"}}' >package.json
    printf '%s\n' node_modules '*.tgz' >.gitignore
    awk '/^```/ { inside = /javascript/; next } inside' "$repository/fixtures/javascript/README.md" >poller.test.mjs
    as_user git -c init.defaultBranch=main init
    as_user git config core.compression 0
    as_user sh -ec "$(example docs/install.md "Archives for npm" 2)"
    as_user git add .
    as_user git checkout-index --all --prefix="$PWD-clone/"
    rm -r vendor
    cd "$PWD-clone"

    as_user npm ci
    ! compgen -G 'node_modules/nomadnodes-[ow]*' || fail "npm has installed an archive for macOS or Windows"
    cmp "$repository/THIRD-PARTY-NOTICES.txt" "node_modules/$name/THIRD-PARTY-NOTICES.txt"
    passes node --test
    passes npx nomadnodes exec -- npm test
}

# The test gets only the addresses that the sample workflow sets, and cannot start a server itself.
check_workflow() {
    local variables
    # shellcheck disable=SC2016 # The command of exec expands the variable.
    variables=$(sed -nE 's|^ +(\w+): http://127.0.0.1:4646.*|\1=$NOMAD_ADDR|p' "$repository"/samples/github-actions/*.yml | paste -s)
    rm -r "node_modules/$name"
    passes "$file" exec -- sh -c "env -i PATH=\$PATH $variables node --test"
}

mkdir "$scratch/files"
for system in {linux,linux-musl,osx}-{x64,arm64} win-{x64,arm64}.exe; do
    echo "A stand-in for the program of another system." >"$scratch/files/nomadnodes-$system"
done
ln -sf "$file" "$scratch/files"
build/npm-archives.sh "$scratch/nomadnodes/artifacts/npm" "$scratch"/files/* >/dev/null

# These versions differ in what they do with the archives of other systems.
use_npm 10.9.11
check_clone
use_npm 11.19.1
check_clone
[ "$(echo node_modules/nomadnodes-*)" = "node_modules/$name" ] || fail "npm has installed an archive for another processor or libc"
cmp "$file" node_modules/.bin/nomadnodes
check_workflow
echo "npm archives: a clone passes its test after npm ci, without .NET"
