#!/usr/bin/env bash
# Packs the npm package, installs the archive outside the checkout, and runs its tests.
# Usage: build/npm-check.sh PROGRAM [TEST FILE]...
set -euo pipefail
[ -x "${1:-}" ] || { echo "Usage: build/npm-check.sh PROGRAM [TEST FILE]..." >&2; exit 2; }
PATH=$(cd "$(dirname "$1")" && pwd):$PATH
shift
cd "$(dirname "$0")/.."
source build/common.sh
build/tools.sh node
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
server_log=$scratch/log

cp -r fixtures/javascript/tests/* docs/javascript{,-reference}.md tests/fixtures/{busy-pool,javascript/package-lock.json} "$scratch"
# Vitest and Jest would take their settings from the original.
jq '{name, dependencies}' tests/fixtures/javascript/package.json >"$scratch/package.json"
# If tests/fixtures/javascript/run.sh has installed these packages, npm only compares them with the lock file.
[ ! -d tests/fixtures/javascript/node_modules ] || cp -a tests/fixtures/javascript/node_modules "$scratch"
cd "$scratch"
archive=$(npm pack --loglevel=error "$repository/fixtures/javascript")
npm install --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel=error "./$archive" >/dev/null
[ $# -gt 0 ] || set -- *.test.mjs
# Many tests wait, so more of them run than the machine has cores.
nomadnodes exec --Seed empty --Log:Level off -- node --test --test-concurrency=3 --test-reporter=spec "$@" >"$server_log" 2>&1 ||
    fail "the tests fail"
refuse_node_skips "$server_log"
echo "npm: $(grep -Po 'ℹ pass \K\d+' "$server_log") tests pass with Node.js $(node --version)"
