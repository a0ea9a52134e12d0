#!/usr/bin/env bash
# The tests before a release: the sizes and searches that CI cannot afford. See docs/internals/testing.md.
#
#   scripts/long-tests.sh                runs all parts, and continues after a failure
#   scripts/long-tests.sh PART...        runs these parts
#   scripts/long-tests.sh --list         lists the parts, with their approximate times on two cores
#   scripts/long-tests.sh --dry-run ...  prints the commands instead of running them
#
# Each part writes to target/long-tests/PART.log.
# Exit code: 0 if all passed, 1 if a part failed or skipped a test, 2 for an unknown part or option.
set -euo pipefail
self=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)/${BASH_SOURCE[0]##*/}
cd "${self%/*}/.."

out=target/long-tests
names=() minutes=() purposes=() commands=()

# NAME MINUTES PURPOSE COMMAND...
part() {
    names+=("$1") minutes+=("$2") purposes+=("$3") commands+=("${*:4}")
}

# NAME MINUTES PURPOSE MODULES CLASSES SIZE...
tests() {
    local sizes=("${@:6}")
    part "$1" "$2" "$3" "mvn -B verify -pl $4 -am -Pcampaigns -Darchive.skip -Dtest.jvm= -Dtest.forks=1" \
        "-Dsurefire.failIfNoSpecifiedTests=false -Dtest=$5" "${sizes[@]/#/-Dtallystick.}"
}

part campaigns 70 'the methods that CI leaves out' \
    mvn -B verify --fail-at-end -Darchive.skip -Dtest.forks=1 -Dgroups=campaign -Dtallystick.system.long=true
tests flows 25 '20,000 random flows against the reference engine' \
    cluster-node/engine RandomFlowsTest,BundledFlowsTest,ListPagesTest random.flows=20000 bundled.flows=120 list.orders=1000000
tests theft 5 '50,000 plays of the search for theft' \
    cluster-node/engine TheftSearchTest collusion.plays=50000 all.cases=true
tests rigging 4 '50,000 plays of the search for rigged auctions, prices, locks and fees' \
    cluster-node/engine RiggingSearchTest rigging.plays=50000 all.cases=true
for protection in defaults off; do
    tests theft-$protection 4 "the search for theft, with protection: $protection" \
        cluster-node/engine "'TheftSearchTest#shouldFindNoTheft*'" collusion.plays=50000 protection=$protection
    tests rigging-$protection 4 "the search for rigging, with protection: $protection" \
        cluster-node/engine "'RiggingSearchTest#shouldFindNoRigging*'" rigging.plays=50000 protection=$protection
done
tests stalls 9 '50,000 plays of the search for stalls' \
    cluster-node/engine StallSearchTest stalls.plays=50000
tests elections 12 '100,000 simulated runs of elections, and 25,000 with handovers' \
    cluster-node/simulator "'ElectionsTest#shouldKeep*'" elections.seeds=100000
tests clients 5 'lossy networks, restored shards, ten million orders (10 GB of temporary files)' \
    client/examples LossyExchangeTest,RandomDialogsTest,RandomRestoresTest,RandomRestartsTest,ManyOrdersTest,ExamplesTest \
    lossy.seeds=1000 restores.seeds=300 restarts.seeds=2000 trader.orders=10000000 maker.kills=10
tests makers 8 'the example market makers in Java and C++, each killed 50 times' cli MakerKillsTest maker.crashes=50
tests reports 4 'every report of 100,000 fills, through absences and a leader kill' \
    cli,cluster-node/system-tests BurstsTest,BurstsOverTlsTest,AbsentClientTest,LargeCommandTest \
    burst=100000 recovery.full=true
tests damage 4 'power losses, flipped bits and solvency checks of the record' \
    archive-tools PowerLossTest,RandomDamageTest,SolvencyCheckTest holes.rounds=50 damage.flips=300 solvency.seeds=1000
tests clusters 10 'more pauses, clients and kills of the relay, and a crash with 10,000 accounts' \
    cli,cluster-node/system-tests ProcessesTest,ManyClientsTest,LongLifeTest,CrashTest,RelayProcessTest \
    system.long=true relay.kills=12 crash.accounts=10000
part lint 20 'every Java and C++ file' .ci/lint
part venues 15 '10,000 simulated venues, dense with faults' scripts/simulate-venue.sh --seeds 10000
part years 15 '20 simulated venues, ten years each' scripts/simulate-venue.sh --seeds 20 --years 10
part fuzz 65 'all decoders and parsers, with Jazzer' scripts/fuzz.sh --total --seed 1 3600
part torture 4 'faults of processes, network and disk (root)' scripts/tally cluster torture --faults all --out $out/torture
part sites 8 'five nodes at three distant sites, each cut off and killed (root)' scripts/tally cluster site-drill --out $out/sites
part soak 40 'leader kills, backups and purges under steady load' \
    scripts/tally cluster soak --for 30m --retention 16M --out $out/soak
part cpp-example 2 'the C++ example, built from the archive' 'mvn -B package -DskipTests && scripts/check-cpp-example.sh'
part wireguard 2 "the manual's firewall and tunnel (root, WireGuard)" scripts/check-wireguard.sh
part namespaces 3 'benchmarks of a cluster in network namespaces, directly and over TLS (root)' \
    scripts/bench-namespaces.sh $out/namespaces "'rtt --rate 2000 --rounds 1'"
part kubernetes 17 'the Helm chart on a real API server (root, micromamba)' \
    'mvn -B package -DskipTests && scripts/kubernetes/trial'
part guest 70 'systemd, Docker, power cuts and a kubelet, in a QEMU guest (root, QEMU, mmdebstrap, micromamba)' \
    'mvn -B package -DskipTests && scripts/guest/trial'

list() {
    for i in "${!names[@]}"; do
        printf '%-16s %4d min  %s\n' "${names[i]}" "${minutes[i]}" "${purposes[i]}"
    done
}

chosen=()
is_dry=false
for argument; do
    case $argument in
        -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$self" && echo && list && exit ;;
        --list) list && exit ;;
        --dry-run) is_dry=true ;;
        *)
            for i in "${!names[@]}"; do
                [[ ${names[i]} != "$argument" ]] || { chosen+=("$i") && continue 2; }
            done
            echo "long-tests: '$argument' is no part or option. The parts are: ${names[*]}" >&2
            exit 2
            ;;
    esac
done
((${#chosen[@]} > 0)) || chosen=("${!names[@]}")

trap 'exit 130' INT
failed=()
for i in "${chosen[@]}"; do
    if $is_dry; then
        echo "${commands[i]}"
        continue
    fi
    name=${names[i]} began=$SECONDS verdict=passed
    echo "$name: ${purposes[i]}; about ${minutes[i]} min; the log is $out/$name.log"
    rm -rf "${out:?}/$name"
    mkdir -p "$out"
    if ! bash -c "${commands[i]}" >"$out/$name.log" 2>&1; then
        verdict=FAILED
        tail -n 30 "$out/$name.log"
    elif grep 'Skipped in ' "$out/$name.log"; then
        verdict=INCOMPLETE
    fi
    [[ $verdict == passed ]] || failed+=("$name")
    printf '%s: %s in %d min %d s\n' "$name" "$verdict" $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60))
done
((${#failed[@]} == 0)) || { echo "long-tests: not passed: ${failed[*]}" >&2 && exit 1; }
