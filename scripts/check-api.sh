#!/usr/bin/env bash
# Compares the supported Java API of this checkout with each release, using japicmp. docs/compatibility.md lists both.
# To add a release, add a row with its commit to the table of releases there.
#
#   --newest  compares with the newest release only, which has passed this check against the older ones
#   --list    prints the commits of the releases, oldest first
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

bin=${JAVA_HOME:+$JAVA_HOME/bin/}
releases=${TALLYSTICK_RELEASES:-$PWD/target/releases}

die() {
    printf 'check-api: %s\n' "$*" >&2
    exit 1
}

# Leaves the classes of a release in $releases/COMMIT.jar. Its own build generates the codecs. One javac, with the
# third-party jars of this checkout, compiles the rest in a fraction of Maven's time.
build() {
    local work=$releases/$1.work libraries
    libraries=$(find "$PWD/cli/target/lib" -name '*.jar' ! -name 'tallystick-*' | tr '\n' :)
    echo "check-api: compiling $1"
    rm -rf "$work"
    mkdir -p "$work"
    git archive "$1" | tar -x -C "$work"
    cd "$work"
    mvn -B -q -pl codecs -Denforcer.skip generate-sources
    find . -name '*.java' \( -path '*/src/main/java/*' -o -path '*/generated-sources/*' \) |
        grep -vE '^./test-support/|/tallystick/(terminal|perf|examples)/' >sources
    "${bin}javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-Xms512m --release 17 -proc:none -nowarn -encoding UTF-8 \
        -cp "$libraries" -sourcepath perf/src/main/java -d classes @sources
    "${bin}jar" -c0f classes.jar -C classes .
    mv classes.jar "$releases/$1.jar"
    rm -rf "$work"
}

# shellcheck disable=SC2016 # The backticks are Markdown.
commits=$(sed -nE 's/^\| `([0-9a-f]{7,40})` \| [0-9].*/\1/p' docs/compatibility.md)
[[ -n $commits ]] || die "docs/compatibility.md lists no release"
case ${1-} in
    --list) echo "$commits" && exit ;;
    --newest) commits=${commits##*$'\n'} ;;
    ?*) die "unknown option $1: expected --newest or --list" ;;
esac
jars=()
for commit in $commits; do
    jars+=("$releases/$commit.jar")
    [[ -f $releases/$commit.jar ]] || git cat-file -e "$commit^{commit}" 2>/dev/null ||
        die "the Git history lacks release $commit. In a shallow clone, run: git fetch --unshallow"
done

# Builds this checkout if it is out of date.
scripts/tally --version

for commit in $commits; do
    [[ -f $releases/$commit.jar ]] || build "$commit" &
done
status=0
mvn -B -q -N -Pjapicmp dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/japicmp.classpath || status=$?
wait
((status == 0)) || die "Maven could not resolve japicmp"
for commit in $commits; do
    [[ -f $releases/$commit.jar ]] || die "release $commit did not compile; its sources are in $releases/$commit.work"
done

exec "${bin}java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m -cp "$(<target/japicmp.classpath)" scripts/api/ApiCheck.java "${jars[@]}"
