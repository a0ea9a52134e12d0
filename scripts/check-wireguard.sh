#!/usr/bin/env bash
# Tries the firewall and the tunnel of docs/operating/network.md, as the page has them, in namespaces of its own.
# Machines 1 to 3 are nodes, 4 has the feed process, 5 the binary gateway, and 9 is a customer outside the tunnel.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
export PATH=$root/scripts:$PATH

die() {
    printf 'check-wireguard: %s\n' "$*" >&2
    exit 1
}

if [[ ${1-} != --inside || $$ != 1 ]]; then
    (($# == 0)) || die "it takes no arguments; see docs/operating/network.md"
    ((EUID == 0)) || die "namespaces and mounts need root"
    for program in unshare nsenter setpriv ip nft wg wg-quick openssl keytool; do
        command -v $program >/dev/null || die "$program is missing"
    done
    # This builds the checkout while there is a network.
    tally --version
    work=$(mktemp -d)
    # The kernel ends all processes of a namespace with its first one.
    setpriv --pdeathsig KILL unshare --net --mount --pid --fork --kill-child --mount-proc "$root/scripts/check-wireguard.sh" --inside "$work" ||
        die "the logs are in $work"
    rm -rf "$work"
    exit
fi

trap 'exit 130' INT TERM
cd "$2"
umask 077
unset "${!TALLY_@}" "${!TALLYSTICK_@}"
export TALLY_JAVA_OPTS="-Daeron.mtu.length=1344 -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xshare:auto"
export TALLY_TLS_PASSWORD=development
nodes=10.8.0.1:20000,10.8.0.2:20000,10.8.0.3:20000
inside=(1 2 3 4 5)
orders=400
machines=()

block() {
    awk -v fence='```'"$1" 'inside && /^```/ { exit } inside; $0 == fence { inside = 1 }' "$root/docs/operating/network.md"
}

on() {
    nsenter --target "${machines[$1]}" --net --mount --wd="$PWD" "${@:2}"
}

await() {
    local deadline=$((SECONDS + 180))
    until "$@" >>await.log 2>&1; do
        ((SECONDS < deadline)) || die "timed out: $*"
        sleep 0.2
    done
}

# Takes a machine, a page of its metrics port, and a pattern.
serves() {
    grep -q "$3" < <(on 5 timeout 5 bash -c "exec 3<>/dev/tcp/10.8.0.$1/9100 && printf 'GET $2 HTTP/1.0\r\n\r\n' >&3 && cat <&3")
}

count() {
    on "$1" nft list counter ip watch "$2" | awk '$1 == "packets" { print $2 }'
}

has_counted() {
    (($(count "$1" "$2") >= $3))
}

expect_none() {
    [[ $(count "$1" "$2") == 0 ]] || die "machine $1 has counted $(count "$1" "$2") packets as $2"
}

add_machine() {
    unshare --net --mount bash -ec "for dir in /run /dev/shm /etc/wireguard; do mount -t tmpfs none \$dir; done; touch $1.up; exec sleep infinity" &
    machines[$1]=$!
    await test -f "$1.up"
    ip link add name "link$1" up master underlay type veth peer name eth0 netns "${machines[$1]}"
    on "$1" ip -batch - <<<"link set lo up
        link set eth0 up
        address add 192.0.2.$1/24 dev eth0"
    # The first chain comes before the kernel joins fragments, and the second after the firewall.
    on "$1" nft -f - <<<"table ip watch {
        $(printf 'counter %s {}\n' encrypted plain fragment inner_fragment probe probe_passed)
        chain arriving {
            type filter hook prerouting priority -450
            iifname eth0 ip frag-off & 0x3fff != 0 counter name fragment
            iifname wg0 ip frag-off & 0x3fff != 0 counter name inner_fragment accept
            iifname eth0 udp sport 51820 udp dport 51820 counter name encrypted accept
            iifname eth0 ip saddr 192.0.2.9 tcp dport 9880 accept
            iifname eth0 ip daddr 192.0.2.9 tcp sport 9880 accept
            iifname eth0 ip saddr != 192.0.2.9 counter name plain
            ip saddr 192.0.2.9 meta mark set 1
            ip saddr 10.8.0.5 udp dport 20001-20003 meta mark set 1
            meta mark 1 counter name probe
        }
        chain admitted {
            type filter hook input priority 10
            meta mark 1 counter name probe_passed
        }
    }"
}

build_network() {
    local n peer
    # A snooping bridge sends IGMP of its own.
    ip link add name underlay up type bridge mcast_snooping 0
    for n in "${inside[@]}" 9; do add_machine "$n"; done
    for n in "${inside[@]}"; do on "$n" bash -c "$(block sh)" >"$n.public"; done
    for n in "${inside[@]}"; do
        {
            block ini | sed "/^\[Peer]/,\$d; s|10.8.0.1/|10.8.0.$n/|"
            for peer in "${inside[@]}"; do
                ((peer == n)) || block ini | sed "1,/^$/d; s|\.2\([:/]\)|.$peer\1|; s|ITS-PUBLIC-KEY|$(<"$peer.public")|"
            done
        } | on "$n" tee /etc/wireguard/wg0.conf >/dev/null
        block nft | on "$n" nft -f -
        on "$n" wg-quick up wg0 >"wireguard-$n.log" 2>&1 || die "$(<"wireguard-$n.log")"
    done
}

start_node() {
    on "$1" bash -c "tally node run node-$1.properties & echo \$! >node-$1.pid" >>"node-$1.log" 2>&1
}

start_exchange() {
    local n bootstrap
    for n in nodes feed alice; do tally keys new $n.key >/dev/null; done
    bootstrap=$(tally keys new operator.key | grep -oEm1 '[0-9a-f]{64}')
    for n in 1 2 3; do
        printf '%s\n' "$(block properties)" "folder=node-$n" "memberId=$((n - 1))" "metrics=10.8.0.$n:9100" nodeKey=nodes.key \
            "bootstrapKey=$bootstrap" warmUp=off heartbeatTimeout=2s >"node-$n.properties"
        start_node $n
    done
    local store=(-keystore gateway.p12 -storepass:env TALLY_TLS_PASSWORD)
    keytool -genkeypair "${store[@]}" -keyalg EC -dname CN=gateway -ext san=ip:192.0.2.5 2>keytool.log
    keytool -exportcert "${store[@]}" -rfc >gateway.pem
    for n in 1 2 3; do await serves $n /ready ' 200'; done
    on 4 tally shell --members $nodes --key operator.key --timeout 60 >setup.log 2>&1 <<<"instrument add ABC
        participant add ALICE
        keys register alice.key --participant ALICE --roles trade
        keys register feed.key --participant OPERATOR --client feed --roles view"
    start_server 4 feed
    start_server 5 binary
    for n in 4 5; do await serves $n /ready ' 200'; done
}

start_server() {
    on "$1" env nodes=$nodes bash -c "$(grep "^tally $2 " "$root/docs/operating/network.md") --metrics 10.8.0.$1:9100 --open-network" >"$2.log" 2>&1 &
}

customer() {
    on 9 timeout 300 tally "$@" --gateway tls://192.0.2.5:9880 --tls-ca gateway.pem --key alice.key --timeout 60
}

# Sends a Hello for the public feed, and expects a snapshot with the orders. The gateway ends a silent connection.
reads_public_feed() {
    { printf '\0\0\0\x50\xeb\x50\x40\0\1\0\xca\2\0\0\xff\xff\xff\xff\3\0\2' && head -c 59 /dev/zero; } |
        on 9 timeout 30 openssl s_client -quiet -verify_return_error -CAfile gateway.pem 192.0.2.5:9880 >public.bin || true
    grep -q ABC public.bin && (($(wc -c <public.bin) > 20 * orders))
}

find_leader() {
    for leader in 1 2 3; do
        if serves $leader /metrics '^tallystick_cluster_role.* 2$'; then return; fi
    done
    return 1
}

trade() {
    local n client
    for ((n = 1; n <= orders; n++)); do
        echo "buy $n ABC at 10.05"
        ((n != orders / 2)) || await test -f killed
    done | customer shell >orders.log 2>&1 &
    client=$!
    await find_leader
    await grep -q 'buy 50 ABC' orders.log
    kill -KILL "$(<"node-$leader.pid")"
    touch killed
    wait $client || die "the customer failed: $(tail -n 3 orders.log)"
    start_node "$leader"
    await serves "$leader" /ready ' 200'
    customer order open --json >open.json
    [[ $(grep -oP '"quantity":"\K\d+' open.json | sort -n) == "$(seq $orders)" ]] || die "open.json does not have each order once"
    customer book ABC --once >book.log
    customer watch --once >view.log
    grep -qw $((orders * (orders + 1) / 2)) < <(tr -d , <book.log) || die "book.log lacks the orders"
    grep -q 10.05 view.log || die "view.log lacks the orders"
    await reads_public_feed
    # One transaction with many events makes the longest datagrams.
    customer order mass-cancel ABC >cancel.log
    echo "$orders orders over TLS, each booked once; the leader on machine $leader was killed, and has rejoined"
}

check_ports() {
    local n port
    for n in 1 2 3 4; do
        on 9 ip route add "10.8.0.$n" via "192.0.2.$n"
        for port in {192.0.2,10.8.0}.$n/{20000,20001,20002,20003,20004,20009,40000}; do on 9 bash -c "echo >/dev/udp/$port"; done
        for port in 10.8.0.$n/{20001..20003}; do on 5 bash -c "echo >/dev/udp/$port"; done
        for port in {192.0.2,10.8.0}.$n/{9100,20000,20009}; do
            if on 9 timeout 0.5 bash -c "exec 3<>/dev/tcp/$port"; then die "the customer has reached $port"; fi
        done
        await has_counted $n probe 23
        expect_none $n probe_passed
    done
    echo "the customer reaches no port of a node or feed process, and the gateway no Raft port"
}

check_packets() {
    local n
    for n in "${inside[@]}"; do
        has_counted "$n" encrypted 100 || die "machine $n has not used the tunnel"
        expect_none "$n" plain
        expect_none "$n" fragment
        ((n == 4)) || expect_none "$n" inner_fragment
        echo "machine $n: $(count "$n" encrypted) WireGuard packets, no others; $(count "$n" inner_fragment) fragments inside the tunnel"
    done
}

check_tunnel_down() {
    on 5 ip route add default via 192.0.2.9
    on 5 ip link set wg0 down
    if on 5 bash -c 'echo >/dev/udp/10.8.0.1/20000' 2>/dev/null; then die "a datagram has left without the tunnel"; fi
    expect_none 9 plain
    # Without the firewall it does leave, so the check can fail.
    on 5 nft delete table inet tallystick
    on 5 bash -c 'echo >/dev/udp/10.8.0.1/20000'
    await has_counted 9 plain 1
    echo "nothing leaves unencrypted while the tunnel is down"
}

build_network
start_exchange
trade
check_ports
check_packets
check_tunnel_down
echo "check-wireguard: passed in $SECONDS s"
