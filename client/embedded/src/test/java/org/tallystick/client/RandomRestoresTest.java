package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.client.relay.TransferDifference;
import org.tallystick.testing.Seeded;

/** Restores random shards to random points beside a running relay, and kills or overlaps the reconciliations. */
@Tag("slow")
class RandomRestoresTest {
    private static final int ROUNDS = 4;

    private Random random;
    private SteppedShards shards;
    private List<List<SteppedShard.Backup>> backups;
    private ShardRelay relay;
    private int idlesUntilFault;
    private int faults;
    private int lost;
    private boolean hasHalfwayBackup;

    @Test
    void shouldKeepEverybodysMoney() {
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.restores.seeds", 4))) {
            assertDoesNotThrow(() -> play(seed), "seed " + seed);
        }
        System.out.printf("%d lost transfers, %d reconciliations killed or overlapped%n", lost, faults);
        assertTrue(lost > 0 && faults > 0);
    }

    private void play(long seed) {
        random = new Random(seed);
        hasHalfwayBackup = false;
        shards = new SteppedShards(2 + (int) (seed & 1));
        backups = new ArrayList<>();
        shards.shards.forEach(shard -> backups.add(new ArrayList<>(List.of(shard.backUp()))));
        shards.relayAll();
        try (ShardRelay running = shards.relay()) {
            relay = running;
            shards.shards.forEach(shard -> shard.whileIdle(this::meanwhile));
            for (int round = 0; round < ROUNDS; round++) {
                sendAndBackUp();
                do {
                    restoreOne();
                    if (random.nextBoolean()) {
                        reconcileWithFault();
                    }
                } while (random.nextInt(3) == 0);
                reconcileAndCheck();
            }
        }
    }

    private void meanwhile() {
        if (random.nextBoolean()) {
            shards.clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
            relay.poll();
        }
        idlesUntilFault--;
        if (idlesUntilFault == 0) {
            faults++;
            if (random.nextBoolean()) {
                throw new UnsupportedOperationException("killed");
            }
            shards.reconcile();
        }
    }

    private void sendAndBackUp() {
        int count = backups.size();
        for (int i = random.nextInt(25); i > 0; i--) {
            int from = random.nextInt(count);
            int accountId = 1 + random.nextInt(3);
            int toAccountId = accountId == 3 ? 3 : 1 << random.nextInt(3);
            shards.ask(
                    from,
                    SteppedShards.OPERATOR,
                    "ShardTransferRequest assetId=9 accountId=" + accountId + " toAccountId=" + toAccountId
                            + " toShard=" + (from + 1 + random.nextInt(count - 1)) % count + " amount="
                            + (1 + random.nextInt(700)));
            if (random.nextInt(4) == 0) {
                backups.get(from).add(shards.shards.get(from).backUp());
            }
        }
    }

    private void restoreOne() {
        int shard = random.nextInt(backups.size());
        List<SteppedShard.Backup> own = backups.get(shard);
        int chosen = random.nextInt(own.size());
        shards.restore(shard, own.get(chosen));
        own.subList(chosen + 1, own.size()).clear();
    }

    private void reconcileWithFault() {
        idlesUntilFault = 1 + random.nextInt(150 * backups.size() * backups.size());
        try {
            shards.reconcile();
        } catch (UnsupportedOperationException killed) {
            hasHalfwayBackup = true;
            int shard = random.nextInt(backups.size());
            backups.get(shard).add(shards.shards.get(shard).backUp());
        }
        idlesUntilFault = 0;
    }

    private void reconcileAndCheck() {
        ShardReconciliation.Result result = shards.reconcile();
        assertEquals(List.of(), result.problems());
        assertEquals(List.of(), result.held());
        lost += result.lost().size();
        shards.shards.forEach(SteppedShard::applyLateMessages);
        shards.shards.get(random.nextInt(backups.size())).restart();
        shards.relayAll();

        List<TransferDifference> open = shards.reconcile().differences();
        assertEquals(
                open.stream().map(TransferDifference::text).toList(),
                shards.audit().problems());
        long[] totals = new long[2];
        open.forEach(each -> {
            totals[each.accountId() == 3 ? 1 : 0] -= each.asset().units(each.excess());
        });
        for (int shard = 0; shard < backups.size(); shard++) {
            List<Long> balances = shards.balances(shard);
            totals[0] += balances.get(0) + balances.get(1) + balances.get(3);
            totals[1] += balances.get(2);
        }
        long funds = SteppedShards.FUNDS * backups.size();
        assertArrayEquals(new long[] {funds, funds}, totals);
        assertTrue(open.isEmpty() || backups.size() > 2 || hasHalfwayBackup, open::toString);
    }
}
