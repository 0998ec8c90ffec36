#!/usr/bin/env bash
# Installs the given programs if they are missing. That needs root and apt-get; otherwise the script names them and fails.
# Usage: build/tools.sh node python3 curl jq
set -euo pipefail
# Either form of Chromium will do. The headless one is smaller, and the tests take a quarter less time with it.
declare -A packages=([python3]=python3 [pytest]=python3-pytest [curl]=curl
    [openssl]=openssl [jq]=jq [go]=golang-go [gofmt]=golang-go [chromium]=chromium-headless-shell [git]=git [strace]=strace)
missing=()
for tool in "$@"; do
    # Debian's Node.js is too old, so this one is only checked.
    if [ "$tool" = node ]; then
        version=$(node --version 2>/dev/null) || version=none
        [[ $version =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge 26 ] && command -v npm >/dev/null && continue
        echo "tools: install Node.js 26 or later with npm first; the PATH has $version" >&2
        exit 1
    fi
    # A name such as python3-pip is a module of the system's Python, whatever other Python is on the PATH.
    if [[ $tool == python3-* ]]; then
        module=${tool#python3-}
        # Debian always has the module venv, but it works only with ensurepip.
        /usr/bin/python3 -c "import ${module/venv/ensurepip}" 2>/dev/null || missing+=("$tool")
        continue
    fi
    # Debian keeps the programs of this server off the PATH.
    if [ "$tool" = postgres ]; then
        command -v initdb >/dev/null || compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || missing+=(postgresql)
        continue
    fi
    command -v "$tool" "${tool/chromium/chromium-headless-shell}" >/dev/null || missing+=("${packages[$tool]}")
done
[ "${#missing[@]}" -gt 0 ] || exit 0

if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null; then
    echo "tools: install ${missing[*]} first; the checks need them" >&2
    exit 1
fi
log=$(mktemp)
trap 'rm -f "$log"' EXIT
if ! { apt-get update && apt-get install -y --no-install-recommends "${missing[@]}"; } >"$log" 2>&1; then
    tail -20 "$log" >&2
    echo "tools: apt-get could not install ${missing[*]}" >&2
    exit 1
fi
