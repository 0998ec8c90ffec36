# shellcheck shell=bash
# The helpers of the scripts that build and check. Source this file with the repository's root as the working directory.

repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# fail MESSAGE: ends the script. It also shows the file that the variable server_log names.
fail() {
    echo "$0: $1" >&2
    [ ! -f "${server_log:-}" ] || cat "$server_log" >&2
    exit 1
}

# compile ARGUMENT...: runs dotnet with settings that halve the time of a clean build. Use it only for build, pack and publish,
# so that they reach no program under test. The compilers end before profiling pays off, and keep reaching new code, which would postpone
# the optimization of their hot methods.
compile() {
    DOTNET_TieredPGO=0 DOTNET_TC_CallCountingDelayMs=0 dotnet "$@"
}

# wait_for_server PROCESS SECONDS COMMAND...: repeats the command until it succeeds. Fails if the server ends, or the time is over.
wait_for_server() {
    local deadline=$((SECONDS + $2))
    until "${@:3}"; do
        kill -0 "$1" 2>/dev/null || fail "the server has ended during its start"
        [ "$SECONDS" -lt "$deadline" ] || fail "the server has not started within $2 seconds"
        sleep 0.1
    done
}

# example PAGE HEADING [NUMBER]: prints a block of bash, C#, XML or a diff from this section. The default is its first.
example() {
    awk -v heading="$2" -v number="${3:-1}" '
        /^```$/ && found { exit }
        found { print; next }
        sub(/^#+ /, "") { inside = ($0 == heading) }
        inside && /^```(bash|csharp|xml|diff)$/ { found = (++count == number) }
        END { exit !found }' "$repository/$1" || fail "$1 has no example ${3:-1} in the section '$2'"
}

# install_tools NAME PACKAGE...: installs packages of conda-forge in artifacts/NAME, unless it has them, and puts them on the PATH.
install_tools() {
    local folder=$repository/artifacts/$1 installer
    shift
    if [ "$(cat "$folder/packages.txt" 2>/dev/null)" != "$*" ]; then
        installer=$(command -v micromamba || command -v conda) || fail "install micromamba or conda, which this script needs for $*"
        rm -rf "$folder"
        "$installer" create -q -y -p "$folder" -c conda-forge --override-channels "$@" >/dev/null || fail "could not install $*"
        echo "$*" >"$folder/packages.txt"
    fi
    PATH=$folder/bin:$PATH
}

# Puts Go 1.25 or later on the PATH, and installs the latest one if there is none.
# The .NET tests of the guides and the benchmarks also find it in artifacts/go.
use_new_go() {
    if ! [[ $(go version 2>/dev/null) =~ go1\.([0-9]+) ]] || [ "${BASH_REMATCH[1]}" -lt 25 ]; then
        install_tools go 'go-nocgo>=1.26'
    fi
}
