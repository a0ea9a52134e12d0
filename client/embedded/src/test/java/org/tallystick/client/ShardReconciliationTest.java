package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Participant;

/** The hold of a restored shard and its reconciliation, on real engines. */
class ShardReconciliationTest {
    private static final String ANN = "ANN";
    private static final String BOB = "BOB";
    private static final String WITHDRAW = "WithdrawalRequest assetId=9 amount=1 accountId=";
    private static final int SPOT = 1;
    private static final int FUTURE = 2;

    private SteppedShards shards = new SteppedShards(3);

    private SteppedShard.Backup linkAndBackUp(int shard) {
        shards.relayAll();
        return shards.shards.get(shard).backUp();
    }

    private void move(int from, int to, int accountId, int toAccountId, long amount) {
        shards.send(from, to, accountId, toAccountId, amount);
        shards.relayAll();
    }

    private RejectReason ask(int shard, String command) {
        return shards.ask(shard, SteppedShards.OPERATOR, command).reason();
    }

    private RejectReason ask(String participant, ToLongFunction<ExchangeSession> request) {
        BlockingClient<IllegalStateException> desk = shards.desk(0, participant);
        return desk.request(() -> request.applyAsLong(desk.session())).reason();
    }

    private RejectReason buy(int instrumentId, long quantity) {
        return ask(
                ANN,
                session -> session.order(instrumentId)
                        .account(1)
                        .buy(quantity)
                        .limit(100)
                        .send());
    }

    private RejectReason sell(int instrumentId, long quantity) {
        return ask(
                BOB,
                session -> session.order(instrumentId)
                        .account(3)
                        .sell(quantity)
                        .limit(100)
                        .send());
    }

    private int openOrders() {
        return shards.shards.get(0).engine().counts().openOrders();
    }

