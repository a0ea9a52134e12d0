package org.tallystick.archive.scenario;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;

/** The sequences of events that version 6 of the rules adds. One transaction makes at most two trades. */
public final class FirmDay {
    private static final int YEN = 91;
    private static final int LIVE = 71;
    private static final int JUNE = 72;
    private static final List<String> ACCOUNTS = List.of("ada", "bea", "cyd", "dot");
    private static final int ADA = 71;
    private static final int BEA = 72;
    private static final int CYD = 73;
    private static final int DOT = 74;

    public final Scenario node = new Scenario(ClockMode.LOG).open(genesis -> {
        genesis.rulesVersion = 6;
        genesis.maxFillsPerCommand = 2;
    });

    private final ScenarioClient ops = node.client(Scenario.OPERATOR, "firm");
    private final ScenarioClient guild;
    private long id = 120_000;

    /** Has index prices that compute marks, funding in parts, a lock, and a final price near the mark. */
    public FirmDay() {
        ops.defineParticipant(20, "GUILD", 1);
        ops.defineAsset(YEN, "YEN", 0);
        for (int account = ADA; account <= DOT; account++) {
            ops.defineAccount(account, 20, ACCOUNTS.get(account - ADA));
            ops.command("DepositRequest assetId=91 amount=100000 accountId=" + account);
        }
        guild = node.client("GUILD", "guild");
        define(LIVE, "LIVE", ClearingKind.PERPETUAL, 4_000, 10_000);
        define(JUNE, "JUNE", ClearingKind.FUTURE, 50_000, 1_000);
        liveMarks();
        lock();
    }

    private void liveMarks() {
        trade(LIVE, ADA, BEA, 5, 10_000);
        ops.command("FundingTermsRequest instrumentId=71 fundingIntervalMs=3600000");
        node.snapshot();
        ops.command("IndexRequest instrumentId=71 price=10020");
        ops.command("IndexRequest instrumentId=71 price=10015");
        ops.command("PriceGuardRequest instrumentId=71 maxJump=10");
        ops.command("FundingRequest instrumentId=71 rate=0.007");
    }

    /** Ada's long of 10 and her bid for 2 lock 12 lots at the mark of 1,160. She may take out all but that. */
    private void lock() {
        ops.command("PriceGuardRequest instrumentId=72 maxJump=10");
        trade(JUNE, ADA, BEA, 10, 1_160);
        order(ADA, JUNE).buy(2).limit(1_160).send();
        ops.command("MarkRequest instrumentId=72");
        ops.command("FinalPriceRequest instrumentId=72 price=1500");
        node.snapshot();
        order(ADA, LIVE).buy(1).limit(9_000).send();
        long available = node.engine()
                .venue()
                .exchange()
                .clearing()
                .ledger()
                .assets()
                .get(YEN)
                .balances()
                .get(ADA)
                .available(new ExactNumber())
                .saturated();
        ops.command("WithdrawalRequest assetId=91 accountId=71 amount=" + (available - 12 * 1_160));
        ops.command("FinalPriceRequest instrumentId=72 price=1170");
    }

    /**
     * Adds an uncross in parts with a snapshot within. Cyd's protection triggers in the first part, and her order keeps trading.
     * Bea's reduce-only market order is funded, and her limit order waits to follow the position.
     */
    public FirmDay withUncrossInParts() {
        guild.command("MmpRequest accountId=73 quantityLimit=2 windowMs=1");
        ops.tradingPhase(LIVE, TradingPhase.OPENING_AUCTION);
        order(CYD, LIVE).sell(20).limit(10_015).mmp().send();
        order(BEA, LIVE).buy(1).market().reduceOnly().send();
        IntStream.range(0, 4)
                .forEach(each -> order(DOT, LIVE).buy(1).limit(10_015).send());
        order(BEA, LIVE).buy(5).limit(10_015).reduceOnly().send();
        ops.command("AuctionEndRequest instrumentId=71");
        node.snapshot().timer(4);
        order(DOT, LIVE).buy(1).limit(9_001).send();
        return this;
    }

    private void define(int instrumentId, String symbol, ClearingKind kind, int maintenancePpm, long mark) {
        List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, maintenancePpm));
        ops.defineClearedInstrument(
                instrumentId, symbol, "", 0, 1, 0, 1, 1, 1_000_000, ClearingTerms.derivative(kind, YEN, 0, 0, tiers));
        ops.tradingPhase(instrumentId, TradingPhase.CONTINUOUS);
        ops.command("MarkRequest price=" + mark + " instrumentId=" + instrumentId);
    }

    private void trade(int instrument, int buyer, int seller, long quantity, long price) {
        order(seller, instrument).sell(quantity).limit(price).send();
        order(buyer, instrument).buy(quantity).limit(price).send();
    }

    private OrderBuilder order(int account, int instrument) {
        guild.defaultAccount(account);
        return guild.order(instrument).id(++id);
    }
}
