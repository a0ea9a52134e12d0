#!/usr/bin/env bash
# Simulates a venue of two shards under faults, and prints how often each command and fault occurred. See docs/internals/simulator.md.
#
#   scripts/simulate-venue.sh --seeds 10000            short runs, dense with faults
#   scripts/simulate-venue.sh --seeds 20 --years 10    long runs
#   scripts/simulate-venue.sh --seed 7 --story         one run, with its steps and events
#
#   --seed N             the first seed; default: 1
#   --seeds N            how many; default: 1
#   --years N, --days N  the length of each run; default: a short run
#   --threads N          default: one for each core
#   --without FIX        switches a safeguard off, such as CLOCK_GUARD; may be repeated
#   --engines-only       leaves out the readers and the record, which is faster
#   --steps 'STEP ...'   plays these steps, as a failure prints them; @FILE reads them from a file
#   --story              prints each step and its events, and does not shrink a failure
#
# Exit code: 0 if nothing was found, 1 if a property was broken, 2 for a bad option or a failed build.
set -euo pipefail

if [[ " $* " == *" --help "* || " $* " == *" -h "* ]]; then
    sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit
fi

root=$(CDPATH='' cd -- "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
target=$root/venue-simulator/target
libraries=$target/class-path.txt
if [[ ! -f $libraries || -n $(find "$root" \( -name target -o -name .git \) -prune -o \
    -newer "$libraries" \( -name pom.xml -o -name '*.java' -o -path '*/src/main/resources/*' \) -print) ]]; then
    echo "simulate-venue: building" >&2
    mvn -q -B -f "$root/pom.xml" -pl venue-simulator -am package -DskipTests >&2 || exit 2
    touch "$libraries"
fi

exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -ea -XX:+UseParallelGC -XX:FreqInlineSize=80 -XX:-OmitStackTraceInFastThrow \
    --add-opens=java.base/{jdk.internal.misc,java.util.zip,sun.nio.ch}=ALL-UNNAMED -Dslf4j.internal.verbosity=ERROR \
    -cp "$target/test-classes:$(<"$libraries")" org.tallystick.simulation.Campaign "$@"
