#!/usr/bin/env bash
# Checks what "mvn package" leaves for users: the unpacked archive, and the folders of jars in the checkout.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

java=${JAVA_HOME:+$JAVA_HOME/bin/}java

die() {
    printf 'check-archive: %s\n' "$*" >&2
    exit 1
}

version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' bom/pom.xml)
archives=(target/tallystick-*.tar.gz)
[[ ${archives[*]} == "target/tallystick-$version.tar.gz" ]] || die "expected only the archive of $version, found ${archives[*]}"
unpacked=$(mktemp -d)
trap 'rm -rf "$unpacked"' EXIT
tar -xzf "${archives[0]}" -C "$unpacked" --strip-components=1
chmod 755 "$unpacked"

diff -rq "$unpacked/lib" cli/target/lib || die "cli/target/lib differs from the archive's lib"
[[ $("$java" -jar cli/target/tally.jar --version) == "tally $version"$'\n'* ]] || die "cli/target/tally.jar is not version $version"
chart=scripts/kubernetes/tallystick
diff -rq "$chart" "$unpacked/$chart" || die "the archive's Helm chart is incomplete"
diff -rq -x '.clang-*' -x build -x codecs client/cpp "$unpacked/client/cpp" || die "the archive's C++ client is incomplete"
diff -rq codecs/target/cpp "$unpacked/client/cpp/codecs" || die "the archive's C++ codecs are incomplete"

scripts/check-venue.sh "$unpacked"

cd "$unpacked"
[[ $(bin/tally --version) == "tally $version"$'\n'* ]] || die "bin/tally is not version $version"
grep -qxF "appVersion: $version" "$chart/Chart.yaml" || die "the Helm chart is not for version $version"
grep -qF "project(Tallystick VERSION $version " client/cpp/CMakeLists.txt || die "the C++ client is not version $version"
grep -qxF "version = \"$version\"" client/python/pyproject.toml || die "the Python package is not version $version"

for jar in lib/tallystick-*.jar; do
    "${JAVA_HOME:+$JAVA_HOME/bin/}jar" -xf "$jar" META-INF/MANIFEST.MF
    name=$(basename "$jar" "-$version.jar")
    grep -qF "Automatic-Module-Name: ${name//-/.}" META-INF/MANIFEST.MF || die "$jar lacks its Automatic-Module-Name"
done
"$java" --module-path "$(printf '%s:' lib/tallystick-*.jar)" --validate-modules || die "two jars share a package"

links=0
missing=()
while IFS=: read -r page link; do
    links=$((links + 1))
    [[ -e $(dirname "$page")/${link#](} ]] || missing+=("$page: ${link#](};")
done < <(grep -roE --include='*.md' '\]\([^)# ]+' . | grep -vE '\]\([a-z]+:')
((links > 0 && ${#missing[@]} == 0)) || die "the manual links to files that cli/src/assembly/archive.xml does not pack: ${missing[*]-}"
echo "check-archive: version $version; all $links relative links of the manual resolve"

# Only benchmarks load lib/bench. Servers have the class path of tally.jar's manifest, or lib/*.
"${JAVA_HOME:+$JAVA_HOME/bin/}jar" -xf tally.jar META-INF/MANIFEST.MF
class_path="$(tr -d ' \r\n' <META-INF/MANIFEST.MF) $(echo lib/*.jar)"
[[ ! $class_path =~ lib/(bench|jmh|jopt|commons-math|exchange-core|collections|chronicle|disruptor|eclipse|lz4) ]] ||
    die "${BASH_REMATCH[0]} is on the class path of the servers"
bench=(bin/tally bench engine --profile equity --rounds 1 --count 1000 --resting 0 --instruments 0 --clear 2)
"${bench[@]}" >bench.log || die "the benchmark of the engine failed: $(<bench.log)"
# JMH exits with 0 when its fork fails.
[[ $(bin/tally bench jmh insert) == *'Result "'* ]] || die "JMH measured nothing"
rm -r lib/bench
[[ $("${bench[@]}" 2>&1) == *'lib/bench, which are missing'* ]] || die "a benchmark does not report that lib/bench is missing"

bin/tally demo --count 4000 --durability memory

# A program with only lib/* logs warnings to standard error, and nothing else.
echo 'class Log { public static void main(String[] a) {
    var log = org.slf4j.LoggerFactory.getLogger("user"); log.debug("hidden"); log.warn("shown"); } }' >"$unpacked/Log.java"
[[ -z $("$java" -cp "$unpacked/lib/*" "$unpacked/Log.java" 2>"$unpacked/log") ]]
[[ $(grep ' user: ' "$unpacked/log") == *'Z WARN user: shown' && $(<"$unpacked/log") != *hidden* ]]
