#!/usr/bin/env bash
# Vets and tests the Go code that needs Go 1.25 or later: nomadtest.Bubble, its tests and the watcher of the samples.
# Without such a Go, it installs one in artifacts/go, where the .NET tests of the guides find it, too.
# Usage: build/bubble-check.sh PROGRAM [OPTION OF GO TEST]...
set -euo pipefail
[ -x "${1:-}" ] || { echo "Usage: build/bubble-check.sh PROGRAM [OPTION OF GO TEST]..." >&2; exit 2; }
PATH=$(cd "$(dirname "$1")" && pwd):$PATH
shift
cd "$(dirname "$0")/.."
source build/common.sh
unset GOROOT NOMAD_ADDR NOMAD_EMULATOR_ADDR
# The Go of conda-forge names a C compiler that need not be installed. For -race, set CGO_ENABLED=1 and CC.
export GOTOOLCHAIN=local GOPROXY=off CGO_ENABLED=${CGO_ENABLED:-0}

use_new_go
go -C fixtures/go vet ./...
go -C bench/poller vet ./...
go -C tests/fixtures/crashes vet ./...

log=$(mktemp)
trap 'rm -f "$log"' EXIT
for module in tests/fixtures/go samples/go/watcher; do
    go -C "$module" vet ./...
    # Most tests wait for a child process. They share the server of exec.
    if ! (cd "$module" && nomadnodes exec --Seed empty --Log:Level off -- go test -count=1 -v -parallel 16 "$@") >"$log" 2>&1; then
        grep -v '^=== \|^ *--- PASS' "$log" >&2
        exit 1
    fi
    passed=$(grep -c '^ *--- PASS' "$log") || true
    if grep '^ *--- SKIP' "$log" >&2 || [ "$passed" -eq 0 ]; then
        fail "tests of $module were skipped"
    fi
    echo "bubbles: $passed tests of $module pass with $(go env GOVERSION)"
done