    private void openMarkets() {
        shards.apply(0, "AssetDefinition newId=8 symbol=COIN decimals=0");
        shards.apply(0, "DepositRequest assetId=8 accountId=3 amount=100");
        open(SPOT, ClearingTerms.spot(8, 9, 0, 0));
        open(
                FUTURE,
                ClearingTerms.derivative(
                        ClearingKind.FUTURE, 9, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
        shards.apply(0, "MarkRequest instrumentId=2 price=100");
    }

    private void open(int id, ClearingTerms terms) {
        shards.apply(0, session -> session.defineClearedInstrument(id, "I" + id, "", 2, 1, 0, 1, 1, 1_000, terms));
        shards.apply(0, session -> session.tradingPhase(id, TradingPhase.CONTINUOUS));
    }

    private void assertReconciles() {
        assertEquals(List.of(), shards.reconcile().problems());
        shards.relayAll();
        assertEquals(List.of(), shards.audit().problems());
    }

    @Test
    void shouldHoldPaymentsOrdersAndAuctionsUntilReconciled() {
        openMarkets();
        shards.apply(0, "HaltRequest instrumentId=1");
        shards.apply(0, "ResumeRequest instrumentId=1 auctionSeconds=600");
        buy(SPOT, 2);
        sell(SPOT, 2);
        buy(FUTURE, 1);
        SteppedShard shard = shards.shards.get(0);
        SteppedShard.Backup backup = linkAndBackUp(0);
        shards.clock.addAndGet(TimeUnit.HOURS.toNanos(1));
        shards.restore(0, backup);
        shard.fireTimer();
        shard.restart();
        shards.restore(0, shard.backUp());

        for (String command : List.of(
                WITHDRAW + 1,
                "TransferRequest assetId=9 accountId=1 toAccountId=2 amount=1",
                "ShardTransferRequest assetId=9 accountId=1 toShard=1 amount=1",
                "PayoutRequest instrumentId=9 source=fees amount=1",
                "MarkRequest instrumentId=2 price=90",
                "DelistRequest instrumentId=2 price=90",
                "AccountClosureRequest accountId=2",
                "ShardResetRequest fromShard=0 toShard=1 otherClusterId=101 endedNumber=0 takenNumber=0")) {
            assertEquals(RejectReason.MONEY_HELD, ask(0, command), command);
        }
        assertEquals(RejectReason.MONEY_HELD, sell(FUTURE, 1));
        assertEquals(RejectReason.MONEY_HELD, buy(SPOT, 1));
        assertEquals(RejectReason.MONEY_HELD, ask(SteppedShards.OPERATOR, session -> session.uncross(SPOT, 100)));
        assertEquals(RejectReason.OTHER_GENERATION, ask(0, "ShardReleaseRequest ofShard=0 generation=0"));
        assertEquals(RejectReason.NONE, ask(ANN, session -> session.cancel(1, Long.MIN_VALUE, 3, FUTURE)));
        shards.apply(0, "DepositRequest assetId=9 accountId=2 amount=5");
        assertEquals(2, openOrders());
        assertEquals(List.of(TransferAudit.holdOf(0)), shards.audit().problems());

        assertReconciles();
        assertEquals(List.of(800L, 5L, 1_200L, 0L), shards.balances(0));
        assertTrue(shard.engine().venue().exchange().blocks().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "0, false, false, NONE",
        "0, true, false, MONEY_HELD",
        "0, false, true, MONEY_HELD",
        "1, false, false, MONEY_HELD"
    })
    void shouldHoldOnlyShards(int shard, boolean isShard, boolean isLinked, RejectReason expected) {
        shards.shards
                .get(shard)
                .restore(
                        isLinked
                                ? linkAndBackUp(shard)
                                : shards.shards.get(shard).backUp(),
                        isShard);
        shards.forgetDesks();
        assertEquals(expected, ask(shard, WITHDRAW + 1));
    }

    @Test
    void shouldBookFromABackupThatIsOlderThanLinksAndNames() {
        SteppedShard.Backup backup = shards.shards.get(1).backUp();
        for (int shard = 0; shard < 2; shard++) {
            shards.apply(shard, session -> session.defineParticipant(4, "CY", Participant.TRADER));
            shards.apply(shard, session -> session.defineAccount(7, 4, "main"));
            shards.apply(shard, "AssetDefinition newId=6 symbol=EUR decimals=2");
        }
        shards.relayAll();
        shards.apply(0, "DepositRequest assetId=6 accountId=7 amount=50");
        shards.apply(0, "ShardTransferRequest assetId=6 accountId=7 toShard=1 amount=50");
        move(0, 1, 1, 4, 5);
        move(0, 1, 1, 2, 900);
        move(1, 2, 2, 1, 800);
        move(1, 0, 1, 2, 30);

        for (int restores = 0; restores < 2; restores++) {
            shards.restore(1, backup);
            shards.apply(1, "FreezeRequest participantId=2");
            try (ShardReconciliation reconciliation = shards.reconciliation()) {
                assertEquals(5, reconciliation.plan().lost().size());
            }
            assertEquals(List.of(1_000L, 0L, 1_000L, 0L), shards.balances(1));
            assertReconciles();
            assertEquals(List.of(970L, 100L, 1_000L, 0L), shards.balances(1));
            shards.apply(1, "WithdrawalRequest assetId=6 accountId=7 amount=50");
        }
    }

    @Test
    void shouldTakeWhatOrdersTieUpAndHoldOnlyTheDebtor() {
        openMarkets();
        buy(FUTURE, 10);
        sell(FUTURE, 10);
        buy(SPOT, 5);
        shards.apply(0, "DepositRequest assetId=9 accountId=2 amount=40");
        SteppedShard.Backup backup = linkAndBackUp(0);
        shards.apply(0, "DepositRequest assetId=9 accountId=1 amount=2000");
        move(0, 1, 1, 1, 1_500);
        shards.restore(0, backup);

        assertEquals(
                new BigDecimal("5.60"), shards.reconcile().differences().get(0).excess());
        shards.shards.get(0).restart();
        assertEquals(List.of(100L, 0L, 1_000L, 0L), shards.balances(0), "the position keeps its margin");
        assertEquals(0, openOrders());
        assertEquals(RejectReason.NONE, ask(0, WITHDRAW + 3));
        assertEquals(RejectReason.NONE, sell(SPOT, 1));

        shards.apply(0, "DepositRequest assetId=9 accountId=1 amount=2000");
        assertEquals(RejectReason.MONEY_HELD, ask(0, WITHDRAW + 1));
        assertEquals(RejectReason.MONEY_HELD, buy(SPOT, 1));
        assertEquals(1, shards.audit().problems().size());
        assertReconciles();
        assertEquals(1_540, shards.balances(0).get(0));
        assertEquals(RejectReason.NONE, buy(SPOT, 1));
    }

    @Test
    void shouldGiveNothingToTheNewOwnerOfALostId() {
        SteppedShard.Backup backup = linkAndBackUp(1);
        shards.apply(1, session -> session.defineAccount(4, 2, "only-here"));
        move(0, 1, 1, 4, 70);
        shards.restore(1, backup);
        shards.apply(1, session -> session.defineAccount(4, 3, "only-here"));

        assertEquals(
                new BigDecimal("-0.70"), shards.reconcile().differences().get(0).excess());
        assertEquals(List.of(1_000L, 0L, 1_000L, 0L), shards.balances(1));
    }

    @Test
    void shouldChargeTheOwnerOfAnAccountThatCameAndWent() {
        SteppedShard.Backup backup = linkAndBackUp(0);
        List.of(0, 1).forEach(shard -> shards.apply(shard, session -> session.defineAccount(7, 2, "brief")));
        shards.apply(0, "TransferRequest assetId=9 accountId=1 toAccountId=7 amount=600");
        move(0, 1, 7, 7, 600);
        shards.apply(1, "WithdrawalRequest assetId=9 accountId=7 amount=600");
        shards.apply(1, "AccountClosureRequest accountId=7");
        shards.restore(0, backup);

        assertReconciles();
        assertEquals(400, shards.balances(0).get(0));
    }

    @Test
    void shouldFreezeMoneyWhoseWayTwoShardsHaveLost() {
        List<SteppedShard.Backup> backups = List.of(linkAndBackUp(0), linkAndBackUp(1));
        move(0, 1, 1, 1, 900);
        move(1, 2, 1, 1, 1_900);
        shards.restore(0, backups.get(0));
        shards.restore(1, backups.get(1));

        assertEquals(List.of(0, 1), shards.reconcile().released());
        assertEquals(RejectReason.FROZEN, ask(0, WITHDRAW + 1));
        shards.apply(0, "UnfreezeRequest participantId=2");
        move(0, 1, 1, 1, 900);
        assertReconciles();
    }

    @Test
    void shouldStayHeldWithoutTheOtherShardsRecord() {
        SteppedShard.Backup backup = linkAndBackUp(0);
        move(0, 1, 1, 1, 900);
        shards.restore(0, backup);
        try (ShardReconciliation purged = shards.reconciliation(record -> {})) {
            assertTrue(purged.book().problems().get(0).contains("--backup"));
        }
        shards.shards.get(1).stop();
        assertEquals(List.of(0), shards.reconcile().held());
        assertEquals(List.of(0), shards.reconcile(1).released());

        // The shard returns after all, and a new transfer has the number of the lost one.
        shards.send(0, 1, 3, 3, 30);
        shards.shards.get(1).restart();
        assertReconciles();
        assertEquals(List.of(100L, 0L, 1_000L, 0L), shards.balances(0));
    }

    @Test
    void shouldRejectALateDeliveryFromTheLostHistory() {
        shards.restore(0, linkAndBackUp(0));
        assertReconciles();
        assertEquals(
                RejectReason.OTHER_GENERATION,
                ask(
                        1,
                        "ShardReceipt assetId=9 accountId=1 toAccountId=1 amount=10 fromShard=0 otherClusterId=100"
                                + " toShard=1 toClusterId=101 transferNumber=1 transferHash=5 symbol=USD decimals=2"
                                + " ownerName=ANN accountName=main transferStatus=under_way listOnly=0 generation=0"
                                + " otherGeneration=0"));
    }

    @Test
    void shouldRejectALateDeliveryWithoutAGenerationAfterAReset() {
        shards.restore(0, linkAndBackUp(0));
        try (TransferAudit audit = shards.auditor()) {
            audit.reset(0, 1);
        }
        String transfer = " otherClusterId=100 transferNumber=1 transferHash=5";
        assertEquals(
                RejectReason.OTHER_GENERATION,
                ask(
                        1,
                        "ShardDelivery assetId=9 toAccountId=1 amount=10 fromShard=0 toShard=1 toClusterId=101"
                                + " symbol=USD decimals=2 ownerName=ANN accountName=main" + transfer));
        assertEquals(
                RejectReason.OTHER_GENERATION, ask(1, "ShardConfirmation toShard=0 transferStatus=arrived" + transfer));
    }

    @Test
    void shouldListInsteadOfResetting() {
        SteppedShard.Backup backup = linkAndBackUp(0);
        move(0, 1, 1, 1, 900);
        shards.restore(0, backup);
        try (ShardReconciliation reconciliation = shards.reconciliation();
                TransferAudit audit = shards.auditor()) {
            assertThrows(IllegalStateException.class, () -> audit.reset(0, 1));
            assertEquals(List.of(0), reconciliation.list(0, 1).released());
        }
        move(0, 1, 3, 3, 1);
        assertEquals(1_000, shards.balances(0).get(0));
        assertEquals(RejectReason.MONEY_HELD, ask(0, WITHDRAW + 1));
        assertReconciles();
        assertEquals(100, shards.balances(0).get(0));
    }

    @Test
    void shouldHoldUnderOlderRulesAndReconcileAfterTheUpgrade() {
        shards = new SteppedShards(2, 3);
        SteppedShard.Backup backup = linkAndBackUp(0);
        move(0, 1, 1, 2, 900);
        shards.restore(0, backup);
        assertTrue(shards.reconcile().problems().get(0).contains("tally cluster upgrade"));
        assertNotEquals(RejectReason.NONE, ask(0, WITHDRAW + 1));

        for (SteppedShard shard : shards.shards) {
            shard.stateRules();
            BlockingClient<IllegalStateException> desk = shards.desk(shard.shard(), SteppedShards.OPERATOR);
            desk.connection().sendRulesUpgrade(Rules.NEWEST.version());
            desk.await(
                    "the upgrade",
                    () -> shard.engine().venue().genesis().rules().equals(Rules.NEWEST));
        }
        assertReconciles();
        assertEquals(List.of(100L, 0L, 1_000L, 0L), shards.balances(0));
    }
}
