#!/bin/sh
# Drains the node of this machine before the machine is terminated.
# It waits without a time limit.
set -eu
api() {
    path=$1; shift
    curl -fsS --max-time 30 "${NOMAD_ADDR:-http://127.0.0.1:4646}/v1/$path" "$@"
}

agent=$(api agent/self)
id=$(printf %s "$agent" | jq -er .stats.client.node_id)
api "node/$id/drain" -d '{"DrainSpec": {"Deadline": 3600000000000}}' >/dev/null
until api "node/$id" | grep -q '"Drain":false'; do sleep 30; done
require() {
    node=$(api "node/$id")
    printf %s "$node" | jq -e "$1" >/dev/null || { echo "Stopping: $2" >&2; exit 1; }
}
require '.LastDrain.Status == "complete"' "the drain was cancelled."
busy='any(.[]?; (.Job.Type | IN("service", "batch"))
    and (.ClientStatus | IN("pending", "running")))'
until api "node/$id/allocations" | jq "$busy" | grep -q false; do sleep 30; done
require '.Status == "ready"' "the node is not ready, so its tasks may still run."
