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

# change FILE PAGE HEADING [NUMBER]: applies a diff from this section to the file.
change() {
    local block old new text
    block=$(example "${@:2}")
    old=$(sed -n 's/^-//p' <<<"$block")
    new=$(sed -n 's/^+//p' <<<"$block")
    text=$(<"$1")
    [[ -n $old && $text == *"$old"* ]] || fail "$1 does not have the lines that '$3' replaces"
    printf '%s\n' "${text/"$old"/"$new"}" >"$1"
}

# build_with_packages FOLDER PROJECT: builds a user's project, which restores ours from this folder into "packages" beside the project.
# They need that separate cache, because the next build has the same version and other contents.
build_with_packages() {
    compile build "$2" -v quiet -nologo -p:RunAnalyzers=false -p:RestoreAdditionalProjectSources="$1" \
        -p:RestorePackagesPath="$(dirname "$2")/packages" -p:RestoreFallbackFolders="${NUGET_PACKAGES:-$HOME/.nuget/packages}"
}

# refuse_node_skips REPORT: node --test also passes with skipped tests, which the summary of its reporter "spec" counts.
refuse_node_skips() {
    if ! grep -qx 'ℹ skipped 0' "$1" || ! grep -qx 'ℹ todo 0' "$1"; then
        fail "tests were skipped"
    fi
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
