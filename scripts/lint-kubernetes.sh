#!/usr/bin/env bash
# Checks the Helm chart, the alert rules and the Compose file. It leaves their `tally` commands in
# target/kubernetes/commands.jsonl, which DocumentedCommandsTest parses.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

tools=$(scripts/kubernetes/tools.sh lint)
PATH=$tools:$PATH
chart=scripts/kubernetes/tallystick
out=target/kubernetes
key=(--set-string "keys.bootstrap[0]=$(printf 'a%063d' 0)")
mkdir -p "$out"

render() {
    local name=$1
    shift
    helm lint --quiet --strict "$chart" "${key[@]}" "$@"
    helm template ex "$chart" "${key[@]}" "$@" >"$out/$name.yaml"
}

# Takes a word that the refusal must have, and the arguments of `helm template`.
refuses() {
    local word=$1 answer
    shift
    if answer=$(helm template "$@" 2>&1) || [[ $answer != *"$word"* ]]; then
        echo "helm template $*: expected a refusal that names $word, and got: ${answer:0:400}" >&2
        exit 1
    fi
}

# Takes a count, a pattern and the name of a rendering.
has() {
    [[ $(grep -c -- "$2" "$out/$3.yaml") == "$1" ]] || {
        echo "$out/$3.yaml: expected $1 lines with $2" >&2
        exit 1
    }
}

render default
render all --values scripts/kubernetes/all-values.yaml
render least --set node.replicas=1,feed.replicas=1 \
    --set "$(printf '%s.enabled=false,' setup terminal gateway fix backup seal networkPolicy)"
has 1 '^kind: StatefulSet' default
has 0 '"relay"' default
has 1 'args: \["gateway",.*"--metrics=0.0.0.0:9100"' default
has 6 'name: metrics, containerPort: 9100' default
has 2 '^kind: StatefulSet' all
has 1 'args: \["shards","relay"' all
has 2 'snapshotLogLength=268435456$' all
has 0 'helm.sh/hook' all
has 1 '^kind: Deployment' least

refuses keys.bootstrap ex "$chart"
refuses "release's name" 1ex "$chart" "${key[@]}"
for value in shard=2 shards=0 node.replica=3 node.replicas=2 node.heap=4GB node.storage.size=much \
    node.resources.limits.cpu=2 node.settings.whenEmpty=start node.settings.threading=fast gateway.url=example.com \
    backup.retention=long; do
    name=${value%%=*}
    refuses "${name##*.}" ex "$chart" "${key[@]}" --set "$value"
done

promtool check rules --lint-fatal "$chart/files/alerts.yaml"
promtool test rules scripts/kubernetes/alerts-test.yaml
docker-compose --file compose.yaml config --quiet

sed -n 's/^ *\(args\|command\): \(\[".*\]\)$/\2/p' "$out"/{default,all,least}.yaml compose.yaml | sort -u >"$out/commands.jsonl"
