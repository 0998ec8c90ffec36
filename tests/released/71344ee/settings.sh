#!/usr/bin/env bash
# Does a later version still take 71344ee's settings, commands and flags, and do they still do what they did?
#
#     settings.sh PROGRAM
#
# Starts the program some forty times, once for each group, on 127.0.0.1, with its data in a temporary folder. Needs curl, port 4646 (the
# default is a promise, too),
# and openssl for the part about TLS.
program=$(cd "$(dirname "$1")" 2>/dev/null && pwd)/$(basename "$1")
[ -x "$program" ] || { echo "Usage: settings.sh PROGRAM"; exit 2; }
for name in $(env | sed -n 's/^\(NOMAD[A-Z_]*[A-Za-z_]*\)=.*/\1/p'); do unset "$name"; done
scratch=$(mktemp -d) && cd "$scratch" || exit 2
passed=0 failed=0 process=
trap 'stop; cd /; rm -rf "$scratch"' EXIT
trap 'exit 130' INT TERM

pass() { passed=$((passed + 1)); }
# CORRECTED names a file of regular expressions, one a line: differences that a later version made on purpose.
corrected=$(mktemp) && { [ -z "${CORRECTED-}" ] || grep -v '^#\|^$' "$CORRECTED" >"$corrected"; }
fail() { if printf '%s\n' "$1" | grep -qE -f "$corrected"; then pass; else failed=$((failed + 1)); echo "FAILED $1"; fi; }
# check WHAT COMMAND...: the command succeeds.
check() { what=$1; shift; if "$@" >/dev/null 2>&1; then pass; else fail "$what"; fi; }
never() { ! "$@"; }

# start ARGUMENT...: waits until the server answers; $url is where.
start() {
    rm -f ready
    # Bash, because a shell starts what is in the background with SIGINT ignored, 71344ee keeps it so, and a plain sh cannot take it back.
    (trap - INT EXIT TERM; exec "$program" "$@" -ready-file "$scratch/ready") >out 2>&1 &
    process=$!
    for _ in $(seq 300); do
        [ -s ready ] && { url=$(cat ready); return 0; }
        kill -0 $process 2>/dev/null || break
        sleep 0.1
    done
    fail "start $*: $(head -c 600 out)"
    url=http://127.0.0.1:1
}
# stop [SIGNAL]: $code is the exit code.
stop() {
    [ -n "$process" ] || return 0
    kill "-${1:-TERM}" "$process" 2>/dev/null
    for _ in $(seq 200); do kill -0 "$process" 2>/dev/null || break; sleep 0.1; done
    kill -KILL "$process" 2>/dev/null
    wait "$process" 2>/dev/null
    code=$? process=
}
memory() { start --Data:Directory "" --Http:Port 0 "$@"; }

ask() { path=$1; shift; curl -sS -m 20 "$@" "$url$path"; }
status() { path=$1; shift; curl -s -m 20 -o /dev/null -w '%{http_code}' "$@" "$url$path"; }
# says PATH TEXT [curl's options]: the answer holds the text.
says() { path=$1 text=$2; shift 2; ask "$path" "$@" | grep -qF -- "$text"; }
answers() { path=$1 wanted=$2; shift 2; [ "$(status "$path" "$@")" = "$wanted" ]; }
advance() { ask /_emulator/clock/advance -d "{\"By\": \"$1\"}" >/dev/null; }
# refuses TEXT ARGUMENT...: the program ends with 1 and names what is wrong.
refuses() { text=$1; shift; "$program" "$@" >out 2>&1; [ $? = 1 ] && grep -qF -- "$text" out; }

node=5eed0001-0000-4000-8000-000000000001
job() {
    printf '{"Job": {"ID": "%s", "Type": "%s", "Datacenters": ["*"],
        "TaskGroups": [{"Name": "g", "Count": 1, "Update": {"MaxParallel": 1},
        "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"}, "Resources": {"CPU": 50, "MemoryMB": 32}}]}]}}' "$1" "$2"
}

