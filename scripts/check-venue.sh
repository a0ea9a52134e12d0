#!/usr/bin/env bash
# Runs the first commands of docs/operating/venue.md as the page has them, with the unpacked archive in the directory $1.
set -euo pipefail

installed=$(cd "$1" && pwd)
work=$(mktemp -d)
cd "$work"
unset "${!TALLY_@}"
export PATH=$installed/bin:$PATH TALLYSTICK_WARM_UP=off XDG_CACHE_HOME=$work/no-cache no_proxy=127.0.0.1
# The servers live for seconds, in which the optimizing compiler only costs time.
export JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
trap '(($? == 0)) || { tail -n 20 venue/*.log venue/logs/* || true; tally venue down; }; rm -rf "$work"' EXIT

# The manual runs a venue as a system user, and Linux limits what users other than root may do.
as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups)
if ((EUID == 0)) && "${as_user[@]}" tally --version &>/dev/null; then
    chown 65534 "$work"
    tally() { "${as_user[@]}" tally "$@"; }
fi

die() {
    printf 'check-venue: %s\n' "$*" >&2
    exit 1
}

# The first code block of a page in this language.
block() {
    awk -v fence='```'"$2" 'inside && /^```/ { exit } inside; $0 == fence { inside = 1 }' "$installed/$1"
}

mapfile -t commands < <(block docs/operating/venue.md sh)
((${#commands[@]} <= 6)) || die "the manual needs ${#commands[@]} commands"
[[ $(block docs/start.md sh | sed 's|scripts/tally|tally|') == "$(block docs/operating/venue.md sh)" ]] || die "docs/start.md has other commands"

ports=
for command in "${commands[@]}"; do
    echo "\$ $command"
    eval "$(sed "$ports" <<<"$command")" >printed 2>&1 || die "$(<printed)"
    cat printed
    # A power cut would leave an empty file where no block is allocated yet.
    for file in venue/{venue.conf,*.properties,cluster.id,gateway/*.p12}; do
        [[ $(filefrag -v "$file" 2>/dev/null) != *delalloc* ]] || die "$file is not synced"
    done
    # Another program on this machine has a default port, so the gateways move into the venue's own range.
    if grep -q 'change this first' printed; then
        first=$(awk '$1 == "ports" { print $3 }' venue/venue.conf)
        ports="s/:8080/:$((first + 98))/; s/:9878/:$((first + 99))/"
        sed -i.old "$ports" venue/venue.conf
    fi
done
[[ $(grep -v JAVA_TOOL_OPTIONS printed) == "$(block docs/operating/venue.md text)" ]] || die "the last command printed something else than the manual"

tally keys list | tee printed
(($(grep -cE 'VENUE-.* live +(view|view,trade,risk)$' printed) == 5)) || die "expected five keys without admin or money"
tally venue status
! grep -E '\b(WARN|WARNING|ERROR)\b|Exception|io\.aeron\.' venue/*.log venue/logs/*.log || die "a healthy start has logged these warnings"
tally venue down
echo "check-venue: a trade over HTTP and FIX in ${#commands[@]} commands, $SECONDS s"
