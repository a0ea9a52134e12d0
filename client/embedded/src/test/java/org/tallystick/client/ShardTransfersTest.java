package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Golden;
import org.tallystick.testing.Seeded;

/** The rules of {@code docs/reference/clearing.md} for transfers between shards. The golden files have the events of all shards. */
class ShardTransfersTest {
    private static final String SEND = "ShardTransferRequest assetId=9 accountId=1 toShard=1 amount=10";
    private static final String DELIVER =
            "ShardDelivery assetId=9 toAccountId=1 amount=10 fromShard=0 otherClusterId=100"
                    + " toShard=1 toClusterId=101 transferNumber=1 transferHash=5 symbol=USD decimals=2 ownerName=ANN accountName=main";
    private static final String ANN = "ANN";
    private static final String BOB = "BOB";

    private final SteppedShards shards = new SteppedShards(3);

    @BeforeEach
    void link() {
        shards.relayAll();
        shards.events.clear();
    }

    private void assertGolden(String name) throws IOException {
        Golden.check(
                Path.of("src/test/resources/shards", name + ".events.txt"), String.join("\n", shards.events) + "\n");
    }

    private void assertRefused(RejectReason reason, int shard, String participant, String command) {
        assertEquals(reason, shards.ask(shard, participant, command).reason(), command);
    }

    @Test
    void shouldBookOnceForEachReference() throws IOException {
        String send = SEND + " toAccountId=2 reference=7";
        assertEquals(
                1,
                shards.ask(0, ANN, send).first(ShardTransferReportDecoder::new).transferNumber());
        assertRefused(RejectReason.DUPLICATE_REQUEST, 0, ANN, send);
        assertRefused(RejectReason.REQUEST_KEY_REUSED, 0, ANN, send + " toShard=2");
        shards.relayAll();
        assertGolden("arrival");
    }

    @Test
    void shouldSendOnlyTheOwnersAvailableMoneyToALinkedShard() throws IOException {
        assertRefused(RejectReason.NOT_OWNER, 0, BOB, SEND);
        assertRefused(RejectReason.NOT_OWNER, 0, ANN, SEND + " toAccountId=3");
        assertRefused(RejectReason.UNKNOWN_ACCOUNT, 0, ANN, SEND + " toAccountId=77");
        assertRefused(RejectReason.UNKNOWN_ASSET, 0, ANN, SEND + " assetId=8");
        assertRefused(RejectReason.BAD_VALUE, 0, ANN, SEND + " toShard=0");
        assertRefused(RejectReason.UNKNOWN_SHARD, 0, ANN, SEND + " toShard=3");
        assertRefused(RejectReason.BAD_VALUE, 0, ANN, SEND + " amount=0");
        assertRefused(RejectReason.INSUFFICIENT_FUNDS, 0, ANN, SEND + " amount=1001");
        assertRefused(RejectReason.INSUFFICIENT_FUNDS, 0, ANN, SEND + " accountId=2");
        assertRefused(RejectReason.NOT_AUTHORIZED, 1, ANN, DELIVER);
        assertRefused(RejectReason.NOT_AUTHORIZED, 0, ANN, "ShardLinkRequest otherShard=3 otherClusterId=1");
        assertGolden("refusals");
        BlockingClient<IllegalStateException> ann = shards.desk(0, ANN);
        assertEquals(
                RejectReason.NOT_AUTHORIZED,
                ann.request(ann.session().listing().begin(ListKind.SHARDS)::requestPage)
                        .reason());
    }

    @Test
    void shouldReturnWhatCannotBeBookedAndGoOn() throws IOException {
        shards.apply(1, session -> session.defineAccount(4, 3, "only-here"));
        shards.apply(0, session -> session.defineAccount(5, 2, "new"));
        for (String asset : List.of("newId=6 symbol=EUR", "newId=7 symbol=GBP", "newId=8 symbol=CHF")) {
            shards.apply(0, "AssetDefinition decimals=2 " + asset);
        }
        shards.apply(1, "AssetDefinition newId=7 symbol=GBP decimals=3");
        shards.apply(1, "AssetDefinition newId=8 symbol=JPY decimals=2");
        for (int assetId = 6; assetId <= 8; assetId++) {
            shards.apply(0, "DepositRequest accountId=1 amount=10 assetId=" + assetId);
            shards.apply(0, SEND + " assetId=" + assetId);
        }
        shards.apply(0, SEND + " toAccountId=4");
        shards.apply(0, SEND + " toAccountId=5");
        shards.apply(
                1, "DepositRequest assetId=9 accountId=3 amount=" + (Long.MAX_VALUE - 2 * SteppedShards.FUNDS - 9));
        shards.apply(0, SEND);
        shards.apply(0, SEND + " amount=9");
        shards.relayAll();
        assertGolden("returns");
        assertEquals(List.of(), shards.audit().problems());
    }

