#!/bin/sh
# Drains a node and waits until nothing is left on it, with nothing but curl. Works against a real Nomad as well.
# It stops at the first failed request.
# It can report a busy machine as empty if its node is down, because Nomad eventually garbage collects the lost allocations.
# It sends no token. If you add one, it needs read-job in every namespace. Otherwise, a busy node looks empty.
# usage: NOMAD_ADDR=http://127.0.0.1:4646 ./drain.sh NODE-NAME
set -eu
address=${NOMAD_ADDR:-http://127.0.0.1:4646}
name=${1:?"usage: drain.sh NODE-NAME"}
headers=$(mktemp)
trap 'rm -f "$headers"' EXIT

ask() { curl --fail --silent --show-error --max-time 90 "$@"; }

find_id() {
    # A pipe would hide the exit code of curl.
    nodes=$(ask -G "$address/v1/nodes" --data-urlencode "filter=$1") || exit
    # Host volumes have an ID too. The field after the node's ID depends on the build of Nomad.
    printf '%s\n' "$nodes" | sed -En 's/.*"ID":"([^"]*)","(Attributes|LastDrain)".*/\1/p'
}

# A machine that was replaced leaves a dead node with the same name.
id=$(find_id "Name == \"$name\" and Status != down")
[ -n "$id" ] || id=$(find_id "Name == \"$name\"")
[ -n "$id" ] || { echo "There is no node called $name." >&2; exit 1; }

ask -X PUT "$address/v1/node/$id/drain" -d '{"DrainSpec": {"Deadline": 3600000000000}}' >/dev/null
echo "$name: draining"

limit=$(($(date +%s) + 4200))

# Reads the path $1 into $body for as long as it matches $2. With the last index, the server responds when there is something newer.
wait_while() {
    index=0
    while [ "$(date +%s)" -lt "$limit" ]; do
        body=$(ask -D "$headers" "$address/v1/$1?index=$index&wait=60s")
        printf %s "$body" | grep -Eq "$2" || return 0
        index=$(grep -i '^X-Nomad-Index:' "$headers" | tr -cd 0-9)
    done
    echo "$name: the drain has not completed in 70 minutes." >&2
    exit 1
}

wait_while "node/$id" '"Drain":true'
printf %s "$body" | grep -q '"Status":"complete"' || { echo "$name: the drain was cancelled." >&2; exit 1; }
# A drain that reaches its deadline ends while tasks still stop.
wait_while "node/$id/allocations" '"ClientStatus":"(pending|running)"'
if printf %s "$body" | grep -Eq '"ClientStatus":"(lost|unknown)"'; then
    echo "$name: Nomad has lost contact with the node, so its tasks may still run." >&2
    exit 1
fi
echo "$name: complete"
