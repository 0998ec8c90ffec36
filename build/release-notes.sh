#!/usr/bin/env bash
# Prints the notes of a release: its section of CHANGELOG.md.
set -euo pipefail
[[ $# -eq 1 && $1 != -* ]] || { echo "Usage: build/release-notes.sh VERSION" >&2; exit 2; }
cd "$(dirname "$0")/.."
source build/common.sh

notes=$(awk -v heading="## $1" '/^## / { inside = ($0 == heading); next } inside' CHANGELOG.md)
[ -n "$notes" ] || fail "CHANGELOG.md needs a text under the heading: ## $1"
echo "$notes"
