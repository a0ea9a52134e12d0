#!/usr/bin/env bash
# Compares the Java API of this checkout with the names that the user docs of the newest release teach, using japicmp.
# That release is the last one in the table of docs/compatibility.md.
#
#   --release  only prints the commit of that release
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
commit=$(sed -nE 's/^\| [0-9.]+[^|]* \| `([0-9a-f]{7,40})` \|.*/\1/p' docs/compatibility.md | tail -n 1)
[[ -n $commit ]] || die "docs/compatibility.md lists no release"
case ${1-} in
    --release) echo "$commit" && exit ;;
    ?*) die "unknown option $1: expected --release" ;;
esac
git cat-file -e "$commit^{commit}" 2>/dev/null ||
    die "the Git history lacks release $commit. In a shallow clone, run: git fetch --unshallow"

# Builds this checkout if it is out of date.
scripts/tally --version

[[ -f $releases/$commit.jar ]] || (build "$commit")
mvn -B -q -N -Pjapicmp dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/japicmp.classpath
git grep -h '' "$commit" -- README.md docs/start.md docs/{clients,trading,operating,reference}/'*.md' >target/taught.md
git grep -h '' "$commit" -- 'client/examples/src/main/*.java' >target/taught-examples.txt

exec "${bin}java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m -cp "$(<target/japicmp.classpath)" \
    scripts/api/ApiCheck.java "$releases/$commit.jar" target/taught.md target/taught-examples.txt
