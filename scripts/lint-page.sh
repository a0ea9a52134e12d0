#!/usr/bin/env bash
# Checks the format and the lint of the trading page. With --write, fixes what it can.
# Needs npm, which keeps Biome in its own cache, outside the checkout.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../gateway/http"

exec npx --yes --prefer-offline --ignore-scripts @biomejs/biome@2.6.11 check --error-on-warnings "$@"
