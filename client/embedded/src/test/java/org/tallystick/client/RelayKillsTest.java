package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.client.relay.TransferSums;

/** Stops the relay after each message that it sends or gets: sent is always received plus returned plus in flight. */
@Tag("slow")
class RelayKillsTest {
    /** What else happens at the step. */
    enum Trouble {
        /** What the relay had sent last is lost with it. */
        NONE,
        /** It still arrives, after another relay has done all the work. */
        LATE_MESSAGES,
        /** A second relay works beside it, and keeps running. */
        SECOND_RELAY,
        /** The relay lives, and the shard restarts from its snapshot. */
        SHARD_0_RESTARTS,
        SHARD_1_RESTARTS
    }

    /** What each shard may have, after each prefix of the transfers that reach it. */
    private static final Set<List<Long>> ON_SHARD_0 = Set.of(
            List.of(1_000L - 100 - 20, 0L, 1_000L - 3, 0L),
            List.of(1_000L - 100, 0L, 1_000L - 3, 0L),
            List.of(1_000L - 100 - 20, 400L, 1_000L - 3, 0L),
            List.of(1_000L - 100, 400L, 1_000L - 3, 0L));

    private static final List<List<Long>> ON_SHARD_1 =
            List.of(List.of(600L, 0L, 1_000L, 0L), List.of(700L, 0L, 1_000L, 0L), List.of(700L, 0L, 1_003L, 0L));

    @ParameterizedTest
    @EnumSource
    void shouldMoveEveryTransferOnceWhereverTheRelayStops(Trouble trouble) {
        Set<List<Long>> seen = new HashSet<>();
        int step = 0;
        boolean isPastTheEnd = false;
        while (!isPastTheEnd) {
            isPastTheEnd = stopAfter(step, trouble, seen);
            step++;
        }
        assertTrue(seen.containsAll(ON_SHARD_1), "stopped between all transfers: " + seen);
        System.out.println(trouble + ": the money added up after each of " + step + " steps");
    }

    /** Returns whether all was done by then. */
    private static boolean stopAfter(int steps, Trouble trouble, Set<List<Long>> seen) {
        SteppedShards shards = withTransfers();
        String when = trouble + " after step " + steps;
        boolean isDone;
        try (ShardRelay second = shards.relay()) {
            try (ShardRelay relay = shards.relay()) {
                int last = shards.steps() + steps;
                // One poll takes a step with each shard, so a stop between those two needs a bound.
                shards.shards.forEach(shard -> shard.stepWhile(() -> shards.steps() < last));
                shards.run(relay, () -> {
                    if (trouble == Trouble.SECOND_RELAY) {
                        second.poll();
                    }
                    return shards.steps() >= last || shards.isDone(relay);
                });
                shards.shards.forEach(shard -> shard.stepWhile(() -> true));
                isDone = shards.isDone(relay);
                seen.add(assertAddsUp(shards, when));
                if (trouble == Trouble.SHARD_0_RESTARTS || trouble == Trouble.SHARD_1_RESTARTS) {
                    shards.shards
                            .get(trouble == Trouble.SHARD_0_RESTARTS ? 0 : 1)
                            .restart();
                    assertAddsUp(shards, when);
                    shards.run(relay, () -> shards.isDone(relay));
                }
            }
            shards.run(second, () -> shards.isDone(second));
        }
        if (trouble == Trouble.LATE_MESSAGES) {
            shards.shards.forEach(SteppedShard::applyLateMessages);
        }
        assertAddsUp(shards, when);
        assertEquals(List.of(900L, 400L, 997L, 0L), shards.balances(0), when);
        assertEquals(List.of(700L, 0L, 1_003L, 0L), shards.balances(1), when);
        return isDone;
    }

    /** Three transfers go one way, of which the second comes back, and one goes the other way. */
    private static SteppedShards withTransfers() {
        SteppedShards shards = new SteppedShards(2);
        shards.apply(0, "ShardLinkRequest otherShard=1 otherClusterId=101");
        shards.apply(1, "ShardLinkRequest otherShard=0 otherClusterId=100");
        shards.send(0, 1, 1, 1, 100);
        shards.send(0, 1, 1, 4, 20);
        shards.send(0, 1, 3, 3, 3);
        shards.send(1, 0, 1, 2, 400);
        return shards;
    }

    /** Returns the balances on shard 1. */
    private static List<Long> assertAddsUp(SteppedShards shards, String when) {
        TransferAudit.Result audit = shards.audit();
        assertEquals(List.of(), audit.problems(), when);
        assertEquals(List.of(), audit.away(), when);
        assertEquals(
                List.of("1.23", "4.00"),
                audit.sums().stream().map(sums -> sums.sent().toString()).toList(),
                when);
        long underWay = 0;
        for (TransferSums sums : audit.sums()) {
            assertEquals(sums.sent(), sums.received().add(sums.returned()).add(sums.underWay()), when);
            underWay += sums.asset().units(sums.underWay());
        }
        List<Long> first = shards.balances(0);
        List<Long> second = shards.balances(1);
        assertTrue(ON_SHARD_0.contains(first) && ON_SHARD_1.contains(second), when + ": " + first + " " + second);
        long inAccounts = Stream.concat(first.stream(), second.stream())
                .mapToLong(Long::longValue)
                .sum();
        assertEquals(4 * SteppedShards.FUNDS, inAccounts + underWay, when);
        return second;
    }
}
