#!/usr/bin/env bash
# Lets Jazzer search for inputs that break a decoder, one target after the other, each in a JVM of its own.
#
#   scripts/fuzz.sh [OPTION...] [SECONDS [TARGET...]]     default: 600 seconds for every target
#
#   --parsers   only the parsers of files and of FIX, not the decoders of our binary formats
#   --total     SECONDS are shared among the targets
#   --seed N    1 to 999999999; default: a random one, which is printed
#   --list      names the targets: module:Class#method
#
# A finding is left as a crash-... or timeout-... file among the test's resources, beside the regression corpus that
# mvn verify runs, and makes the exit code 1. What the search has learned is kept in .cifuzz-corpus and serves the next run.
#
#   FUZZ_JVM         flags for the JVM that searches; default: -Xmx512m, which bounds what an input may make a decoder take
#   FUZZ_TIMEOUT     seconds after which one input counts as a hang; default: 25
#   FUZZ_CLASSPATH   compiled modules and libraries, in place of a Maven build
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

die() {
    echo "fuzz: $1" >&2
    exit 2
}

targets() {
    local file module class
    git ls-files -co --exclude-standard '*FuzzTest.java' | grep -Ev "$excluded" | while IFS= read -r file; do
        module=${file%%/src/*}
        class=$(basename "$file" .java)
        awk -v target="$module:$class" '/@FuzzTest/ {found = 1} found && /void / {
            sub(/.*void /, ""); sub(/\(.*/, ""); print target "#" $0; found = 0 }' "$file"
    done
}

search() (
    root=$PWD
    cd "${1%%:*}"
    class=$(cd src/test/java && find org -name "$(cut -d: -f2 <<<"${1%%#*}").java")
    class=${class%.java}
    # Where Jazzer leaves what it finds.
    mkdir -p "src/test/resources/${class}Inputs/${1#*#}"
    read -ra flags <<<"${FUZZ_JVM:--Xmx512m}"
    # The hooks in regular expressions are slow, and would teach the search the very phrases that an error must not have.
    JAZZER_FUZZ=1 TALLYSTICK_WARM_UP=off "${JAVA_HOME:+$JAVA_HOME/bin/}java" -ea -XX:+UseSerialGC "${flags[@]}" \
        -XX:+EnableDynamicAgentLoading -XX:-OmitStackTraceInFastThrow -Dtallystick.root="$root" \
        --add-opens=java.base/{jdk.internal.misc,java.util.zip,sun.nio.ch}=ALL-UNNAMED \
        -Djunit.jupiter.execution.parallel.enabled=false -Djazzer.instrument='org.tallystick.**' \
        -cp "target/test-classes:target/classes:${FUZZ_CLASSPATH:-$(<target/fuzz.classpath)}" \
        com.code_intelligence.jazzer.Jazzer --target_class="${class//\//.}" --target_method="${1#*#}" \
        --disabled_hooks=com.code_intelligence.jazzer.sanitizers.RegexRoadblocks \
        -seed="$seed" -timeout="${FUZZ_TIMEOUT:-25}" -max_total_time="$seconds"
)

excluded='^$' is_total=false is_list=false seed=$((RANDOM * 30000 + RANDOM + 1))
while [[ ${1:-} == -* ]]; do
    case $1 in
    --parsers) excluded='/(Codecs|Engine|EventStream)FuzzTest' ;;
    --total) is_total=true ;;
    --list) is_list=true ;;
    --seed)
        [[ ${2:-} =~ ^[1-9][0-9]{0,8}$ ]] || die "--seed needs a number from 1 to 999999999"
        seed=$2
        shift
        ;;
    *) die "unknown option $1: expected --parsers, --total, --seed or --list" ;;
    esac
    shift
done
known=$(targets)
if $is_list; then
    echo "$known"
    exit
fi
seconds=${1:-600}
shift || true
[[ $seconds =~ ^[1-9][0-9]*$ ]] || die "seconds must be a number above 0, not $seconds"
chosen=("$@")
(($# > 0)) || mapfile -t chosen <<<"$known"
for target in "${chosen[@]}"; do
    grep -qFx -- "$target" <<<"$known" || die "$target is not a target, see --list"
done
if $is_total; then
    seconds=$(((seconds + ${#chosen[@]} - 1) / ${#chosen[@]}))
fi

echo "fuzz: --seed $seed, $seconds s for each of ${#chosen[@]} targets; logs are in target/fuzz"
if [[ -z ${FUZZ_CLASSPATH:-} ]]; then
    mvn -q -B -ntp -pl "$(printf '%s\n' "${chosen[@]%%:*}" | sort -u | paste -sd, -)" -am \
        test-compile dependency:build-classpath -Dmdep.outputFile=target/fuzz.classpath
fi
mkdir -p target/fuzz
failed=()
for target in "${chosen[@]}"; do
    log=target/fuzz/${target#*:}.log
    if search "$target" >"$log" 2>&1 && grep -aq '^Done .* runs' "$log"; then
        printf 'fuzz: %-80s %s\n' "$target" "$(grep -a '^Done .* runs' "$log")"
    else
        printf 'fuzz: %-80s FAILED\n' "$target"
        grep -av -m 40 '^INFO\|^#' "$log" || true
        failed+=("$target")
    fi
done
((${#failed[@]} == 0)) || { printf 'fuzz: failed with --seed %s: %s\n' "$seed" "${failed[*]}" && exit 1; }
