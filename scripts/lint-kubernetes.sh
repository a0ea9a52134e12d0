#!/usr/bin/env bash
# Checks the Helm chart, the alert rules and the Compose file. It leaves their `tally` commands in
# target/kubernetes/commands.jsonl, which HelmChartTest parses.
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

# Takes a word that the error message must have, and the arguments of `helm template`.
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

# Takes a word that the one warning must have, and values.
warns() {
    helm template ex "$chart" "${key[@]}" --set "$2" >"$out/warned.yaml"
    has 1 "^# WARNING: .*$1" warned
}

render default
has 0 WARNING default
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
has 2 'preStop: .*sleep, "10"' default
has 1 'terminationGracePeriodSeconds: 70' all
has 0 externalTrafficPolicy default
has 1 'externalTrafficPolicy: Local' all
has 1 '"--restored-at=2026-03-01T09:30:00Z"' all
has 4 'ephemeral-storage: ' default
has 0 'TALLY_BACKUP\|ReadWriteMany' default
has 2 ReadWriteMany all
has 4 'mountPath: /backups/1, readOnly' all
has 1 'minReadySeconds: 45' default
has 1 '- register-gateway$' default
has 0 'roles=.*\(admin\|money\)' default
has 0 9880 default
has 5 '- await-key$' default
has 1 '- check-backup$' default
has 0 'check-backup\|NoBackup' least
has 1 'args: \["binary",.*"--tls-keystore=/keys/keystore.p12"' all
has 1 'protocol: TCP, port: 9880' all
has 1 'sizeLimit: 1232Mi' all
has 0 subPath all

has 1 'args: \["gateway",.*"--sealer=0=ex-record-0.default.svc.cluster.local:20080"' default
has 1 'args: \["gateway",.*"--sealer=0=ex-record-0\..*"--sealer=1=ex-record-1\.' all
has 2 'args: \["seal",.*"--listen=0.0.0.0:20080"' all
has 2 'name: seal, port: 20080' all
has 1 'protocol: TCP, port: 20080' all
for value in seal.enabled=false gateway.enabled=false gateway.proofs=false 'gateway.extraArgs={--seal=/mnt/seal}' \
    'gateway.extraArgs={--seal,/mnt/seal}' 'gateway.extraArgs={--sealer=elsewhere:1}'; do
    render no-proofs --set "$value"
    has 0 20080 no-proofs
done

helm template ex "$chart" "${key[@]}" --set binary.enabled=true,binary.allowPlain=true --show-only templates/binary.yaml >"$out/binary.yaml"
has 1 '"--allow-plain"' binary
has 0 secret binary
has 3 '^kind: \(Deployment\|Service\|PodDisruptionBudget\)$' binary
refuses binary.tlsSecret ex "$chart" "${key[@]}" --set binary.enabled=true
warns binary.resources.limits.memory binary.enabled=true,binary.tlsSecret=tls,binary.maxClients=1000

render explicit --set fix.service.type=LoadBalancer,fix.allowPlain=true,node.heap=16g,node.resources.limits.memory=20G \
    --set 'gateway.service.type=NodePort,gateway.url=https://example.com,gateway.trustedProxies={10.0.0.1}' \
    --set gateway.resources.limits.ephemeral-storage=1Gi --set-json 'setup.gatewayRoles=[]'
has 0 WARNING explicit
has 2 'ephemeral-storage: ' explicit
has 0 'register-gateway\|--client=gateway' explicit

has 1 'whenUnsatisfiable: ScheduleAnyway' default
has 0 'DoNotSchedule\|nodeAffinity\|ClusterRole\|name: restore' default
zones='node.replicas=5,node.zones={a,b,c},node.settings.preferredSite=a'
render zones --set "$zones"
for line in DoNotSchedule 'maxSkew: 2' 'minDomains: 4' 'values: \["a","b","c"\]' 'values: \["a","b"\]' 'values: \["c"\]' \
    'preferredSite=a$' '"run","/tmp/node.properties"' 'mountPath: /account' '^kind: ClusterRole$'; do
    has 1 "$line" zones
