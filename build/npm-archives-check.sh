#!/usr/bin/env bash
# Upgrades the npm archives of a project outside the checkout, as docs/install.md says. A clone of that project must pass a test after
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
    for tool in sh env find mkdir cp git; do
        ln -s "$(command -v "$tool")" "$path"
    done
}

# add_archives FOLDER: follows the manual with this folder as the clone.
add_archives() {
    ln -sfn "$1" "$scratch/nomadnodes"
    as_user sh -ec "$(example docs/install.md "Archives for npm" 2)"
}

check_clone() {
    cd "$(mktemp -d -p "$scratch")"
    echo '{"scripts": {"test": "node --test", "exec": "nomadnodes exec -- node --test"}}' >package.json
    printf '%s\n' node_modules '*.tgz' >.gitignore
    awk '/^```/ { inside = /javascript/; next } inside' "$repository/fixtures/javascript/README.md" >poller.test.mjs
    as_user git -c init.defaultBranch=main init
    as_user git config core.compression 0
    add_archives earlier
    add_archives current
    ! grep -F 0.1.0 package.json package-lock.json <(ls vendor) || fail "an archive of the earlier version has stayed"
    as_user git add .
    as_user git checkout-index --all --prefix="$PWD-clone/"
    rm -r vendor
    cd "$PWD-clone"

    as_user npm ci --omit=dev
    ! compgen -G 'node_modules/nomadnodes*' || fail "a production install has the package or a server"
    as_user npm ci
    cmp "$file" "node_modules/$name/nomadnodes"
    cmp "$repository/THIRD-PARTY-NOTICES.txt" "node_modules/$name/THIRD-PARTY-NOTICES.txt"
    passes node --test
    passes npx nomadnodes exec -- npm test
    passes npm run exec
}

# The test gets only the addresses that the sample workflow sets, and cannot start a server itself.
check_workflow() {
    local variables
    # shellcheck disable=SC2016 # The command of exec expands the variable.
    variables=$(sed -nE 's|^ +(\w+): http://127.0.0.1:4646.*|\1=$NOMAD_ADDR|p' "$repository"/samples/github-actions/*.yml | paste -s)
    rm -r "node_modules/$name"
    passes "$file" exec -- sh -c "env -i PATH=\$PATH $variables node --test"
}

# wrap_files: follows the manual in the clone, which is the working directory.
wrap_files() {
    bash -ec "$(example docs/install.md "Archives for npm")" >"$server_log" 2>&1
}

# Makes a clone with the archives of an earlier version, and a copy that was upgraded.
make_archives() {
    local system
    mkdir -p "$scratch"/earlier/artifacts/files
    cp -r --parents build/*.sh fixtures/javascript LICENSE THIRD-PARTY-NOTICES.txt "$scratch/earlier"
    cd "$scratch/earlier"
    sed -i 's/"version": ".*"/"version": "0.1.0"/' fixtures/javascript/package.json
    for system in {linux,linux-musl,osx}-{x64,arm64} win-{x64,arm64}.exe; do
        echo "A stand-in for the program." >"artifacts/files/nomadnodes-$system"
    done
    wrap_files || fail "the earlier version has got no archives"
    build/npm-archives.sh refused "$file" >"$server_log" 2>&1 || true
    grep -qF ', not 0.1.0' "$server_log" || fail "the file of another version was not refused"

    cp -r . ../current
    cd ../current
    cp "$repository/fixtures/javascript/package.json" fixtures/javascript
    ln -sf "$file" artifacts/files
    wrap_files || fail "the current version has got no archives"
}

(make_archives)
# Node.js 26 comes with the first version, and the second is the latest.
use_npm 11.19.1
check_clone
use_npm 12.2.3
check_clone
check_workflow
echo "npm archives: a clone passes its test after npm ci, without .NET"
