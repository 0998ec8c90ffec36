#!/usr/bin/env bash
# Counts the syncs of PROGRAM, the published server, with its default settings. Each acknowledged write must sync the write-ahead log,
# and the checkpoint at the stop must sync the database. A killed process leaves the page cache behind, so a test that kills cannot see
# a missing sync. Needs strace and curl.
set -euo pipefail
program=$(realpath "${1:?"usage: tests/crash/fsync-count.sh PROGRAM [--Key value]..."}")
cd "$(dirname "$0")/../.."
source build/common.sh
writes=50
scratch=$(mktemp -d)
server_log=$scratch/log
trap 'if [ -s "$scratch/pid" ]; then kill "$(cat "$scratch/pid")" 2>/dev/null || true; fi; wait; rm -rf "$scratch"' EXIT
cd "$scratch"

# shellcheck disable=SC2016 # The inner shell writes its own ID, which the server keeps.
strace -f -qq -y --seccomp-bpf -e trace=fsync,fdatasync -o trace \
    sh -c 'echo $$ >pid; exec "$@"' sh "$program" -ready-file ready --Http:Port 0 "${@:2}" >log 2>&1 &
tracer=$!
wait_for_server "$tracer" 120 test -s ready

syncs_of() { grep -cF "/$1>" trace || true; }

log_syncs=$(syncs_of nomadnodes.db-wal)
for number in $(seq "$writes"); do
    curl -fsS --noproxy '*' --max-time 60 "$(cat ready)/v1/node/pools" -d "{\"Name\": \"pool-$number\"}"
done
log_syncs=$(($(syncs_of nomadnodes.db-wal) - log_syncs))

database_syncs=$(syncs_of nomadnodes.db)
kill "$(cat pid)"
wait "$tracer"
rm pid
database_syncs=$(($(syncs_of nomadnodes.db) - database_syncs))

echo "syncs: $log_syncs of the log for $writes writes, and $database_syncs of the database at the stop"
[ "$log_syncs" -ge "$writes" ] && [ "$database_syncs" -ge 1 ]