# Defaults
start
check "Http:Address, Http:Port: 127.0.0.1:4646" [ "$url" = http://127.0.0.1:4646 ]
check "Data:Directory: ./data" [ -f data/nomadnodes.db ]
check "Seed: demo" says /v1/nodes f7476465-4d6e-c0de-26d0-e383c49be941
check "Edition: enterprise; Simulation:Mode: auto; Acl:Enabled: false" says /_emulator \
    '"Edition":"enterprise","Simulation":"auto","Acl":false'
check "Clock:Mode: real" says /_emulator/clock '"Mode":"real","Scale":1'
check "Agent:Name, Agent:Region, Agent:Datacenter" says /v1/agent/members '"Name":"nomadnodes.global"'
check "Telemetry:PrometheusMetrics: false" never answers "/v1/metrics?format=prometheus" 200
stop
check "SIGTERM: exit code 0" [ "$code" = 0 ]
check "-ready-file goes with the server" [ ! -e ready ]

# Where settings come from
NOMADNODES_Http__Port=0 NOMADNODES_Data__Directory="" NOMADNODES_Seed=empty NOMADNODES_Control__Hosts__0=one.example start
check "the environment" says /v1/nodes '[]'
check "a list in the environment" answers /_emulator 200 -H 'Host: one.example'
stop
NOMADNODES_Seed=empty memory --Seed=demo
check "the command line outranks the environment; --Key=value" says /v1/nodes f7476465
stop INT
check "SIGINT: exit code 0" [ "$code" = 0 ]
check "a wrong seed is refused" refuses "Seed: 'no-seed'" --Seed no-seed
check "names of settings in any case" memory --seed empty --data:directory "" --Simulation:Mode MANUAL --Edition Community
check "choices in any case" says /_emulator '"Edition":"community","Simulation":"manual"'
stop

# Http, Data, Seed, Seeds
mkdir -p seeds
echo '{"Nodes": [{"Name": "from-a-file"}]}' >seeds/mine.json
start --Http:Address localhost --Http:Port 0 --Http:Limits:MaxBodyBytes 100 --Http:Limits:MaxConnections 1000 --Data:Directory kept \
    --Data:Synchronous normal --Seeds:Directory seeds --Seed mine
check "Http:Address localhost" [ "${url#http://127.0.0.1:}" != "$url" ]
check "Http:Limits:MaxBodyBytes" answers /_emulator/nodes 413 -X PUT -d "$(printf '%0200d' 0)"
check "Seeds:Directory, Seed NAME" says /v1/nodes from-a-file
check "a reset to a seed of the folder" says /_emulator/reset Index -d '{"Seed": "mine"}'
ask /v1/node/pools -X PUT -d '{"Name": "kept"}' >/dev/null
stop
start --Http:Port 0 --Data:Directory kept --Data:Synchronous off --Seed seeds/mine.json
check "Data:Directory keeps, and outranks Seed" says /v1/node/pool/kept '"Name":"kept"'
check "a second server on the same directory is refused" refuses "in use" --Http:Port 0 --Data:Directory kept
stop
start --Http:Address ::1 --Http:Port 0 --Data:Directory other --Data:Synchronous full --Seed seeds/mine.json
check "Http:Address ::1" [ "${url#http://\[::1\]}" != "$url" ]
check "Seed PATH" says /v1/nodes from-a-file -g
stop

# Http:Tls
if command -v openssl >/dev/null; then
    {
        openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -days 2 -subj /CN=ca
        openssl req -newkey rsa:2048 -nodes -keyout one.key -out one.csr -subj /CN=localhost
        printf 'subjectAltName=IP:127.0.0.1,DNS:localhost' >names
        openssl x509 -req -in one.csr -CA ca.pem -CAkey ca.key -CAcreateserial -out one.pem -days 2 -extfile names
    } >/dev/null 2>&1
    memory --Http:Tls:CertFile one.pem --Http:Tls:KeyFile one.key
    check "Http:Tls:CertFile, Http:Tls:KeyFile" answers /v1/nodes 200 --cacert ca.pem
    stop
    memory --Http:Tls:CertFile one.pem --Http:Tls:KeyFile one.key --Http:Tls:CaFile ca.pem --Http:Tls:VerifyClient true
    check "Http:Tls:VerifyClient refuses" never answers /v1/nodes 200 --cacert ca.pem
    check "Http:Tls:CaFile" answers /v1/nodes 200 --cacert ca.pem --cert one.pem --key one.key
    stop
else
    echo "no openssl: Http:Tls was not looked at"
fi

# Edition, Agent, Client, Acl
memory --Seed empty --Edition community --Agent:Name n1 --Agent:Region here --Agent:Datacenter dc9 --Client:Enabled true \
    --Client:NodePool edge --Client:NodeClass small --Client:Meta rack=r1,row=2
check "Edition" says /_emulator '"Edition":"community"'
check "Agent:Name, Agent:Region" says /v1/agent/members n1.here
check "Agent:Datacenter" says /v1/agent/self '"Datacenter":"dc9"'
for _ in $(seq 50); do says /v1/nodes '"ready"' && break; sleep 0.1; done
check "Client:Enabled, Client:NodePool" says /v1/node/pool/edge/nodes '"Name":"n1"'
check "Client:NodeClass" says /v1/nodes '"NodeClass":"small"'
id=$(ask /v1/nodes | sed 's/.*"ID":"\([^"]*\)".*/\1/')
check "Client:Meta" says "/v1/node/$id" '"row":"2"'
stop
memory --Acl:Enabled true
check "Acl:Enabled" answers /v1/nodes 403
check "PUT /v1/acl/bootstrap" says /v1/acl/bootstrap SecretID -X PUT
stop

# Simulation and Clock
delays() {
    memory --Seed empty --Clock:Mode manual --Clock:Start 2027-03-01T00:00:00Z --Simulation:Seed 7 --Simulation:StartDelay 10s \
        --Simulation:HealthyDelay 20s --Simulation:StopDelay 30s \
        --Simulation:BatchDuration 40s --Simulation:DrainDelay 50s --Simulation:MinHeartbeatTtl 100s --Simulation:HeartbeatGrace 50s \
        --Simulation:Jitter 0 "$@"
}
delays
check "Clock:Mode, Clock:Start" says /_emulator/clock '"Mode":"manual","Scale":1,"Now":"2027-03-01T00:00:00+00:00"'
same=$(ask /_emulator/nodes -X PUT -d '{"Nodes": [{"Name": "a"}]}')
ask /_emulator/nodes -X PUT -d "{\"Nodes\": [{\"ID\": \"$node\", \"Status\": \"ready\"}], \"Fill\": true}" >/dev/null
ask /v1/jobs -X PUT -d "$(job nightly batch)" >/dev/null
ask /v1/jobs -X PUT -d "$(job web service)" >/dev/null
advance 9s
check "Simulation:StartDelay: not yet" says /v1/job/nightly/allocations '"ClientStatus":"pending"'
advance 2s
check "Simulation:StartDelay" says /v1/job/nightly/allocations '"ClientStatus":"running"'
advance 18s
check "Simulation:HealthyDelay: not yet" never says /v1/job/web/allocations '"Healthy":true'
advance 2s
check "Simulation:HealthyDelay" says /v1/job/web/allocations '"Healthy":true'
advance 18s
check "Simulation:BatchDuration: not yet" says /v1/job/nightly/allocations '"ClientStatus":"running"'
advance 2s
check "Simulation:BatchDuration" says /v1/job/nightly/allocations '"ClientStatus":"complete"'
ask /v1/job/web -X DELETE >/dev/null
advance 29s
check "Simulation:StopDelay: not yet" says /v1/job/web/allocations '"ClientStatus":"running"'
advance 2s
check "Simulation:StopDelay" says /v1/job/web/allocations '"ClientStatus":"complete"'
ask "/v1/node/$node/drain" -X PUT -d '{"DrainSpec": {"Deadline": 3600000000000}}' >/dev/null
advance 49s
check "Simulation:DrainDelay: not yet" says "/v1/node/$node" '"Status":"draining"'
advance 2s
check "Simulation:DrainDelay" never says "/v1/node/$node" '"Status":"draining"'
ask "/_emulator/node/$node/silence" -X PUT -d '{"Silent": true}' >/dev/null
advance 149s
check "Simulation:MinHeartbeatTtl: not yet" says "/_emulator/node/$node" '"Status":"ready"'
advance 102s
check "Simulation:MinHeartbeatTtl, Simulation:HeartbeatGrace" says "/_emulator/node/$node" '"Status":"down"'
stop
delays --Simulation:Mode manual
check "Simulation:Seed" [ "$(ask /_emulator/nodes -X PUT -d '{"Nodes": [{"Name": "a"}]}')" = "$same" ]
check "Simulation:Mode" says /_emulator '"Simulation":"manual"'
stop
memory --Seed empty --Clock:Mode manual --Clock:Waits virtual --Simulation:MaxHeartbeatsPerSecond 0.1 --Simulation:Jitter 0.5
ask /_emulator/nodes -X PUT -d "{\"ID\": \"$node\", \"Status\": \"ready\"}" >/dev/null
ask /_emulator/nodes/scale -d '{"Count": 99}' >/dev/null
ask "/_emulator/node/$node/silence" -X PUT -d '{"Silent": true}' >/dev/null
advance 900s
check "Simulation:MaxHeartbeatsPerSecond: not yet" says "/_emulator/node/$node" '"Status":"ready"'
advance 1200s
check "Simulation:MaxHeartbeatsPerSecond" says "/_emulator/node/$node" '"Status":"down"'
index=$(ask /_emulator | sed 's/.*"Index":\([0-9]*\).*/\1/')
curl -s -m 20 -o waited "$url/v1/nodes?index=$index&wait=5m" &
waiter=$!
ask "/_emulator/requests/wait?pending=true&timeout=5s" >/dev/null
advance 10m
check "Clock:Waits" wait $waiter
stop
memory --Clock:Mode scaled --Clock:Scale 3600 --Simulation:SchedulingDelay 60s
before=$(ask /_emulator/clock | sed 's/.*T\([0-9]*\):.*/\1/'); sleep 1.5
check "Clock:Scale" [ "$(ask /_emulator/clock | sed 's/.*T\([0-9]*\):.*/\1/')" != "$before" ]
stop
memory --Simulation:SchedulingDelay 3s
ask /v1/jobs -X PUT -d "$(job late service)" >/dev/null
check "Simulation:SchedulingDelay: not yet" says /v1/job/late/evaluations '"Status":"pending"'
sleep 4
check "Simulation:SchedulingDelay" says /v1/job/late/evaluations '"Status":"complete"'
stop

# Events, Journal, Telemetry, Control, Log
memory --Seed empty --Events:BufferSize 1 --Journal:Capacity 0 --Control:MaxSnapshots 1 --Control:MaxClusters 1 \
    --Telemetry:PrometheusMetrics true --Telemetry:PublishNodeMetrics true --Telemetry:PublishAllocationMetrics true
for name in a b c d; do ask /v1/node/pools -X PUT -d "{\"Name\": \"pool-$name\"}" >/dev/null; done
curl -s -m 2 "$url/v1/event/stream?index=1" >stream
check "Events:BufferSize: the newest" grep -qF pool-d stream
check "Events:BufferSize: no older ones" never grep -qF pool-b stream
check "Journal:Capacity 0" answers /_emulator/requests 409
ask /_emulator/snapshots/one -X PUT >/dev/null
check "Control:MaxSnapshots" answers /_emulator/snapshots/two 409 -X PUT
ask /_emulator/clusters/one -X POST >/dev/null
check "Control:MaxClusters" answers /_emulator/clusters/two 409 -X POST
ask /_emulator/nodes -X PUT -d "{\"Nodes\": [{\"ID\": \"$node\", \"Status\": \"ready\"}], \"Fill\": true}" >/dev/null
ask /v1/jobs -X PUT -d "$(job web service)" >/dev/null; sleep 1.5
check "Telemetry:PrometheusMetrics" answers "/v1/metrics?format=prometheus" 200
check "Telemetry:PublishNodeMetrics" says "/v1/metrics?format=prometheus" nomad_client_host_
check "Telemetry:PublishAllocationMetrics" says "/v1/metrics?format=prometheus" nomad_client_allocs_
stop
memory --Journal:Capacity 2 --Control:Token secret --Control:Hosts two.example,three.example --Log:Level debug --Log:Json true
for _ in 1 2 3; do ask /v1/nodes >/dev/null; done
check "Control:Token refuses" answers /_emulator 403
check "Control:Token" answers /_emulator 200 -H 'X-Emulator-Token: secret'
check "Journal:Capacity" says /_emulator/requests '"Last":3,"Dropped":1' -H 'X-Emulator-Token: secret'
check "NOMADNODES_Control__Token for probe" env NOMADNODES_Control__Token=secret "$program" probe "$url/_emulator/health"
check "Log:Level debug, Log:Json" grep -q '^{.*/v1/nodes' out
stop
memory --Control:Hosts two.example,three.example --Control:Access any --Log:Level debug --Log:Form nomad
check "Control:Hosts" answers /_emulator 200 -H 'Host: three.example'
check "Control:Access any" answers /_emulator 200
ask /v1/nodes >/dev/null
check "Log:Form nomad" grep -q '^ *[0-9T:.+Z-]* \[DEBUG\]' out
stop
memory --Control:Access off --Log:Level off
check "Control:Access off" answers /_emulator 404
stop

# What is wrong is refused at once, each fault with its setting
"$program" --Http:Address x --Http:Port 99999 --Http:Limits:MaxBodyBytes 0 --Http:Limits:MaxConnections 0 --Http:Tls:CertFile a \
    --Http:Tls:VerifyClient maybe --Data:Synchronous x --Edition x --Client:Enabled x --Client:NodePool all \
    --Client:Meta x --Simulation:Mode x --Simulation:Seed x --Simulation:DrainDelay x --Simulation:SchedulingDelay x \
    --Simulation:StartDelay x --Simulation:HealthyDelay x --Simulation:StopDelay x --Simulation:BatchDuration x \
    --Simulation:Jitter x --Simulation:MinHeartbeatTtl x --Simulation:HeartbeatGrace x --Simulation:MaxHeartbeatsPerSecond x \
    --Clock:Mode x --Clock:Scale x --Clock:Start x --Clock:Waits x --Seeds:Directory nowhere --Events:BufferSize x \
    --Journal:Capacity x --Acl:Enabled x --Telemetry:PrometheusMetrics x --Telemetry:PublishNodeMetrics x \
    --Telemetry:PublishAllocationMetrics x --Control:Access x --Control:MaxSnapshots x --Control:MaxClusters x --Log:Level x \
    --Log:Json x --Log:Form x --Nothing:Such 1 >out 2>&1
check "wrong settings: exit code 1" [ $? = 1 ]
for name in Data:Synchronous Edition Client:Enabled Simulation:Mode Simulation:Seed Simulation:DrainDelay Simulation:SchedulingDelay \
    Simulation:StartDelay Simulation:HealthyDelay Simulation:StopDelay Simulation:BatchDuration \
    Simulation:Jitter Simulation:MinHeartbeatTtl Simulation:HeartbeatGrace Simulation:MaxHeartbeatsPerSecond Clock:Mode Clock:Scale \
    Clock:Start Clock:Waits Events:BufferSize Journal:Capacity Acl:Enabled \
    Telemetry:PrometheusMetrics Telemetry:PublishNodeMetrics Telemetry:PublishAllocationMetrics Control:Access Control:MaxSnapshots \
    Control:MaxClusters Log:Level Log:Json Log:Form Http:Tls:VerifyClient Nothing; do
    check "a wrong $name is named" grep -q "^ *$name: " out
done
for pair in "Http:Address x" "Http:Port 99999" "Http:Limits:MaxBodyBytes 0" "Http:Limits:MaxConnections 0" "Http:Tls:CertFile a" \
    "Client:NodePool all" "Client:Meta x" "Seeds:Directory nowhere" "Seed nothing" "Journal:Capacity -1"; do
    check "--$pair is refused" refuses "${pair% *}" "--${pair% *}" "${pair#* }"
done

# Commands
check "version" [ "$("$program" version | cut -c1-7)" = "Nomad v" ]
for name in -version --version -v; do check "$name" [ "$("$program" $name)" = "$("$program" version)" ]; done
for name in help -help --help -h; do check "$name" "$program" $name; done
"$program" job status >out 2>&1
check "another command: exit code 127" [ $? = 127 ]
memory --Acl:Enabled true
token=$(ask /v1/acl/bootstrap -X PUT | sed 's/.*"SecretID":"\([^"]*\)".*/\1/')
check "probe" "$program" probe "$url/_emulator/health"
check "probe: exit code 1" never "$program" probe "$url/v1/nodes"
check "export --from --token --region --output --allocations" "$program" export --from "$url" --token "$token" --region global \
    --output all.json --allocations
check "export --allocations" grep -q '"Allocs"' all.json
check "export --nodes-only --keep-values, NOMAD_ADDR, NOMAD_TOKEN, NOMAD_REGION" env NOMAD_ADDR="$url" NOMAD_TOKEN="$token" \
    NOMAD_REGION=global "$program" export --nodes-only --keep-values --output=nodes.json
check "export --nodes-only" never grep -q '"Jobs"' nodes.json
stop
memory --Seed all.json
check "an export is a seed" says /v1/nodes f7476465-4d6e-c0de-26d0-e383c49be941
stop

# nomadnodes agent
start agent -dev --Http:Port 0
check "agent -dev: its own node" sh -c "sleep 2; curl -s $url/v1/nodes | grep -q '\"ready\"'"
check "agent: community, empty" says /_emulator '"Edition":"community"'
check "agent -dev: Nomad's output" grep -qF "==> Nomad agent started! Log data will stream in below:" out
stop INT
check "agent: exit code 1 after SIGINT" [ "$code" = 1 ]
start agent -data-dir="$scratch/agent" -bind 127.0.0.1 -server -client=true -bootstrap-expect 1 -node n2 -region there -dc dc8 \
    -node-class big -node-pool far -meta rack=r7 -log-level WARN -log-json -acl-enabled --Http:Port 0
check "agent -data-dir" [ -f agent/nomadnodes.db ]
check "agent -acl-enabled" answers /v1/nodes 403
token=$(ask /v1/acl/bootstrap -X PUT | sed 's/.*"SecretID":"\([^"]*\)".*/\1/')
check "agent -node, -region, -client" says /v1/agent/members n2.there -H "X-Nomad-Token: $token"
sleep 1.5
check "agent -dc, -node-class, -node-pool" says /v1/node/pool/far/nodes '"NodeClass":"big"' -H "X-Nomad-Token: $token"
check "agent -meta" says "/v1/nodes?filter=Datacenter==dc8%20and%20Meta.rack==r7" '"Name":"n2"' -H "X-Nomad-Token: $token"
stop
texts="acl-replication-token alloc-dir alloc-mounts-dir authoritative-region common-plugin-dir consul-address consul-auth consul-ca-file
consul-cert-file consul-client-http-check-name consul-client-service-name consul-key-file consul-namespace
consul-server-http-check-name consul-server-rpc-check-name consul-server-serf-check-name consul-server-service-name consul-token encrypt
host-volume-plugin-dir host-volumes-dir join log-file network-interface plugin-dir preferred-address-family
redundancy-zone retry-interval retry-join server-join-retry-interval servers state-dir upgrade-version vault-address vault-ca-file
vault-ca-path vault-cert-file vault-create-from-role vault-key-file vault-namespace vault-tls-server-name vault-token"
numbers="cpu-total-compute gc-max-allocs memory-total-mb network-speed raft-protocol retry-max"
switches="consul-auto-advertise consul-checks-use-advertise consul-client-auto-join consul-server-auto-join consul-ssl consul-verify-ssl
log-include-location rejoin vault-allow-unauthenticated vault-enabled vault-tls-skip-verify"
set --
for name in $texts; do set -- "$@" "-$name" x; done
for name in $numbers; do set -- "$@" "-$name=1"; done
for name in $switches; do set -- "$@" "-$name"; done
check "agent: every flag without effect is taken" start agent "$@" -dev-connect -dev-consul=false -dev-vault=false --Http:Port 0
stop
check "agent -help" "$program" agent -help
check "agent: an unknown flag" refuses "flag provided but not defined: -nothing" agent -nothing
mkdir -p conf.d
cat >conf.d/a.hcl <<'EOF'
name = "by-file"
datacenter = "dc7"
region = "files"
bind_addr = "127.0.0.1"
log_level = "DEBUG"
leave_on_interrupt = true
leave_on_terminate = true
server { enabled = true
  min_heartbeat_ttl = "11s"
  heartbeat_grace = "12s"
  max_heartbeats_per_second = 40
  event_buffer_size = 50 }
client { enabled = true
  node_class = "hcl"
  node_pool = "hcl-pool"
  meta { rack = "r9" } }
telemetry { prometheus_metrics = true
  publish_node_metrics = true
  publish_allocation_metrics = true }
EOF
echo '{"data_dir": "'"$scratch"'/by-file", "ports": {"http": 0}, "addresses": {"http": "127.0.0.1"},
  "acl": {"enabled": false}, "name": "later-file"}' >conf.d/b.json
