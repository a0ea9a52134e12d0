#!/usr/bin/env bash
# Lints the description of the HTTP API: the file that is named, or else the one that OpenApiTest got from a gateway.
# Needs Node.js 20.19 or later, and npm, which keeps Redocly in its own cache, outside the checkout.
set -euo pipefail
module=$(dirname "${BASH_SOURCE[0]}")/../gateway/http
description=${1:-$module/target/openapi.json}
[[ -f $description ]] || {
    echo "there is no $description; 'mvn verify' writes the gateway's" >&2
    exit 2
}

export REDOCLY_TELEMETRY=off REDOCLY_SUPPRESS_UPDATE_NOTICE=true
exec npx --yes --prefer-offline --ignore-scripts @redocly/cli@2.83.0 lint --config "$module/redocly.yaml" "$description"
