#!/usr/bin/env bash
# Uses the dashboard of PROGRAM, the published server, in headless Chromium as a person would, and checks how fast it paints. With --screenshots it makes those of docs/images anew instead.
set -euo pipefail
[ "$#" -ge 1 ] || { echo "Usage: tests/dashboard/run.sh PROGRAM [--screenshots]" >&2; exit 1; }
program=$(realpath "$1")
cd "$(dirname "$0")"
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1 PROGRAM=$program
../../build/tools.sh node npm chromium
npm ci --no-audit --no-fund --loglevel=error
CHROMIUM=$(command -v chromium)
export CHROMIUM
if [ "${2:-}" = --screenshots ]; then
    exec node screenshots.js
fi
node --test --test-reporter=spec ./*.test.js
exec node times.js
