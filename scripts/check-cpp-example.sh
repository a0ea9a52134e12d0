#!/usr/bin/env bash
# Does what a user of the archive does: installs the C++ client, builds the example elsewhere, and trades against the web demo.
# Usage: check-cpp-example.sh [ARCHIVE [OPTIONS OF THE DEMO]]; the default is the archive that "mvn package" made.
set -euo pipefail

archives=("$(dirname "${BASH_SOURCE[0]}")"/../target/tallystick-*.tar.gz)
archive=$(realpath "${1:-${archives[0]}}")
scratch=$(mktemp -d)
demo=
trap '[[ -z $demo ]] || { kill "$demo" && wait "$demo"; } || true; rm -rf "$scratch"' EXIT
cd "$scratch"
mkdir release
tar -xzf "$archive" -C release --strip-components=1

cmake -S release/client/cpp -B client
cmake --build client
cmake --install client --prefix "$scratch/installed"
cp -r release/client/cpp/example maker
rm -r client release/client/cpp
cmake -S maker -B maker/build -DCMAKE_PREFIX_PATH="$scratch/installed"
cmake --build maker/build

release/bin/tally demo --web "${@:2}" >demo.log 2>&1 &
demo=$!
SECONDS=0
until settings=$(grep -so 'export TALLY_GATEWAY=.*' demo.log); do
    if ((SECONDS > 180)) || ! kill -0 "$demo"; then
        cat demo.log
        exit 1
    fi
    sleep 0.5
done
eval "$settings"
maker/build/market-maker --fills 5 --seconds 120