start agent -config conf.d --Http:Port 0
check "agent -config FOLDER, name, region: the later file counts" says /v1/agent/members later-file.files
check "agent: data_dir" [ -f by-file/nomadnodes.db ]
sleep 1.5
check "agent: client" says \
    "/v1/nodes?filter=Datacenter==dc7%20and%20Meta.rack==r9%20and%20NodeClass==hcl%20and%20NodePool==%22hcl-pool%22" later-file
check "agent: telemetry" answers "/v1/metrics?format=prometheus" 200
stop INT
check "agent: leave_on_interrupt" [ "$code" = 0 ]
start agent -config conf.d/a.hcl -config=conf.d/b.json -node by-flag --Http:Port 0
check "agent: flags outrank files" says /v1/agent/members by-flag.files
stop
check "agent: leave_on_terminate" [ "$code" = 0 ]
if [ -f one.pem ]; then
    echo 'tls { http = true
  cert_file = "'"$scratch"'/one.pem"
  key_file = "'"$scratch"'/one.key"
  ca_file = "'"$scratch"'/ca.pem"
  verify_https_client = true }' >tls.hcl
    start agent -dev -config tls.hcl --Http:Port 0
    check "agent: tls" answers /v1/nodes 200 --cacert ca.pem --cert one.pem --key one.key
    stop
fi

echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