    @Test
    void shouldTakeOnlyTheNextNumberOfTheLinkedCluster() throws IOException {
        assertRefused(RejectReason.TRANSFER_OUT_OF_ORDER, 1, SteppedShards.OPERATOR, DELIVER + " transferNumber=2");
        for (String other : List.of(" otherClusterId=99", " toClusterId=99", " toShard=2")) {
            assertRefused(RejectReason.OTHER_CLUSTER, 1, SteppedShards.OPERATOR, DELIVER + other);
        }
        assertRefused(RejectReason.UNKNOWN_SHARD, 1, SteppedShards.OPERATOR, DELIVER + " fromShard=3");
        assertRefused(RejectReason.BAD_VALUE, 1, SteppedShards.OPERATOR, DELIVER + " amount=-1");
        assertRefused(
                RejectReason.OTHER_CLUSTER,
                1,
                SteppedShards.OPERATOR,
                "ShardLinkRequest otherShard=0 otherClusterId=99");
        shards.apply(1, DELIVER);
        assertRefused(RejectReason.DUPLICATE_REQUEST, 1, SteppedShards.OPERATOR, DELIVER);
        assertRefused(RejectReason.TRANSFER_OUT_OF_ORDER, 1, SteppedShards.OPERATOR, DELIVER + " transferHash=6");

        long hash =
                shards.ask(0, ANN, SEND).first(ShardTransferReportDecoder::new).transferHash();
        String confirm =
                "ShardConfirmation toShard=1 otherClusterId=101 transferNumber=1 transferStatus=no_room transferHash="
                        + hash;
        assertRefused(RejectReason.NOT_AUTHORIZED, 0, ANN, confirm);
        assertRefused(RejectReason.TRANSFER_OUT_OF_ORDER, 0, SteppedShards.OPERATOR, confirm + " transferNumber=2");
        assertRefused(RejectReason.TRANSFER_OUT_OF_ORDER, 0, SteppedShards.OPERATOR, confirm + " transferHash=5");
        assertRefused(RejectReason.BAD_VALUE, 0, SteppedShards.OPERATOR, confirm + " transferStatus=under_way");
        shards.apply(0, confirm);
        assertRefused(RejectReason.DUPLICATE_REQUEST, 0, SteppedShards.OPERATOR, confirm);
        assertGolden("order");
    }

    @Test
    void shouldKeepRoomForAReturnAndAddUpBeyond63Bits() {
        long most = Long.MAX_VALUE - 2 * SteppedShards.FUNDS;
        shards.apply(0, "DepositRequest assetId=9 accountId=1 amount=" + most);
        for (int i = 0; i < 3; i++) {
            shards.send(0, 1, 1, 4, most);
            assertRefused(
                    RejectReason.BOUND_REACHED,
                    0,
                    SteppedShards.OPERATOR,
                    "DepositRequest assetId=9 accountId=1 amount=1");
            shards.shards.get(0).restart();
            shards.relayAll();
        }
        assertEquals(
                BigDecimal.valueOf(most, 2).multiply(BigDecimal.valueOf(3)),
                shards.audit().sums().get(0).returned());
        assertEquals(most + SteppedShards.FUNDS, shards.balances(0).get(0));
    }

