#!/usr/bin/env bash
# Lints the Python, shell and JavaScript files that are not in unlinted.txt, and checks the types of those that are not tests.
# Lints the workflows, and checks the format of the Go files. It gets missing tools with micromamba or conda, and npm.
set -euo pipefail
cd "$(dirname "$0")/.."
source build/common.sh

# The versions follow conda-forge, which can be behind PyPI. mypy reads the types of pytest, which the plugin imports.
if ! command -v ruff mypy pytest shellcheck actionlint | sed -n 5p | grep -q .; then
    install_tools lint ruff=0.16 mypy=2.3 pytest shellcheck=0.11 actionlint=1.7
fi

files() {
    find . \( -name .git -o -name artifacts -o -name bin -o -name obj -o -name node_modules -o -path ./fixtures/python/build \) \
        -prune -o -name "$1" -printf '%P\n' | grep -vxFf build/unlinted.txt
}

mapfile -t python < <(files '*.py')
mapfile -t sources < <(files '*.py' | grep -v '^tests/released/\(.*/check\|common/stored\|add_release\)\.py\|^tests/fixtures/\(testdata/\|conftest\)\|/test_[^/]*$\|/ordinary/')
mapfile -t shell < <(files '*.sh')
ruff check --quiet --no-cache --line-length 140 "${python[@]}"
mypy --strict --no-error-summary --cache-dir artifacts/mypy "${sources[@]}"
shellcheck .ci/run "${shell[@]}"
actionlint .github/workflows/*.yml samples/github-actions/*.yml

use_new_go
mapfile -t go < <(files '*.go')
unformatted=$(gofmt -l "${go[@]}")
[ -z "$unformatted" ] || fail "run gofmt -w on: $unformatted"

mapfile -t javascript < <(files '*.js' && files '*.[cm]js')
mapfile -t modules < <(files '*.js' | grep -v '^tests/\|^fixtures/javascript/\|\.test\.js$')
npm ci --prefix build/javascript --no-audit --no-fund --loglevel=error >/dev/null
PATH=$PWD/build/javascript/node_modules/.bin:$PATH
eslint --config build/javascript/eslint.config.js --max-warnings 0 "${javascript[@]}"
tsc=(tsc --allowJs --checkJs --noEmit --strict --skipLibCheck --target esnext --module preserve --pretty false)
# tsc also reports on the files that these import. Indented lines continue a report.
report=$("${tsc[@]}" "${modules[@]}") || [ -n "$report" ]
if grep -v '^ \|^$' <<<"$report" | grep -vFf build/unlinted.txt; then
    exit 1
fi
# The types of Node.js would conflict with those of the browser.
"${tsc[@]}" --lib esnext --types node --typeRoots build/javascript/node_modules/@types samples/javascript/*.mjs \
    fixtures/javascript/index.{js,d.ts} fixtures/javascript/lib/{core,npx}.js bench/poller/poller.mjs
