package org.tallystick.archive.scenario;

import static org.tallystick.client.ExchangeCommands.ABSENT;
import static org.tallystick.codecs.types.Side.BUY;
import static org.tallystick.codecs.types.Side.SELL;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.Genesis;

/** A day with the two examples of docs/reference/clearing.md, a perpetual, and a position beyond 128 bits. It has a snapshot in its middle. */
public final class ClearedDay {
    private static final int USD = 99;
    private static final int GOLD = 98;
    private static final int SPOT = 11;
    private static final int FUTURE = 12;
    private static final int PERPETUAL = 13;
    private static final int WIDE = 14;
    private static final int ANN = 11;
    private static final int BOB = 12;
    private static final int CY = 13;
    private static final int DI = 14;
    private static final int ED = 15;
    private static final List<ClearingTerms.Tier> TIERS =
            List.of(new ClearingTerms.Tier(0, 100_000, 50_000), new ClearingTerms.Tier(500_000, 200_000, 100_000));

    public final Scenario node;

    private final ScenarioClient ops;
    private final ScenarioClient firm;
    private long id = 70_000;

    public ClearedDay(ClockMode clock) {
        this(new Scenario(clock).open(ClearedDay::withClearing));
    }

    /** Continues the log of an exchange that follows version 3 of the rules. */
    public ClearedDay(Scenario node) {
        this.node = node;
        ops = node.client(Scenario.OPERATOR, "money");
        ops.defineParticipant(9, "FIRM", 1);
        List<String> accounts = List.of("ann", "bob", "cy", "di", "ed");
        accounts.forEach(name -> ops.defineAccount(ANN + accounts.indexOf(name), 9, name));
        ops.defineAsset(USD, "USD", 2);
        ops.defineAsset(GOLD, "GOLD", 3);
        firm = node.client("FIRM", "desk");
        spot();
        future();
        perpetual();
        refusals();
        wide();
        shards();
    }

    /** Lets an exchange follow rules that have clearing. */
    public static void withClearing(Scenario.GenesisChanges genesis) {
        genesis.rulesVersion = 3;
    }

    private void spot() {
        define(SPOT, "GOLD-USD", 2, ClearingTerms.spot(GOLD, USD, 1_000, 2_500));
        ops.command("DepositRequest assetId=99 accountId=11 amount=100000 reference=1");
        ops.command("DepositRequest assetId=98 accountId=12 amount=9000");
        limit(BOB, SPOT, SELL, 4, 1000);
        limit(ANN, SPOT, BUY, 10, 1001);
        limit(ANN, SPOT, BUY, 100, 1001);
        order(ANN, SPOT).buy(1).pegged(PegType.BID).limit(1005).send();
        order(ANN, SPOT).buy(100).stop(1001).limit(1002).send();
        ops.command("FeeRatesRequest participantId=9 makerFeePpm=-1000");
        limit(BOB, SPOT, SELL, 2, 1001);
        ops.command("TradeBustRequest instrumentId=11 tradeId=" + lastTradeId());
        ops.command("TransferRequest assetId=99 accountId=12 toAccountId=15 amount=996");
        ops.command("WithdrawalRequest assetId=99 accountId=12 amount=1000");
        ops.command("PayoutRequest instrumentId=99 source=FEES amount=4");
    }

    private void future() {
        define(FUTURE, "FUT", 0, ClearingTerms.derivative(ClearingKind.FUTURE, USD, 0, 0, TIERS));
        ops.command("MarkRequest instrumentId=12 price=100");
        deposit(CY, 10_000);
        deposit(DI, 100_000);
        deposit(ED, 100_000);
        limit(DI, FUTURE, SELL, 7, 100);
        limit(ED, FUTURE, SELL, 3, 100);
        limit(CY, FUTURE, BUY, 10, 100);
        limit(CY, FUTURE, SELL, 2, 120);
        ops.command("MarkRequest instrumentId=12 price=94");
        node.snapshot();
        ops.command("MarkRequest instrumentId=12 price=85");
        ops.command("InsuranceRequest instrumentId=12 amount=2500");
        limit(DI, FUTURE, BUY, 4, 84);
        ops.command("MarkRequest instrumentId=12 price=85");
        limit(ED, FUTURE, BUY, 1, 50);
        ops.command("FinalPriceRequest instrumentId=12 price=83");
    }

    private void perpetual() {
        define(
                PERPETUAL,
                "PERP",
                0,
                new ClearingTerms(
                        ClearingKind.PERPETUAL,
                        USD,
                        ClearingTerms.ABSENT,
                        new BigDecimal("0.5"),
                        0,
                        1_000,
                        TIERS,
                        60_000,
                        20_000,
                        3));
        ops.command("MarkRequest instrumentId=13 price=100");
        ops.command("IndexRequest instrumentId=13 price=99");
        deposit(CY, 6_000);
        order(BOB, PERPETUAL).buy(1).stop(100).limit(100).send();
        firm.newOrder(
                BOB, ++id, PERPETUAL, SELL, OrdType.MARKET, TimeInForce.IOC, ABSENT, 1, ExchangeCommands.REDUCE_ONLY);
        order(ED, PERPETUAL)
                .buy(1)
                .stop(100)
                .flags(ExchangeCommands.REDUCE_ONLY)
                .send();
        limit(ED, PERPETUAL, BUY, 1, 10);
        limit(DI, PERPETUAL, SELL, 10, 100);
        limit(CY, PERPETUAL, BUY, 10, 100);
        limit(CY, PERPETUAL, BUY, 1, 90);
        ops.command("FundingRequest instrumentId=13 rate=0.02");
        limit(ED, PERPETUAL, SELL, 1, 80);
        limit(DI, PERPETUAL, BUY, 1, 80);
        limit(ED, PERPETUAL, SELL, 1, 80);
        node.pass(60_000_000_000L);
        limit(ANN, SPOT, BUY, 1, 900);
    }