    @Test
    void shouldLetNeitherAShardThatIsDownNorOneParticipantHoldUpTheOthers() {
        shards.shards.get(1).stop();
        int sent = 0;
        while (shards.ask(0, ANN, SEND + " amount=1").reason() == RejectReason.NONE) {
            sent++;
        }
        assertEquals(922, sent);
        assertRefused(RejectReason.BOUND_REACHED, 0, ANN, SEND + " amount=1");
        assertRefused(RejectReason.NONE, 0, BOB, SEND + " accountId=3");
        assertRefused(RejectReason.NONE, 0, ANN, SEND + " toShard=2");
        try (ShardRelay relay = shards.relay()) {
            shards.run(relay, () -> relay.routes().stream().anyMatch(route -> route.relayed() == 1));
            assertEquals(Map.of(1, "Shard 1 does not answer."), relay.away());
            assertEquals(923, relay.routes().get(0).underWay());
            assertTrue(relay.routes().get(0).oldestAgeNs() > 0);
            assertEquals(1_010, shards.balances(2).get(0));
            TransferAudit.Result audit = shards.audit();
            assertEquals(List.of("Shard 1 does not answer."), audit.away());
            assertNull(audit.sums().get(0).received());

            shards.shards.get(1).restart();
            shards.run(relay, () -> shards.isDone(relay));
        }
        assertEquals(List.of(1_922L, 0L, 1_010L, 0L), shards.balances(1));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, Shard 0 has lost transfers, 0.07 USD too much",
        "0, 1, Shard 0 has lost transfers, 0.07 USD too much",
        "1, 1, Shard 1 has lost transfers, 0.07 USD missing"
    })
    void shouldStopAfterAnUnreconciledRestoreUntilAnOperatorResets(
            int restored, int sentSince, String cause, String excess) {
        shards.send(0, 1, 1, 1, 1);
        shards.relayAll();
        SteppedShard.Backup backup = shards.shards.get(restored).backUp();
        shards.send(0, 1, 1, 1, 7);
        shards.relayAll();
        shards.restore(restored, backup);
        assertEquals(List.of(restored), shards.reconcile(1 - restored).released());
        for (int i = 0; i < sentSince; i++) {
            shards.send(0, 1, 3, 3, 30);
        }
        assertStuck(cause);
        assertTrue(
                shards.audit().problems().get(1).endsWith(excess + "."),
                shards.audit().problems()::toString);
        assertEquals(1_000, shards.balances(1).get(2));

        reset(0, 1);
        shards.send(0, 1, 3, 3, 5);
        shards.relayAll();
        assertEquals(1_005 + 30 * sentSince, shards.balances(1).get(2));
        assertTrue(shards.audit().problems().get(0).startsWith("Difference 0:1: " + excess + " since the reset"));
        try (ShardReconciliation reconciliation = shards.reconciliation()) {
            reconciliation.writeOff(0, 1);
        }
        assertEquals(List.of(), shards.audit().problems());
    }

    @Test
    void shouldGiveNothingToAnotherClusterUnderTheSameNumber() {
        shards.send(0, 1, 1, 1, 7);
        shards.replace(1, 999);
        assertStuck("Shard 1 is the cluster 00000000000003e7, but shard 0 is linked to 0000000000000065");
        assertEquals(1_000, shards.balances(1).get(0));

        reset(0, 1);
        reset(2, 1);
        shards.relayAll();
        assertEquals(1_007, shards.balances(1).get(0));
        assertEquals(List.of(), shards.audit().problems());
    }

    private void assertStuck(String cause) {
        try (ShardRelay relay = shards.relay()) {
            shards.run(
                    relay, () -> relay.away().isEmpty() && relay.routes().get(0).problem() != null);
            assertTrue(relay.routes().get(0).problem().startsWith(cause), relay.routes()::toString);
            assertEquals(
                    relay.routes().get(0).problem(), shards.audit().problems().get(0));
        }
    }

    private void reset(int from, int to) {
        try (TransferAudit audit = shards.auditor()) {
            assertTrue(audit.reset(from, to));
            assertFalse(audit.reset(from, to));
        }
    }

    /** The audit's readings are of different moments here. Each transfer to account 4 comes back. */
    @Test
    void shouldAddUpWhileTwoRelaysMoveRandomTransfers() {
        long seed = Seeded.seed("tallystick.random.seed", 1);
        Random random = new Random(seed);
        long[][] expected = {{1_000, 0, 1_000, 0}, {1_000, 0, 1_000, 0}, {1_000, 0, 1_000, 0}};
        try (ShardRelay first = shards.relay();
                ShardRelay second = shards.relay()) {
            Runnable relaying = () -> {
                shards.clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(2));
                (random.nextBoolean() ? first : second).poll();
            };
            shards.shards.forEach(shard -> shard.whileIdle(relaying));
            for (int round = 0; round < 30; round++) {
                for (int i = random.nextInt(8); i > 0; i--) {
                    int from = random.nextInt(3);
                    int to = (from + 1 + random.nextInt(2)) % 3;
                    int toAccountId = from == 0 && random.nextInt(3) == 0 ? 4 : 1 + random.nextInt(2);
                    long amount = 1 + random.nextInt(9);
                    shards.send(from, to, 1, toAccountId, amount);
                    expected[from][0] -= toAccountId == 4 ? 0 : amount;
                    expected[to][toAccountId - 1] += toAccountId == 4 ? 0 : amount;
                }
                assertEquals(List.of(), shards.audit().problems(), "seed " + seed);
                assertTrue(first.routes().stream().allMatch(route -> route.problem() == null), "seed " + seed);
                if (random.nextInt(4) == 0) {
                    shards.shards.get(random.nextInt(3)).restart();
                }
            }
            assertTrue(second.routes().stream().anyMatch(route -> route.relayed() > 0));
            shards.relayAll();
        }
        for (int shard = 0; shard < 3; shard++) {
            assertEquals(Arrays.stream(expected[shard]).boxed().toList(), shards.balances(shard), "seed " + seed);
        }
    }
}
