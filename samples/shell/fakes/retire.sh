#!/bin/sh
# Stands in for a cloud: runs a hook at the address of a node, and terminates the machine if the hook succeeds.
# usage: retire.sh NODE-NAME COMMAND...
#
# A hook cannot use a node's address if it always calls 127.0.0.1:4646. With TLS, the same is true of curl, which ignores
# NOMAD_TLS_SERVER_NAME. Run such a hook on the server's own node:
# 1. Give exec the options --Client:Enabled true --Http:Port 4646.
# 2. Let your command register a job for that node first. The node starts empty, because it joins after the seed's jobs are placed.
# 3. Pass nomadnodes as NODE-NAME.
set -eu
refuse() { echo "The stand-in for the cloud $1" >&2; exit 1; }

# The server is the one that exec has started on this machine, and its certificate can lack that address.
send() {
    path=$1; shift
    curl -q -fsS --noproxy '*' --insecure \
        ${NOMAD_CLIENT_CERT:+--cert "$NOMAD_CLIENT_CERT" --key "${NOMAD_CLIENT_KEY:-$NOMAD_CLIENT_CERT}"} \
        -H 'X-Emulator-Unseen: 1' -H "X-Nomad-Token: ${NOMAD_TOKEN-}" -H "X-Emulator-Token: ${NOMAD_EMULATOR_TOKEN-}" \
        "$NOMAD_EMULATOR_ADDR$path" "$@" || refuse "has failed: its own request for $path got an error."
}

name=$1; shift
nodes=$(send /v1/nodes)
node=$(printf %s "$nodes" | jq -er --arg name "$name" 'sort_by(.Status == "down", -.CreateIndex) |
    first(.[] | select(.Name == $name and (.Address | startswith("127.")))) | "\(.ID) \(.Address)"') ||
    refuse "finds no node $name with a generated address."
id=${node% *} address=${node#* }

export NOMAD_ADDR="${NOMAD_EMULATOR_ADDR%%:*}://$address:${NOMAD_EMULATOR_ADDR##*:}"
# No certificate has the address of a node.
export NOMAD_TLS_SERVER_NAME="${NOMAD_TLS_SERVER_NAME:-localhost}"
# A real machine calls its agent without a proxy. The asterisk means all hosts only if it stands alone.
[ "${no_proxy-}" = '*' ] || export no_proxy="${no_proxy:+$no_proxy,}$address"
[ "${NO_PROXY-}" = '*' ] || export NO_PROXY="${NO_PROXY:+$NO_PROXY,}$address"

"$@"
send "/_emulator/node/$id/terminate" -X PUT >/dev/null
