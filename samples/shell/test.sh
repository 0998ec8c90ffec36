#!/bin/sh
# Tests drain.sh against a NomadNodes server: arranges what it needs by the control API, runs the script, looks at what became of the nodes.
# usage: nomadnodes exec --strict-hints -- ./test.sh
set -eu
cd "$(dirname "$0")"
address=${NOMAD_ADDR:?"usage: nomadnodes exec --strict-hints -- ./test.sh"}

ask() { curl --fail --silent --show-error --max-time 30 "$@"; }
expect() { [ "$2" = "$3" ] || { echo "FAILED: $1: '$2', not '$3'" >&2; exit 1; }; echo "ok: $1"; }
count() { ask -G "$address/v1/nodes" --data-urlencode "filter=$1" | grep -o '"Datacenter"' | wc -l | tr -d ' '; }

ask -X POST "$address/_emulator/reset" -d '{"Seed": "empty"}' >/dev/null
ask -X PUT "$address/_emulator/nodes" -d '{"Nodes": [{"Name": "web-1", "Status": "ready", "HostVolumes": {"data": {"Path": "/data"}}},
    {"Name": "web-2", "Status": "ready"}], "Fill": true}' >/dev/null
for id in 00000000-0000-4000-8000-000000000000 ffffffff-0000-4000-8000-000000000000; do
    ask -X PUT "$address/_emulator/nodes" -d "{\"ID\": \"$id\", \"Name\": \"web-1\", \"Status\": \"down\"}" >/dev/null
done

expect "it says what it does" "$(./drain.sh web-1)" "web-1: draining
web-1: complete"
expect "the living node is taken out" "$(count 'Name == "web-1" and Status == ready and SchedulingEligibility == ineligible')" 1
expect "the other one is not" "$(count 'Name == "web-2" and SchedulingEligibility == eligible')" 1

ask -X PUT "$address/_emulator/faults" -d '{"Path": "/v1/nodes", "Status": 500, "Count": 1}' >/dev/null
expect "a failed search drains no dead node" "$(./drain.sh web-1 2>/dev/null || echo stopped)" stopped

code=0
./drain.sh nobody 2>/dev/null || code=$?
expect "a node that is not there is an error" "$code" 1
