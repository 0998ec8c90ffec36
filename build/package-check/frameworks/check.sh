#!/usr/bin/env bash
# check.sh ASSEMBLY: runs the tests of Sweeps.cs. Each must have the result in its name, and each failed one must show the sweep's report.
set -euo pipefail
output=$(DOTNET_CLI_UI_LANGUAGE=en dotnet test "$1" --nologo --logger "console;verbosity=normal" 2>&1) || true

count() { grep -cE "$1" <<<"$output" || true; }

failed=$(count '^ *Failed (Sweeps\.)?Failed_')
if [ "$(count '^ *Passed (Sweeps\.)?Passed_')" -ne 1 ] || [ "$failed" -eq 0 ] || [ "$(count "^Total tests: $((failed + 1))\$")" -ne 1 ] \
    || [ "$(count 'The sweep has failed\. 2 runs at 1 point: 1 failed, 1 passed')" -lt "$failed" ] \
    || [ "$(count 'The pool is missing\.')" -lt "$failed" ]; then
    echo "$output"
    echo "$(basename "$1"): the results of the tests are not those of their sweeps"
    exit 1
fi
echo "$(basename "$1"): the results of the tests are those of their sweeps"