    private void refusals() {
        ops.command("WithdrawalRequest assetId=99 accountId=12 amount=1000000");
        ops.command("DepositRequest assetId=97 accountId=12 amount=1");
        ops.command("MarkRequest instrumentId=12 price=90");
        ops.defineClearedInstrument(WIDE, "BAD", "", 3, 1, 0, 1, 1, 10, ClearingTerms.spot(GOLD, USD, 0, 0));
        ops.defineClearedInstrument(
                WIDE,
                "BAD",
                "",
                0,
                1,
                0,
                1,
                1,
                10,
                ClearingTerms.derivative(ClearingKind.FUTURE, USD, 0, 0, List.of(TIERS.get(0), TIERS.get(0))));
    }

    /** Ann and Bob trade 2^62 at 1, and the mark goes to 2^62 too. A lot at one tick is worth 10^4 units. */
    private void wide() {
        long many = 1L << 62;
        ops.defineAsset(97, "WEI", 18);
        ops.defineClearedInstrument(
                WIDE,
                "WIDE",
                "",
                7,
                1,
                7,
                1,
                1,
                many,
                ClearingTerms.derivative(ClearingKind.FUTURE, 97, 0, 0, List.of(new ClearingTerms.Tier(0, 2, 1))));
        ops.tradingPhase(WIDE, TradingPhase.CONTINUOUS);
        ops.command("MarkRequest instrumentId=14 price=1");
        ops.command("DepositRequest assetId=97 accountId=11 amount=1000000000000000000");
        ops.command("DepositRequest assetId=97 accountId=12 amount=1000000000000000000");
        limit(ANN, WIDE, BUY, many, 1);
        limit(BOB, WIDE, SELL, many, 1);
        ops.command("MarkRequest instrumentId=14 price=" + many);
    }

    /** The operator plays the relay to a shard 1, which sends 5 USD, and has no capacity for 3 USD. */
    private void shards() {
        Genesis own = node.engine().venue().genesis();
        String send = "ShardTransferRequest assetId=99 accountId=14 amount=300 toShard=1 reference=2";
        ops.command(send);
        ops.command("ShardLinkRequest otherShard=1 otherClusterId=7");
        ops.command("ShardLinkRequest otherShard=1 otherClusterId=8");
        ops.command(send);
        long hash = node.engine()
                .venue()
                .exchange()
                .clearing()
                .shardLinks()
                .byShard()
                .get(1)
                .underWay()
                .getFirst()
                .hash(own.clusterId());
        String confirm = "ShardConfirmation toShard=1 otherClusterId=7 transferStatus=no_room transferHash=" + hash;
        ops.command(confirm + " transferNumber=2");
        ops.command(confirm + " transferNumber=1");
        ops.command(
                "ShardDelivery assetId=99 toAccountId=14 amount=500 fromShard=1 otherClusterId=7 transferNumber=1 transferHash=5"
                        + " symbol=USD decimals=2 ownerName=FIRM accountName=di toShard=" + own.shard()
                        + " toClusterId=" + own.clusterId());
    }

    /** Its event names the shard's own number, so it is no part of the day that tests compare between shards. */
    public Scenario withReset() {
        ops.command("ShardResetRequest fromShard=1 toShard=0 otherClusterId=7 endedNumber=0 takenNumber=1");
        return node;
    }

    /** Restores such a day as a shard, and books a lost transfer of a frozen account, whose reference is known. */
    public static Scenario reconciled(Scenario day) {
        ScenarioClient operator = day.restoreAsShard().client(Scenario.OPERATOR, "reconcile");
        String generation = " generation=" + day.engine().venue().generation();
        operator.command("WithdrawalRequest assetId=99 accountId=14 amount=1")
                .command("ShardReleaseRequest ofShard=0 generation=0")
                .command("FreezeRequest participantId=9 accountId=14")
                .command(
                        "ShardOutcome assetId=99 accountId=14 toAccountId=14 amount=1 toShard=1 otherClusterId=7 reference=2"
                                + " transferNumber=2 ownerName=FIRM transferStatus=arrived listOnly=0 otherGeneration=0"
                                + generation)
                .command("ShardReleaseRequest ofShard=0" + generation);
        return day;
    }

    private void define(int instrumentId, String symbol, int priceDecimals, ClearingTerms terms) {
        ops.defineClearedInstrument(instrumentId, symbol, "", priceDecimals, 1, 0, 1, 1, 1_000_000, terms);
        ops.tradingPhase(instrumentId, TradingPhase.CONTINUOUS);
    }

    private long lastTradeId() {
        return node.engine().venue().exchange().nextTradeId() - 1;
    }

    private void deposit(int account, long amount) {
        ops.command("DepositRequest assetId=99 accountId=" + account + " amount=" + amount);
    }

    private void limit(int account, int instrument, Side side, long quantity, long price) {
        firm.limit(account, ++id, instrument, side, price, quantity);
    }

    private OrderBuilder order(int account, int instrument) {
        firm.defaultAccount(account);
        return firm.order(instrument).id(++id);
    }
}
