#!/bin/sh
# Drains the node of this machine before the machine is terminated. It waits without a time limit.
set -eu
api() { path=$1; shift; curl -fsS --max-time 30 "${NOMAD_ADDR:-http://127.0.0.1:4646}/v1/$path" "$@"; }

agent=$(api agent/self)
id=$(printf %s "$agent" | jq -er .stats.client.node_id)
api "node/$id/drain" -d '{"DrainSpec": {"Deadline": 3600000000000}}' >/dev/null
until api "node/$id" | grep -q '"Drain":false'; do sleep 30; done
node=$(api "node/$id")
printf %s "$node" | jq -e '.LastDrain.Status == "complete" and .Status == "ready"' >/dev/null ||
    { echo "Stopping: the drain was cancelled, or the node is not ready." >&2; exit 1; }
busy='any(.[]?; (.Job.Type | IN("service", "batch")) and (.ClientStatus | IN("pending", "running")))'
until api "node/$id/allocations" | jq "$busy" | grep -q false; do sleep 30; done
