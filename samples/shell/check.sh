#!/bin/sh
# Runs the given history checks.
for rule; do
    curl -sS --fail-with-body "$NOMAD_ADDR/_emulator/history/check/$rule" || exit
done
