#!/usr/bin/env bash
# Uses the dashboard of PROGRAM, the published server, in headless Chromium as a person would.
# A FILE is the name of a test file in this folder. Without one, all tests run.
# --times checks how fast the page paints instead, and --screenshots renews those of docs/images.
set -euo pipefail
[ -x "${1:-}" ] || { echo "Usage: tests/dashboard/run.sh PROGRAM [FILE... | --times | --screenshots]" >&2; exit 2; }
PROGRAM=$(realpath "$1")
shift
cd "$(dirname "$0")/../.."
source build/common.sh
build/tools.sh node chromium openssl
cd tests/dashboard
npm ci --no-audit --no-fund --loglevel=error
CHROMIUM=$(command -v chromium-headless-shell || command -v chromium)
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1 PROGRAM CHROMIUM
case ${1:-} in
    --times) exec node times.js ;;
    --screenshots) exec node screenshots.js ;;
esac

[ $# -gt 0 ] || set -- *.test.js
# node --test would pass over a missing file, if another one exists.
for file in "$@"; do
    [ -f "$file" ] || fail "tests/dashboard has no file $file"
done
report=$(mktemp)
trap 'rm -f "$report"' EXIT
node --test --test-reporter=spec "$@" | tee "$report"
refuse_node_skips "$report"
