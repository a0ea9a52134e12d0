#!/usr/bin/env bash
# Checks .ci/lint-exempt.txt, the files that are older than PMD, Ruff and mypy here. The list may only shrink.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# The length of the list. Lower it when you remove a line. Never raise it.
allowed=1506

list=.ci/lint-exempt.txt
status=0
count=0
while IFS= read -r file || [[ -n $file ]]; do
    count=$((count + 1))
    if [[ ! -f $file ]]; then
        echo "$list names '$file', which is not a file. Remove the line, or correct it if the file has moved." >&2
        status=1
    fi
done <"$list"

if ((count > allowed)); then
    echo "$list has grown from $allowed to $count lines. A new file must pass the linters." >&2
    status=1
elif ((count < allowed)); then
    echo "$list has shrunk. Set allowed=$count in scripts/lint-exempt.sh, so that it cannot grow back." >&2
    status=1
fi
exit $status
