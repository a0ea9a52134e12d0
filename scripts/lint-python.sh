#!/usr/bin/env bash
# Checks every Python file: with Ruff, and with strict mypy unless it is a test. Files in .ci/lint-exempt.txt get
# pyflakes instead. Installs Ruff and mypy under target/ when it first needs them, with micromamba or else with pip.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

ruff_version=0.16.9
mypy_version=2.3.0
tools=$PWD/target/ruff-$ruff_version-mypy-$mypy_version

install_tools() {
    rm -rf "$tools"
    if command -v micromamba >/dev/null; then
        micromamba create -q -y -p "$tools" -c conda-forge "ruff==$ruff_version" "mypy==$mypy_version"
    else
        python3 -m venv "$tools"
        "$tools/bin/pip" install -q "ruff==$ruff_version" "mypy==$mypy_version"
    fi
    touch "$tools/installed"
}

exempt=() new=() typed=()
while IFS= read -r file; do
    if grep -qxF -- "$file" .ci/lint-exempt.txt; then
        exempt+=("$file")
    else
        new+=("$file")
        case /$file in
            */test/* | */tests/* | */test_*.py | */conftest.py) ;;
            *) typed+=("$file") ;;
        esac
    fi
done < <(find . \( -name target -o -name node_modules -o -name .git -o -name .venv \) -prune -o -name '*.py' -print | cut -c3-)

((${#exempt[@]} == 0)) || pyflakes3 "${exempt[@]}"
((${#new[@]} > 0)) || exit 0

[[ -f $tools/installed ]] || install_tools
"$tools/bin/ruff" check --no-cache --config .ci/ruff.toml "${new[@]}"
"$tools/bin/ruff" format --no-cache --config .ci/ruff.toml --diff "${new[@]}"
# An exempt file that a new one imports gives its types, and no findings.
((${#typed[@]} == 0)) || "$tools/bin/mypy" --strict --follow-imports silent --cache-dir target/mypy-cache "${typed[@]}"