done
has 4 '^  maxUnavailable: 1$' zones
javac -Xlint:all -Werror -d "$out/classes" "$chart"/files/*.java
render pinned --set "$zones" --set-json 'node.settings.site="a,a,b,b,c"'
has 1 ' site=a,a,b,b,c$' pinned
has 0 'ClusterRole\|LearnSite' pinned
refuses node.replicas ex "$chart" "${key[@]}" --set "$zones,node.replicas=1"

render restore --set restore.id=drill,backup.shared=true
has 0 take-over restore
# Restored members compare their restore points before any is ready. The second Service is the sealer's.
has 1 'podManagementPolicy: Parallel' restore
has 2 'publishNotReadyAddresses: true' restore
has 1 'mountPath: /restore, readOnly: true' restore
has 1 'claimName: "ex-backup-0"' restore
render takeover --set "$zones,shards=2,restore.id=fire,restore.takeOver=true,restore.shards={1}" --set-json 'restore.claim="copy-{shard}"'
for line in '"backup","restore"' '"--shard=1","--take-over"' 'mountPath: /restore, readOnly: false' 'claimName: "copy-1"' \
    'replicas: 0' '^# WARNING: .*restore.id'; do
    has 1 "$line" takeover
done
refuses restore.claim ex "$chart" "${key[@]}" --set restore.id=drill

# `helm upgrade --reuse-values` puts the installed release's defaults in place of the chart's.
rm -rf "$out/reused"
cp -r "$chart" "$out/reused"
git show "708ced8:$chart/values.yaml" >"$out/reused/values.yaml"
chart=$out/reused render reused
has 1 '"--participant=OPERATOR","--client=gateway","--roles=admin,view,trade,risk,market,money"' reused
has 0 register-gateway reused
has 0 9880 reused
has 1 'args: \["gateway",.*"--sealer=0=' reused
has 2 'preStop: .*sleep, "10"' reused

for name in gateway fix; do
    for type in LoadBalancer NodePort; do
        refuses "$name.tlsSecret" ex "$chart" "${key[@]}" --set "$name.service.type=$type"
    done
done
refuses gateway.tlsSecret ex "$chart" "${key[@]}" --set 'gateway.service.type=NodePort,gateway.trustedProxies={10.0.0.1}'
for name in node gateway fix feed backup seal relay; do
    warns "$name.resources.limits.memory" "shards=2,$name.heap=16g"
done
for value in heap=6000m resources.limits.memory=4.2Gi resources.limits.memory=4000000000; do
    warns node.resources.limits.memory "node.$value"
done
refuses keys.bootstrap ex "$chart"
refuses "release's name" 1ex "$chart" "${key[@]}"
for value in shard=2 shards=0 node.replica=3 node.replicas=2 node.heap=4GB node.storage.size=much \
    node.resources.limits.cpu=2 node.settings.whenEmpty=start node.settings.threading=fast gateway.url=example.com \
    backup.retention=long 'node.zones={a,b}' 'node.zones={a,a,b}' node.settings.preferredSite=a 'node.settings.site=a\,b' \
    restore.takeOver=true 'restore.shards={1}' 'restore.extraArgs={--dry-run}' \
    fix.service.externalTrafficPolicy=Local gateway.restoredAt=yesterday setup.gatewayParticipant=OPERATOR; do
    name=${value%%=*}
    refuses "${name##*.}" ex "$chart" "${key[@]}" --set "$value"
done

promtool check rules --lint-fatal "$chart/files/alerts.yaml"
promtool test rules scripts/kubernetes/alerts-test.yaml
docker-compose --file compose.yaml --profile admin config --quiet
docker-compose --file compose.yaml config | sed -n '/^  gateway:/,/^  [a-z]/p' >"$out/compose-gateway.yaml"
has 1 'TALLY_KEY: /keys/gateway.key' compose-gateway
has 0 'source: keys$' compose-gateway
docker-compose --file compose.yaml config | sed -n '/^  binary:/,/^  [a-z]/p' >"$out/compose-binary.yaml"
has 1 'host_ip: 127.0.0.1' compose-binary
has 0 'source: .*keys$\|allow-plain' compose-binary
cp compose.yaml "$out/compose.yaml"
has 3 '^ *sync ' compose

# Its start fails if the manual has lost a block of commands that the trials run.
scripts/guest/trial --help >/dev/null

sed -n 's/^ *\(args\|command\): \(\[".*\]\)$/\2/p' "$out"/{default,all,least,takeover}.yaml compose.yaml | sort -u >"$out/commands.jsonl"
