#!/usr/bin/env bash
# Checks every Python file: with Ruff, and with strict mypy unless it is a test. Files in .ci/lint-exempt.txt get
# pyflakes instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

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
done < <(find . \( -name target -o -name node_modules -o -name .git -o -name .venv -o -path ./client/python/build \) -prune -o -name '*.py' -print | cut -c3-)

((${#exempt[@]} == 0)) || pyflakes3 "${exempt[@]}"
((${#new[@]} > 0)) || exit 0

tools=$(scripts/python-env.sh)
"$tools/bin/ruff" check --no-cache --config .ci/ruff.toml "${new[@]}"
"$tools/bin/ruff" format --no-cache --config .ci/ruff.toml --diff "${new[@]}"
# An exempt file that a new one imports gives its types, and no findings.
((${#typed[@]} == 0)) || "$tools/bin/mypy" --strict --follow-imports silent --cache-dir target/mypy-cache "${typed[@]}"
