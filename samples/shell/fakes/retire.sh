#!/bin/sh
# Stands in for a cloud: runs a hook at the address of a node, and terminates the machine if the hook succeeds.
# usage: retire.sh NODE-NAME COMMAND...
set -eu
name=$1; shift
nodes=$(curl -fsS -H 'X-Emulator-Unseen: 1' "$NOMAD_EMULATOR_ADDR/v1/nodes")
node=$(printf %s "$nodes" | jq -er --arg name "$name" 'sort_by(.Status == "down", -.CreateIndex) |
    first(.[] | select(.Name == $name and (.Address | startswith("127.")))) | "\(.ID) \(.Address)"') ||
    { echo "There is no node $name with a generated address." >&2; exit 1; }

NOMAD_ADDR="http://${node#* }:${NOMAD_EMULATOR_ADDR##*:}" "$@"
curl -fsS -X PUT "$NOMAD_EMULATOR_ADDR/_emulator/node/${node% *}/terminate" >/dev/null
