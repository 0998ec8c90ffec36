#!/bin/sh
# Reboots all nodes that are ready, one after another.
set -eu
api() { path=$1; shift; curl -fsS --max-time 30 "$NOMAD_ADDR/v1/$path" "$@"; }

nodes=$(api nodes)
echo "$nodes" | jq -r 'sort_by(.Name)[] | select(.Status == "ready") | "\(.ID) \(.Name)"' | while read -r id name; do
    api "node/$id/drain" -d '{"DrainSpec": {"Deadline": 3600000000000}}' >/dev/null
    until api "node/$id" | grep -q '"Drain":false'; do sleep 30; done

    ssh "$name.nomad.example" sudo reboot </dev/null
    sleep 60
    until api "node/$id" | grep -q '"Status":"ready"'; do sleep 30; done

    api "node/$id/eligibility" -d '{"Eligibility": "eligible"}' >/dev/null
done
