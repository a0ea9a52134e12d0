#!/usr/bin/env bash
# Checks format and lint of client/cpp, and that every generated C++ codec compiles. Maven must have generated them.
#
#   --codecs  checks only the codecs
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

cpp=$PWD/client/cpp
codecs=$PWD/codecs/target/cpp
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

printf '#include "%s"\n' "$codecs"/*/*.h | "${TALLYSTICK_CXX:-g++}" -std=c++17 -Wall -Wextra -Werror -fsyntax-only -x c++ -
[[ ${1:-} != --codecs ]] || { echo "the C++ codecs compile" && exit; }

clang-format --dry-run --Werror "$cpp"/include/tallystick/*.h "$cpp"/{src,tests,example}/*.{h,cpp}

# One translation unit, because the headers cost most. Its name makes the static analyzer look into the included sources.
all=$scratch/UnifiedSource.cpp
{
    printf '#include "%s" // NOLINT(bugprone-suspicious-include)\n' "$cpp"/{src,tests}/*.cpp
    printf '#define main exampleMain\n#include "%s" // NOLINT(bugprone-suspicious-include)\n' "$cpp/example/main.cpp"
} >"$all"
clang-tidy --quiet --config-file="$cpp/.clang-tidy" "$all" -- -std=c++17 -Wall -Wextra -Wconversion -Wshadow \
    -I"$cpp"/{include,src,example} -isystem "$codecs" -Xclang -analyzer-config -Xclang mode=shallow,max-nodes=5000

shim=cluster-node/system-tests/src/test/cpp/stalled_disk.cpp
clang-format --dry-run --Werror --style="file:$cpp/.clang-format" "$shim"
clang-tidy --quiet --config-file="$cpp/.clang-tidy" "$shim" -- -std=c++17 -Wall -Wextra
echo "clang-format and clang-tidy found nothing, and the C++ codecs compile"
