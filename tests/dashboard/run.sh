#!/usr/bin/env bash
# Uses the dashboard of PROGRAM, the published server, in headless Chromium as a person would, and checks how fast it paints.
# --tests and --times do only one of the two. --screenshots renews those of docs/images instead.
set -euo pipefail
mode=${2:-}
[[ $# -ge 1 && $mode =~ ^(|--tests|--times|--screenshots)$ ]] ||
    { echo "Usage: tests/dashboard/run.sh PROGRAM [--tests|--times|--screenshots]" >&2; exit 1; }
program=$(realpath "$1")
cd "$(dirname "$0")"
export NO_PROXY=127.0.0.1 no_proxy=127.0.0.1 PROGRAM=$program
../../build/tools.sh node chromium
npm ci --no-audit --no-fund --loglevel=error
CHROMIUM=$(command -v chromium-headless-shell || command -v chromium)
export CHROMIUM
if [ "$mode" = --screenshots ]; then
    exec node screenshots.js
fi
[ "$mode" = --times ] || node --test --test-reporter=spec ./*.test.js
[ "$mode" = --tests ] || node times.js
