package org.tallystick.archive.scenario;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Every event and reason that version 5 of the rules adds to clearing. It has a snapshot within a funding interval, and one
 * with a debt and a held final price.
 */
public final class FairDay {
    private static final int GBP = 90;
    private static final int FAIR = 51;
    private static final int MAY = 52;
    private static final List<String> ACCOUNTS = List.of("amy", "ben", "cat", "dan", "eve", "fox");
    private static final int AMY = 51;
    private static final int BEN = 52;
    private static final int CAT = 53;
    private static final int DAN = 54;
    private static final int EVE = 55;
    private static final int FOX = 56;

    public final Scenario node;

    private final ScenarioClient ops;
    private final ScenarioClient club;
    private long id = 110_000;

    public FairDay(ClockMode clock) {
        this(new Scenario(clock).open(genesis -> {
            genesis.rulesVersion = 5;
        }));
    }

    /** Continues the log of an exchange that follows version 5. */
    public FairDay(Scenario node) {
        this.node = node;
        ops = node.client(Scenario.OPERATOR, "fair");
        ops.defineParticipant(19, "CLUB", 1);
        ACCOUNTS.forEach(name -> ops.defineAccount(AMY + ACCOUNTS.indexOf(name), 19, name));
        ops.defineAsset(GBP, "GBP", 2);
        club = node.client("CLUB", "club");
        define(FAIR, "FAIR", ClearingKind.PERPETUAL);
        define(MAY, "MAY", ClearingKind.FUTURE);
        List.of(DAN, EVE).forEach(account -> deposit(account, 100_000));
        funding();
        badTerms();
        refunds();
        stops();
        debts();
        expiry();
    }

    private void funding() {
        deposit(AMY, 1_000);
        deposit(BEN, 500);
        trade(FAIR, AMY, DAN, 10, 1_000);
        trade(FAIR, BEN, DAN, 5, 1_000);
        trade(FAIR, EVE, DAN, 1, 1_001);
        ops.command("FundingTermsRequest instrumentId=51 fundingIntervalMs=3600000");
        ops.command("IndexRequest instrumentId=51 price=998");
        node.pass(TimeUnit.MINUTES.toNanos(10));
        ops.command("IndexRequest instrumentId=51 price=999");
        node.snapshot().pass(TimeUnit.MINUTES.toNanos(50)).timer(1);
        ops.command("PriceGuardRequest instrumentId=51 maxJump=20");
        ops.command("FundingRequest instrumentId=51 rate=-0.0000125");
    }

    private void badTerms() {
        ops.command("FundingRequest instrumentId=51 rate=1");
        ops.command("FundingTermsRequest instrumentId=51 fundingPeriodMs=0");
        ops.command("FundingTermsRequest instrumentId=52 fundingPeriodMs=1000");
        ops.command("LiquidationFeeRequest instrumentId=51 liquidationFeePpm=50001");
        ops.command("BasisRequest instrumentId=51 basisPpm=1");
        ops.command("BasisRequest instrumentId=52 basisPpm=-100001");
    }

    /** Two accounts are liquidated together. The first bid pays for two that are beyond the limit. */
    private void refunds() {
        ops.command("LiquidationFeeRequest instrumentId=51 liquidationFeePpm=10000");
        order(EVE, FAIR).buy(13).limit(939).send();
        order(EVE, FAIR).buy(1).limit(890).send();
        order(EVE, FAIR).buy(1).limit(880).send();
        ops.command("MarkRequest instrumentId=51 price=940");
    }

    /** One stop precedes its position, and two meet a band that has just moved. A new tick rounds three, which keep their places. */
    private void stops() {
        order(EVE, MAY).buy(4).limit(1_000).send();
        order(EVE, MAY).sell(6).stop(300).reduceOnly().send();
        order(DAN, MAY).sell(1).limit(1_000).send();
        order(DAN, MAY).sell(3).limit(1_000).send();

        ops.command("ProtectionRequest instrumentId=51 dynamicBand=2");
        deposit(CAT, 2_000);
        trade(FAIR, DAN, CAT, 10, 930);
        order(DAN, FAIR).buy(1).limit(700).send();
        order(EVE, FAIR).sell(1).stop(930).onMark().send();
        order(EVE, FAIR).sell(5).stop(931).onMark().reduceOnly().send();
        order(EVE, FAIR).sell(2).stop(603).limit(601).reduceOnly().send();
        order(EVE, FAIR).sell(1).stop(600).send();
        order(EVE, FAIR).sell(1).stop(932).limit(1_100).onMark().send();
        ops.command("MarkRequest instrumentId=51 price=930");
        order(DAN, FAIR).sell(1).limit(1_100).send();
        ops.command("AmendRequest instrumentId=51 tickSize=5");
    }

    /** A gap ruins two longs. One has a hedge, whose gain repays most of its debt. The short keeps its stop. */
    private void debts() {
        ops.command("BasisRequest instrumentId=52 basisPpm=30000");
        ops.command("IndexRequest instrumentId=52 price=1000");
        deposit(FOX, 110);
        trade(MAY, FOX, DAN, 1, 1_013);
        long tradeId = node.engine().venue().exchange().nextTradeId();
        trade(MAY, CAT, DAN, 10, 1_013);
        order(DAN, MAY).buy(15).stop(1_200).reduceOnly().send();
        order(DAN, MAY).sell(1).limit(1_300).send();
        ops.command("IndexRequest instrumentId=52 price=700");
        ops.command("TradeBustRequest instrumentId=52 tradeId=" + tradeId);
        ops.command("MarkRequest instrumentId=51 price=800");
    }

    private void expiry() {
        ops.command("BasisRequest instrumentId=52 basisPpm=10000");
        ops.command("PriceGuardRequest instrumentId=52 maxJump=10");
        ops.command("WithdrawalRequest assetId=90 accountId=55 amount=100");
        ops.command("FinalPriceRequest instrumentId=52 price=600");
        node.snapshot();
        ops.command("WithdrawalRequest assetId=90 accountId=55 amount=100");
        order(EVE, FAIR).buy(1).limit(500).send();
        order(AMY, FAIR).buy(1).limit(505).send();
        ops.command("WithdrawalRequest assetId=90 accountId=52 amount=200");
        ops.command("PriceConfirmationRequest instrumentId=52 price=600");
        deposit(CAT, 100);
    }

    private void define(int instrumentId, String symbol, ClearingKind kind) {
        ClearingTerms terms =
                ClearingTerms.derivative(kind, GBP, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));
        ops.defineClearedInstrument(instrumentId, symbol, "", 0, 1, 0, 1, 1, 1_000_000, terms);
        ops.tradingPhase(instrumentId, TradingPhase.CONTINUOUS);
        ops.command("MarkRequest price=1000 instrumentId=" + instrumentId);
    }

    private void deposit(int account, long pounds) {
        ops.command("DepositRequest assetId=90 accountId=" + account + " amount=" + pounds * 100);
    }

    private void trade(int instrument, int buyer, int seller, long quantity, long price) {
        order(seller, instrument).sell(quantity).limit(price).send();
        order(buyer, instrument).buy(quantity).limit(price).send();
    }

    private OrderBuilder order(int account, int instrument) {
        club.defaultAccount(account);
        return club.order(instrument).id(++id);
    }
}
