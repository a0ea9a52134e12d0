#!/usr/bin/env bash
# Measures three nodes in network namespaces from a further one: directly, and through a binary gateway over TLS.
#
#   scripts/bench-namespaces.sh DIR ['BENCHMARK OPTIONS...']...
#
# The default benchmarks are 'rtt --rate 2000' and 'throughput --sessions 8'. DIR must be new, and gets runs, report and logs.
# NODE_SETTINGS has further settings, such as 'durability=memory threading=quiet'. TALLY names another launcher.
# It needs root. See docs/operating/benchmarking.md.
set -euo pipefail

self=$(realpath "${BASH_SOURCE[0]}")
tally=$(realpath "${TALLY:-${self%/*}/tally}")

die() {
    printf 'bench-namespaces: %s\n' "$*" >&2
    exit 1
}

if [[ ${1-} != --inside || $$ != 1 ]]; then
    if [[ ${1:--} == -* ]]; then
        sed -n '2,/^set /s/^# \{0,1\}//p' "$self"
        [[ ${1-} == -h || ${1-} == --help ]] || exit 2
        exit
    fi
    ((EUID == 0)) || die "namespaces and mounts need root"
    for program in unshare nsenter setpriv ip keytool; do
        command -v $program >/dev/null || die "$program is missing"
    done
    [[ ! -e $1 ]] || die "$1 exists: name a new directory"
    # This builds the checkout while there is a network.
    "$tally" --version
    out=$(realpath -m "$1")
    mkdir -p "$out/data" "$out/logs"
    trap 'rm -rf "$out/data"' EXIT
    # The kernel ends all processes of a namespace with its first one.
    setpriv --pdeathsig KILL unshare --net --mount --pid --fork --kill-child --mount-proc "$self" --inside "$out" "${@:2}" ||
        die "failed; the logs are in $out/logs"
    exit
fi

trap 'exit 130' INT TERM
cd "$2/data"
shift 2
(($# > 0)) || set -- 'rtt --rate 2000' 'throughput --sessions 8'
unset "${!TALLY_@}" "${!TALLYSTICK_@}"
export TALLY_TLS_PASSWORD=development
read -ra settings <<<"${NODE_SETTINGS-}"

# Machines 1 to 3 are nodes, 4 has the feed process and the gateway, and 5 is the client.
nodes=192.0.2.1:20000,192.0.2.2:20000,192.0.2.3:20000
feed=192.0.2.4:20009
gateway=192.0.2.4:9880
machines=()

on() {
    nsenter --target "${machines[$1]}" --net --mount --wd="$PWD" "${@:2}"
}

await() {
    local deadline=$((SECONDS + 180))
    until "$@" 2>/dev/null; do
        ((SECONDS < deadline)) || die "timed out: $*"
        sleep 0.2
    done
}

# Takes a machine and a metrics port.
is_ready() {
    grep -q ' 200' < <(on "$1" timeout 5 bash -c "exec 3<>/dev/tcp/127.0.0.1/$2 && printf 'GET /ready HTTP/1.0\r\n\r\n' >&3 && head -1 <&3")
}

# Takes a machine, the name of a log, and a command.
serve() {
    on "$1" setsid "$tally" "${@:3}" >"../logs/$2.log" 2>&1 &
}

ip link add name switch up type bridge
for n in 1 2 3 4 5; do
    unshare --net --mount bash -ec "mount -t tmpfs none /dev/shm; touch $n.up; exec sleep infinity" &
    machines[n]=$!
    await test -f $n.up
    ip link add name link$n up master switch type veth peer name eth0 netns "${machines[n]}"
    on $n ip -batch - <<<"link set lo up
        link set eth0 up
        address add 192.0.2.$n/24 dev eth0"
done

for name in nodes feed bench; do "$tally" keys new $name.key >/dev/null; done
bootstrap=$("$tally" keys new operator.key | grep -oE '[0-9a-f]{64}' | sed -n 1p)
for n in 1 2 3; do
    printf '%s\n' members=$nodes openNetwork=true privateNetwork=true folder=node-$n memberId=$((n - 1)) metrics=127.0.0.1:9100 nodeKey=nodes.key \
        "bootstrapKey=$bootstrap" "${settings[@]}" >node-$n.properties
    serve $n node-$n node run node-$n.properties
done
store=(-keystore gateway.p12 -storepass:env TALLY_TLS_PASSWORD)
keytool -genkeypair "${store[@]}" -keyalg EC -dname CN=gateway -ext "san=ip:${gateway%:*}" 2>../logs/keytool.log
keytool -exportcert "${store[@]}" -rfc >gateway.pem
for n in 1 2 3; do await is_ready $n 9100; done

on 4 "$tally" shell --members $nodes --key operator.key --timeout 60 >../logs/setup.log 2>&1 <<<"instrument add BENCH
    participant add BENCH
    keys register bench.key --participant BENCH --roles trade
    keys register feed.key --participant OPERATOR --client feed --roles view"
serve 4 feed feed --members $nodes --key feed.key --listen $feed --data feed --metrics 127.0.0.1:9100
serve 4 gateway binary --members $nodes --feed $feed --listen $gateway --tls-keystore gateway.p12 --metrics 127.0.0.1:9101
for port in 9100 9101; do await is_ready 4 $port; done

status=0 number=0
for benchmark; do
    read -ra words <<<"$benchmark"
    run=../$((++number))-${words[0]}
    bench=("$tally" bench "${words[@]}" --key bench.key --timeout 60)
    on 5 "${bench[@]}" --members $nodes --feed $feed --out "$run-direct" || status=1
    on 5 "${bench[@]}" --gateway tls://$gateway --tls-ca gateway.pem --out "$run-tls" || status=1
done
"$tally" bench report "${PWD%/*}"
exit $status
