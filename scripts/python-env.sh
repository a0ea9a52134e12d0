#!/usr/bin/env bash
# Prints the folder of a Python environment with the linters, and with all that client/python and its tests need.
# Installs it under target/ where it is missing or out of date, with micromamba or else with pip.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

environment=$PWD/target/python
packages=(ruff==0.16.9 mypy==2.3.0 httpx==0.28.1 websocket-client==1.9.2 'pandas==3.0.*' 'pandas-stubs==3.0.*' pytest pip setuptools wheel)

if [[ ! -f $environment/installed || $(<"$environment/installed") != "${packages[*]}" ]]; then
    rm -rf "$environment"
    if command -v micromamba >/dev/null; then
        micromamba create -q -y -p "$environment" -c conda-forge "${packages[@]}" matplotlib-base
    else
        python3 -m venv "$environment"
        "$environment/bin/pip" install -q "${packages[@]}" matplotlib
    fi >&2
    echo "${packages[*]}" >"$environment/installed"
fi
echo "$environment"
