#!/usr/bin/env bash
# Runs the manual's commands that clone, build and install NomadNodes, and those that create the projects of the guides.
# They get an empty home folder, and clone the last commit of this repository. Needs Linux, git, curl and Python 3.11 with venv.
# Usage: build/install-check.sh [--only GUIDE] [OUT]. The variable guides has their names.
# The guide "install" replaces OUT/packages and OUT/files with the built packages and file, for other checks.
set -euo pipefail
guides=(readme install python go javascript first_test autoscaler aspnet dashboard ci)
if [ "${1:-}" = --only ]; then
    [[ " ${guides[*]} " == *" ${2:-} "* ]] || { echo "$0: --only needs one of these guides: ${guides[*]}" >&2; exit 2; }
    guides=("$2")
    shift 2
fi
out=${1:+$(realpath -m "$1")}
cd "$(dirname "$0")/.."
source build/common.sh
scratch=$(mktemp -d)
log=$scratch/log
touch "$log"
server=
trap '[ $? -eq 0 ] || cat "$log" >&2; stop_server; rm -rf "$scratch"' EXIT

# run PAGE HEADING [NUMBER]: runs the block in this shell, so its folder and its variables stay.
run() {
    local commands since=$SECONDS
    commands=$(example "$@")
    # All guides share one clone, so that it is built once.
    [ ! -d nomadnodes ] || commands=${commands#"$clone"$'\n'}
    [ "$(uname -m)" != aarch64 ] || commands=${commands//linux-x64/linux-arm64}
    echo "$commands" >"$log"
    exec 3>&1 >>"$log"
    eval "$commands"
    exec >&3 3>&-
    echo "install: $1, $2: passed after $((SECONDS - since)) s"
}

# serves PAGE HEADING: the block starts a server with the demo cluster and the manual.
serves() {
    local commands address
    commands=$(example "$@")
    : >"$log"
    NOMADNODES_Http__Port=0 setsid bash -ec "$commands" >>"$log" 2>&1 &
    server=$!
    wait_for_server "$server" 900 grep -q ' answers at http' "$log"
    address=$(grep -m 1 -oP '(?<= answers at )\S+' "$log")
    [[ $(curl -fsS --noproxy '*' --max-time 60 "$address/v1/nodes") == *'"Name":"nomad-4"'* ]] || fail "the server of $1 has no demo"
    curl -fsS --noproxy '*' --max-time 60 -o /dev/null "$address/_emulator/docs/sweep.md"
    stop_server
}

stop_server() {
    [ -n "$server" ] || return 0
    # The process group includes the server that dotnet run has started.
    kill -KILL -- "-$server" 2>/dev/null || true
    wait "$server" 2>/dev/null || true
    server=
}

# installed FOLDER: the shell finds the program in this folder, and the program works.
installed() {
    hash -r
    [ "$(command -v nomadnodes)" = "$1/nomadnodes" ] || fail "the program is not installed in $1"
    serves docs/install.md "The command"
}

printed() {
    grep -qE "$1" "$log" || fail "the output does not match '$1'"
}

# keep FOLDER NAME: copies the folder to OUT/NAME, if OUT is given.
keep() {
    [ -n "$out" ] || return 0
    mkdir -p "$out"
    rm -rf "${out:?}/$2"
    cp -r "$1" "$out/$2"
}

# Each function need_… provides what an earlier guide leaves behind, so that a guide can run alone.
need_clone() {
    [ -d ~/nomadnodes ] || git clone -q "$url" ~/nomadnodes
}

need_packages() {
    [ ! -d ~/nomadnodes-packages ] || return 0
    need_clone
    cd ~/nomadnodes
    run docs/install.md Packages
    # A user's build is not strict, so it passes with such warnings.
    ! grep -q 'warning NU5' "$log" || fail "NuGet warns about the contents of a package"
    cd ~
}

need_program() {
    [ ! -d ~/nomadnodes/server ] || return 0
    need_clone
    cd ~/nomadnodes
    run docs/ci.md "Get the program"
    installed ~/nomadnodes/server
    cd ~
}

# Each guide begins in the home folder.
guide_readme() {
    serves README.md NomadNodes
    [ -s nomadnodes/data/nomadnodes.db ] || fail "the server of the README stores nothing"

    cd nomadnodes
    run README.md NomadNodes 3
    cd ~
    installed ~/.dotnet/tools
    dotnet tool uninstall --global nomadnodes >"$log"
}

guide_install() {
    local restored
    run docs/install.md "From git"
    installed ~/.dotnet/tools
    restored=$(find nomadnodes -maxdepth 3 -name obj -not -path 'nomadnodes/src/*')
    [ -z "$restored" ] || fail "dotnet pack restores more than src: $restored"
    dotnet tool uninstall --global nomadnodes >"$log"
    mkdir Downloads
    cp nomadnodes/artifacts/packages/nomadnodes.*.nupkg Downloads
    run docs/install.md "From a package"
    installed ~/.dotnet/tools

    need_packages
    keep ~/nomadnodes-packages packages
    cd ~/nomadnodes
    run docs/install.md "One file"
    installed ~/.local/bin
    # build/npm-archives-check.sh follows "Archives for npm" with this folder's file.
    keep artifacts/files files
}

guide_python() {
    run docs/python.md Install
    run docs/python.md Install 2
    installed ~/drain/.venv/bin
    deactivate
    cd ~
    rm -r drain
}

guide_go() {
    run docs/go.md Install
    [ -f ../nomadnodes/fixtures/go/go.mod ] || fail "the folder of the Go guide is not beside the clone"
    cd ~
    rm -r drain
}

guide_javascript() {
    need_program
    run docs/javascript.md Install
    node -e 'require("nomadnodes").bubble((nomad) => nomad.addNodes("a"))' >"$log" 2>&1 || fail "the npm package does not work"
    npx --no-install vitest run --passWithNoTests >"$log" 2>&1 || fail "Vitest does not start"
}

# create_project PAGE: GuideTests follows such a guide from its first test on.
create_project() {
    run "$1" "Create the project"
    python3 "$repository/build/save-guide.py" . "$repository/$1" >"$log"
    dotnet build -warnaserror >"$log"
}

guide_first_test() {
    create_project docs/first-test.md
}

guide_autoscaler() {
    create_project samples/Autoscaler/README.md
}

guide_aspnet() {
    local worker_section log_section long_drain own_key included counted
    run docs/aspnet.md "Create the projects"
    worker_section="Test a worker service"
    run docs/aspnet.md "$worker_section"
    python3 "$repository/build/save-guide.py" . "$repository/docs/aspnet.md" >"$log"
    change Watcher/Program.cs docs/aspnet.md "$worker_section" 3
    log_section="See the server's log"
    change Drainer.Tests/EndpointTests.cs docs/aspnet.md "$log_section"
    change Drainer.Tests/EndpointTests.cs docs/aspnet.md "$log_section" 2
    run docs/aspnet.md "$log_section" 3
    printed '\[DBUG\] POST /v1/node/.*/drain 200'
    printed 'passed SweepTests\.'
    printed 'passed WatcherTests\.'
    dotnet build Drainer.Tests --no-restore --no-dependencies --no-incremental -warnaserror >"$log"
    # Both workers also survive a drain that waits ten minutes for batch work.
    long_drain='await nomad.Jobs.RunAsync("report", 1, j => j.OfType("batch").Ending(TimeSpan.FromMinutes(10)));'
    long_drain+=' await nomad.Nodes.DrainAsync((await nomad.Jobs.AllocationsAsync("report"))[0].NodeID);'
    sed -i "/await using var service/i await nomad.Nodes.AddAsync(); $long_drain" Drainer.Tests/WatcherTests.cs
    sed -i "/await using var service/i await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1)); $long_drain" Drainer.Tests/PurgerTests.cs
    dotnet test Drainer.Tests --no-restore --filter-class WatcherTests PurgerTests >"$log"
    printed 'succeeded: 2$'
    sed -i 's/wait=1m/wait=5m/' Watcher/Worker.cs
    ! dotnet test Drainer.Tests --no-restore --filter-class WatcherTests >"$log" || fail "a watch that outlasts its timeout passes"
    printed 'HttpClient.Timeout of 100 seconds'
    own_key="If your service has its own key for the address"
    change Drainer/Program.cs docs/aspnet.md "$own_key"
    ! dotnet test Drainer.Tests --no-restore --filter-class EndpointTests >"$log" || fail "a service that uses the default address passes"
    printed 'default port of a Nomad on this computer'
    change Drainer.Tests/EndpointTests.cs docs/aspnet.md "$own_key" 2
    # The finished service also survives a shared clock, and a drain that waits ten minutes for batch work.
    sed -i -e 's/WithNomad(nomad)/WithNomad(nomad, useClock: true)/; s/FromMinutes(10)/FromMinutes(15)/' \
        -e '/RunAsync("web"/a await nomad.Jobs.RunAsync("report", 1, j => j.OfType("batch").Ending(TimeSpan.FromMinutes(10)));' \
        Drainer.Tests/EndpointTests.cs
    included=$(grep -oP '(?<=dotnet test --coverlet --coverlet-include ")[^"]+' "$repository/docs/testing.md")
    dotnet add Drainer.Tests package coverlet.MTP >"$log"
    # The other tests do not set the key.
    dotnet test Drainer.Tests --no-restore --filter-class EndpointTests --results-directory coverage \
        --coverlet --coverlet-include "$included" --coverlet-output-format cobertura >"$log"
    printed 'succeeded: 1$'
    counted=$(grep -ohP '(?<=<package name=")[^"]+' coverage/*cobertura*.xml | sort | xargs)
    [ "$counted" = Drainer ] || fail "the manual's filter lets the coverage count $counted"
    rm global.json
}

# A project with the package opens the dashboard. The stand-in for a browser passes the page back, which replaces the example's delay.
guide_dashboard() {
    need_packages
    dotnet new xunit --xunit-version v3 -o Dashboard >"$log"
    cd Dashboard
    run docs/install.md Packages 2
    mkfifo ~/page
    mkdir -p ~/.local/bin
    cat >~/.local/bin/xdg-open <<'END'
#!/bin/sh
exec curl -fsSL --noproxy '*' -H 'Accept: text/html' "$1" >"$HOME/page"
END
    chmod +x ~/.local/bin/xdg-open
    cat >UnitTest1.cs <<END
using System.Diagnostics;

public sealed class DashboardTests
{
    [Fact]
    public async Task Opens()
    {
        await using var nomad = await NomadNodes.Testing.NomadServer.StartAsync();
        $(example docs/dashboard.md "Open it from a test" | sed 's/FromMinutes(10)/Zero/')
        Assert.Contains("<html", await Task.Run(() => File.ReadAllText("$HOME/page")).WaitAsync(TimeSpan.FromMinutes(1)));
    }
}
END
    dotnet test >"$log"
    printed 'succeeded: 1$'
}

guide_ci() {
    need_program
    [ -d ~/Dashboard ] || guide_dashboard
    cd ~/Dashboard
    # CI has only a clone of that project: neither the user's package source, nor the packages that the user has restored.
    git init -q
    dotnet new gitignore >"$log"
    run docs/ci.md "Get the packages"
    example docs/ci.md "Get the packages" 2 >nuget.config
    git add .
    git -c user.name=check -c user.email=check@nomad.example commit -q -m "Add the tests"
    cd ~
    dotnet nuget remove source nomadnodes >"$log"
    rm -rf nomadnodes-packages .nuget/packages/nomadnodes*
    git clone -q Dashboard ci
    cd ci
    dotnet test >"$log"
    printed 'succeeded: 1$'
}

"$repository/build/tools.sh" node

# The new user keeps this machine's package sources, and reads the packages in its cache, except for earlier builds of ours.
mkdir -p "$scratch/home/.nuget" "$scratch/cache"
cp -rL "$HOME/.nuget/NuGet" "$scratch/home/.nuget"
find "${NUGET_PACKAGES:-$HOME/.nuget/packages}/" -mindepth 1 -maxdepth 1 -not -name 'nomadnodes*' -exec ln -s -t "$scratch/cache" {} +
export NPM_CONFIG_USERCONFIG=${NPM_CONFIG_USERCONFIG:-$HOME/.npmrc} NPM_CONFIG_CACHE=${NPM_CONFIG_CACHE:-$HOME/.npm}
export NPM_CONFIG_PREFER_OFFLINE=true NPM_CONFIG_AUDIT=false
export HOME=$scratch/home NUGET_FALLBACK_PACKAGES=$scratch/cache
unset CI NUGET_PACKAGES DOTNET_CLI_HOME XDG_CONFIG_HOME XDG_DATA_HOME "${!NOMAD@}"
export PATH=$HOME/.local/bin:$HOME/.dotnet/tools:$PATH
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_CLI_UI_LANGUAGE=en MSBUILDDISABLENODEREUSE=1
# pip downloads nothing. build/fixtures-check.py runs the wheel with pytest.
export PIP_NO_INDEX=1 PIP_NO_DEPS=1
url=https://git.nomad.example/nomadnodes.git
clone="git clone $url nomadnodes"
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=url.file://$repository.insteadOf GIT_CONFIG_VALUE_0=$url

cd ~
# A developer who has followed the manual already has this source.
dotnet nuget remove source nomadnodes >"$log" || true

for guide in "${guides[@]}"; do
    cd ~
    "guide_$guide"
done
echo "install: the manual's commands work for a new user: ${guides[*]}"
