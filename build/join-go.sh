#!/usr/bin/env bash
# Prints the files of the Go module as one file, which users can copy. Files with a build tag are only in the module.
set -euo pipefail
export LC_ALL=C
cd "$(dirname "$0")/../fixtures/go/nomadtest"
# The first file has the documentation of the package.
files=(nomadtest.go)
for file in *.go; do
    [ "$file" = nomadtest.go ] || grep -q '^//go:build ' "$file" || files+=("$file")
done

# Without the empty line, the comment would become the documentation of the package.
printf '// Code generated from fixtures/go/nomadtest of NomadNodes. DO NOT EDIT.\n\n'
sed '/^package /q' nomadtest.go
printf '\nimport (\n'
sed -n -e $'s/^import "/\t"/p' -e '/^import (/,/^)/{/"/p;}' "${files[@]}" | sort -u
echo ')'
for file in "${files[@]}"; do
    sed -e '/^package /,$!d' -e '/^package /d' -e '/^import "/d' -e '/^import (/,/^)/d' "$file"
done | cat -s
