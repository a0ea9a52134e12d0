#!/usr/bin/env bash
# Lints the description of the HTTP API: the files that are named, or else those that the tests got from a gateway
# of one cluster and from one of shards.
# Needs Node.js 20.19 or later, and npm, which keeps Redocly in its own cache, outside the checkout.
set -euo pipefail
module=$(dirname "${BASH_SOURCE[0]}")/../gateway/http
descriptions=("$@")
(($#)) || descriptions=("$module/target/openapi.json" "$module/target/openapi-shards.json")
for description in "${descriptions[@]}"; do
    [[ -f $description ]] || {
        echo "there is no $description; 'mvn verify' and 'mvn verify -Pslow' write the gateway's" >&2
        exit 2
    }
done

export REDOCLY_TELEMETRY=off REDOCLY_SUPPRESS_UPDATE_NOTICE=true
exec npx --yes --prefer-offline --ignore-scripts @redocly/cli@2.83.0 lint --config "$module/redocly.yaml" "${descriptions[@]}"
