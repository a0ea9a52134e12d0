#!/usr/bin/env bash
# Builds the C++ client and its tests in target/cpp, with warnings as errors and the sanitizers. Then it installs the client
# there, and builds the example with find_package. Only what has changed is compiled, and concurrent calls take turns.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

out=$PWD/target/cpp
mkdir -p "$out"
exec 9>"$out/lock"
flock 9

flags='-Wall -Wextra -Wpedantic -Wconversion -Wshadow -Werror -fsanitize=address,undefined -fno-sanitize-recover=all'
options=(-DCMAKE_CXX_COMPILER="${TALLYSTICK_CXX:-g++}" -DCMAKE_CXX_FLAGS="$flags" -DCMAKE_BUILD_TYPE=None
    -DCMAKE_CXX_STANDARD=17 -DCMAKE_CXX_EXTENSIONS=OFF --log-level=WARNING
    # Older sanitizers crash at random in a position-independent program, on kernels with 32 bits of address randomization.
    -DCMAKE_EXE_LINKER_FLAGS=-no-pie)
cmake -S client/cpp -B "$out/client" "${options[@]}" -DTALLYSTICK_TESTS=ON
cmake --build "$out/client"
cmake --install "$out/client" --prefix "$out/installed" >/dev/null
cmake -S client/cpp/example -B "$out/example" "${options[@]}" -DCMAKE_PREFIX_PATH="$out/installed" -DCMAKE_REQUIRE_FIND_PACKAGE_Tallystick=ON
cmake --build "$out/example"
