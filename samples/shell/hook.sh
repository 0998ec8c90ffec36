#!/bin/sh
# Drains the node of this machine before the machine is terminated.
set -eu
api() { path=$1; shift; curl -fsS --max-time 30 "${NOMAD_ADDR:-http://127.0.0.1:4646}/v1/$path" "$@"; }

agent=$(api agent/self)
id=$(printf %s "$agent" | jq -er .stats.client.node_id)
api "node/$id/drain" -d '{"DrainSpec": {"Deadline": 3600000000000}}' >/dev/null
until api "node/$id" | grep -q '"Drain":false'; do sleep 30; done
