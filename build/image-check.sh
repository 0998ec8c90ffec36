#!/usr/bin/env bash
# Follows the Dockerfile without a container engine, in a scratch folder. Then runs the server from there with the image's environment,
# as a user without rights, checks its health as the image does, and stops it. Also runs the result of the target "file".
set -euo pipefail
shopt -s extglob
cd "$(dirname "$0")/.."
source build/common.sh
readonly nobody=65534
scratch=$(mktemp -d)
server=
server_log=$scratch/log

cleanup() {
    if [ -n "$server" ]; then kill -KILL "$server" 2>/dev/null || true; fi
    rm -rf "$scratch"
}
trap cleanup EXIT
chmod 755 "$scratch"
mkdir -m 755 "$scratch"/{context,build,file,image}

# The files that .dockerignore lets through, as in a clone that only its owner can read.
mapfile -t included < <(sed -n 's/^!//p' .dockerignore)
mapfile -t excluded < <(sed -n 's|^\*\*/|--exclude=|p' .dockerignore)
tar -c "${excluded[@]}" --mode=go= "${included[@]}" | tar -x -C "$scratch/context"

architecture=amd64
[ "$(uname -m)" != aarch64 ] || architecture=arm64
stage=none folder=$scratch/build environment=()

# copy SOURCE... FOLDER: the sources are patterns in the context.
copy() {
    mkdir -p "$folder/${*: -1}"
    # shellcheck disable=SC2068 # The patterns must be expanded.
    (cd "$scratch/context" && cp -a ${@:1:$#-1} "$folder/${*: -1}")
}

# The instructions without comments, each on one line.
mapfile -t instructions < <(sed -e '/^#/d' -e '/^$/d' -e ':join' -e '/\\$/ { N; s/\\\n//; b join }' Dockerfile)
for instruction in "${instructions[@]}"; do
    read -ra words <<<"$instruction"
    case "$stage $instruction" in
        "none FROM "*" AS source") stage=sdk ;;
        # Each of these stages goes on where the one before it has ended.
        "sdk FROM source AS build" | "sdk FROM build AS single-file") ;;
        *" FROM scratch AS file") stage="file" ;;
        *" FROM "*) stage=image environment=() ;;
        @(sdk|image)" ENV "*) environment+=("${words[@]:1}") ;;
        "sdk ARG TARGETARCH") environment+=("TARGETARCH=$architecture") ;;
        "sdk WORKDIR "*) folder=$scratch/build${words[1]} ;;
        "sdk COPY "*) copy "${words[@]:1}" ;;
        # A container does not get the variables that make a build strict. In .ci/run, tests with time limits run beside this build.
        "sdk RUN "*)
            env -C "$folder" -u CI -u StrictBuild "${environment[@]}" nice -n 19 sh -c "${instruction#RUN }" >"$scratch/log" 2>&1 ||
                fail "$instruction"
            ;;
        "file COPY --from=single-file "* | "image COPY --from=build "*) cp -aT "$scratch/build${words[-2]}" "$scratch/$stage${words[-1]}" ;;
        "image "@(USER|WORKDIR|VOLUME|EXPOSE|HEALTHCHECK|ENTRYPOINT)" "*) ;;
        *) fail "this script cannot follow: $instruction" ;;
    esac
done
[ "$stage" = image ] || fail "the default target is not the server's image"
[ "${#environment[@]}" -ge 4 ] || fail "the Dockerfile sets no environment"
[[ ${environment[*]} != *DOTNET_@(Tiered|TC_)* ]] || fail "the image has the settings of the compilers"

[ "$(ls -A "$scratch/file")" = nomadnodes ] || fail "the target file does not have exactly the program"
# A file that needs .NET would find it in its default folder, so the command looks at what the server has loaded.
# shellcheck disable=SC2016 # The command expands the variables.
env -i PATH=/usr/bin:/bin HOME="$scratch" "$scratch/file/nomadnodes" exec --Data:Directory "$scratch/data" -- \
    sh -c '"$0" probe "$NOMAD_ADDR/v1/nodes" && ! grep Microsoft.NETCore.App "/proc/$PPID/maps"' "$scratch/file/nomadnodes" \
    >"$scratch/log" 2>&1 || fail "the program of the target file does not run without .NET"

cmp THIRD-PARTY-NOTICES.txt "$scratch/image/app/THIRD-PARTY-NOTICES.txt" || fail "the image does not have the third-party notices"
[[ $("$scratch/image/app/nomadnodes" --version) == *"NomadNodes v"+([^+]) ]] || fail "a build without Git does not print the plain version"

[ "$(stat -c %a "$scratch/image/data")" = 777 ] || fail "not every user can write to a new volume"

as_user=()
user=$(id -u)
if [ "$user" -eq 0 ]; then
    as_user=(setpriv --reuid="$nobody" --regid="$nobody" --clear-groups --no-new-privs)
    user=$nobody
fi

# The image's own environment, but for the folders that only the image has, and a free port.
folders=(--Data:Directory "$scratch/image/data" --Seeds:Directory "$scratch/image/seeds")
(
    cd "$scratch/image/app"
    exec env "${environment[@]}" HOME=/nonexistent "${as_user[@]}" ./nomadnodes --Http:Port 0 "${folders[@]}"
) >"$scratch/log" 2>&1 &
server=$!

wait_for_server "$server" 60 grep -q ' answers at http' "$scratch/log"
url=$(sed -n 's/^NomadNodes .* answers at //p' "$scratch/log")

probe=("$scratch/image/app/nomadnodes" probe)
env "${environment[@]}" "${as_user[@]}" "${probe[@]}" --Http:Port "${url##*:}" "${folders[@]}" || fail "the container's health check fails"
"${as_user[@]}" "${probe[@]}" "$url/_emulator/health" || fail "the server is not well"
"${as_user[@]}" "${probe[@]}" "$url/v1/nodes" || fail "the server answers no nodes"
! "${as_user[@]}" "${probe[@]}" "$url/v1/nope" 2>/dev/null || fail "the probe takes a 404 for health"
grep -qF 'on all addresses of this machine (0.0.0.0)' "$scratch/log" || fail "a published port would not reach the server"
[ "$(stat -c %u "/proc/$server")" -eq "$user" ] || fail "the server runs as another user than $user"
find "$scratch/image/data" -type f -size +0 -user "$user" | grep -q . || fail "the server wrote nothing into its data folder"

kill -TERM "$server"
wait "$server" || fail "the server did not stop in good order"
server=
echo "image check: good"
