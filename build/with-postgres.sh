#!/usr/bin/env bash
# Runs a command beside a temporary PostgreSQL on loopback, whose connection string is in TEST_POSTGRES. The tests of Npgsql need it.
# It runs in the root of the repository.
# Usage: build/with-postgres.sh dotnet test tests/NomadNodes.Testing.Tests -c Release --filter Npgsql
set -euo pipefail
cd "$(dirname "$0")/.."
source build/common.sh

# Debian keeps the programs of the server off the PATH.
initdb=$(command -v initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb' | sort -V | tail -n 1) ||
    fail "install PostgreSQL first, as with: sudo build/tools.sh postgres"
programs=$(dirname "$initdb")
folder=$(mktemp -d)
server_log=$folder/log

# PostgreSQL refuses to run as root.
as_owner() (
    cd "$folder"
    if [ "$(id -u)" -eq 0 ]; then
        setpriv --reuid postgres --regid postgres --clear-groups "$@"
    else
        "$@"
    fi
)

trap 'as_owner "$programs/pg_ctl" stop -D data -m immediate >/dev/null 2>&1 || true; rm -rf "$folder"' EXIT
python3 -c 'import secrets; print(secrets.token_hex())' >"$folder/password"
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
[ "$(id -u)" -ne 0 ] || chown -R postgres "$folder"
as_owner "$programs/initdb" -D data -U tests -A scram-sha-256 --pwfile password --no-locale --no-sync >/dev/null ||
    fail "could not create a database"
as_owner "$programs/pg_ctl" start -D data -l log -o "-h 127.0.0.1 -p $port -k '' -F" >/dev/null || fail "PostgreSQL has not started"

TEST_POSTGRES="Host=127.0.0.1;Port=$port;Database=postgres;Username=tests;Password=$(<"$folder/password")" "$@"
