#!/usr/bin/env bash
# Gives the packages in fixtures/ the product's version and licence.
set -euo pipefail
cd "$(dirname "$0")/.."
python=fixtures/python/pytest_nomadnodes/version.py
go=fixtures/go/nomadtest/nomadtest.go
npm=fixtures/javascript/package.json

version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' Directory.Build.props)
for file in fixtures/python/pyproject.toml "$python" "$go"; do
    text=$(sed -E "s/^(version|__version__|const Version) = \".*\"$/\1 = \"$version\"/" "$file")
    printf '%s\n' "$text" >"$file"
done
text=$(sed -E "s/^  \"version\": \".*\",$/  \"version\": \"$version\",/" "$npm")
printf '%s\n' "$text" >"$npm"
for folder in python go javascript; do
    cp LICENSE "fixtures/$folder"
done
