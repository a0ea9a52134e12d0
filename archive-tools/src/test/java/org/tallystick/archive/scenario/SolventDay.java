package org.tallystick.archive.scenario;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;

/**
 * An exchange that is upgraded to version 4 while the liquidation account has a position, and then sees every event and
 * reason of that version. It has snapshots before the upgrade, after the budget is used, and while a price is held.
 */
public final class SolventDay {
    public static final int EUR = 96;
    public static final int OLD = 21;
    public static final int SWAP = 22;
    public static final int FIRST_ACCOUNT = 21;
    public static final List<String> ACCOUNTS = List.of("fay", "gus", "ida", "jon", "kim", "lee", "max");

    private static final int FAY = FIRST_ACCOUNT;
    private static final int GUS = 22;
    private static final int IDA = 23;
    private static final int JON = 24;
    private static final int KIM = 25;
    private static final int LEE = 26;
    private static final int MAX = 27;
    private static final String TRANSFER = "TransferRequest assetId=96 accountId=22 toAccountId=21 amount=1 reference=";
    private static final List<ClearingTerms.Tier> TIERS = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));

    public final Scenario node;
    public final ScenarioClient ops;

    private final ScenarioClient fund;
    private long id = 80_000;

    public SolventDay(ClockMode clock) {
        this(new Scenario(clock).open(ClearedDay::withClearing));
    }

    /** Continues the log of an exchange that follows version 3 of the rules. */
    public SolventDay(Scenario node) {
        this.node = node;
        ops = node.client(Scenario.OPERATOR, "risk");
        ops.defineParticipant(10, "FUND", 1);
        ACCOUNTS.forEach(name -> ops.defineAccount(FAY + ACCOUNTS.indexOf(name), 10, name));
        ops.defineAsset(EUR, "EUR", 2);
        fund = node.client("FUND", "fund");
        upgrade();
        liquidations();
        reduceOnlyOrders();
        heldPrice();
        positionLimit();
        oldPrice();
        references();
    }

    private void upgrade() {
        define(OLD, "OLD", ClearingTerms.derivative(ClearingKind.FUTURE, EUR, 0, 0, TIERS));
        List.of(FAY, IDA, KIM, MAX).forEach(account -> deposit(account, "10000"));
        List.of(GUS, JON, LEE).forEach(account -> deposit(account, "100000"));
        trade(OLD, FAY, GUS, 10, 100);
        trade(OLD, MAX, GUS, 2, 100);
        ops.command("MarkRequest instrumentId=21 price=94");
        node.snapshot();
        IntStream.range(0, 3).forEach(member -> node.connect("tallystick-node-" + member + "/3r4"));
        OrderTypesDay.upgrade(node, ops, 4);
    }

    /** First as in the example of docs/reference/clearing.md, but with two shorts. Then with a budget. */
    private void liquidations() {
        define(
                SWAP,
                "SWAP",
                new ClearingTerms(
                        ClearingKind.PERPETUAL,
                        EUR,
                        ClearingTerms.ABSENT,
                        BigDecimal.ONE,
                        0,
                        0,
                        TIERS,
                        60_000,
                        20_000,
                        100));
        trade(SWAP, IDA, JON, 6, 100);
        trade(SWAP, IDA, KIM, 4, 100);
        order(IDA, SWAP).sell(2).limit(120).send();
        order(KIM, SWAP).buy(1).limit(50).send();
        order(LEE, SWAP).buy(2).limit(94).send();
        ops.command("MarkRequest instrumentId=22 price=94");
        ops.command("InsuranceRequest instrumentId=96 amount=10000 reference=101");
        ops.command("LiquidationBudgetRequest instrumentId=22 amount=-1");
        ops.command("LiquidationBudgetRequest instrumentId=22 amount=2000");
        order(LEE, SWAP).buy(3).limit(78).send();
        ops.command("MarkRequest instrumentId=22 price=85");
        node.snapshot();
    }

    private void reduceOnlyOrders() {
        trade(SWAP, LEE, JON, 2, 85);
        order(LEE, SWAP).sell(7).limit(120).reduceOnly().send();
        order(LEE, SWAP).sell(3).stop(80).onMark().reduceOnly().send();
        trade(SWAP, MAX, LEE, 4, 85);
        order(MAX, OLD).buy(1).limit(80).send();
    }

    private void heldPrice() {
        ops.command("IndexRequest instrumentId=22 price=85");
        ops.marginTerms(SWAP, new MarginTerms(List.of(TIERS.get(0), TIERS.get(0)), 60_000, 5_000));
        ops.marginTerms(SWAP, new MarginTerms(List.of(new ClearingTerms.Tier(0, 200_000, 100_000)), 60_000, 5_000));
        ops.command("PriceGuardRequest instrumentId=22 maxJump=10");
        order(GUS, SWAP).buy(1).stop(86).limit(86).send();
        order(GUS, SWAP).buy(2).limit(55).send();
        ops.command("IndexRequest instrumentId=22 price=60");
        node.snapshot();
        order(GUS, SWAP).buy(1).limit(40).send();
        order(LEE, SWAP).sell(1).limit(86).reduceOnly().send();
        order(JON, SWAP).buy(1).limit(86).send();
        ops.command("PriceConfirmationRequest instrumentId=22 price=40");
        ops.command("PriceConfirmationRequest instrumentId=22 price=60");
        ops.command("PriceConfirmationRequest instrumentId=22 price=60");
    }

    private void positionLimit() {
        ops.command("LimitRequest participantId=10 accountId=25 instrumentId=22 limitKind=POSITION limitValue=2");
        order(KIM, SWAP).buy(3).limit(50).send();
        order(KIM, SWAP).buy(3).stop(60).limit(50).onMark().send();
    }

    /** The book pulls two timed marks down, but only to the edge of the band. A mark that fell further would trigger the stop. */
    private void oldPrice() {
        order(LEE, SWAP).sell(1).limit(56).send();
        order(GUS, SWAP).sell(1).stop(58).onMark().send();
        for (int i = 0; i < 2; i++) {
            node.pass(TimeUnit.MINUTES.toNanos(1));
            order(KIM, SWAP).buy(1).limit(56).send();
        }
        ops.command("PriceGuardRequest instrumentId=21 maxJump=2.5");
        ops.command("MarkRequest instrumentId=21 price=940");
    }

    private void references() {
        deposit(FAY, "100 reference=102");
        pay(102).pay(103);
        node.pass(TimeUnit.HOURS.toNanos(25));
        deposit(FAY, "100 reference=102");
    }

    /**
     * The exchange forgets the references 102 and 103. That takes half a million payments, so their references
     * are put straight into the engine, and the log does not replay beyond this point.
     */
    public SolventDay withForgottenReferences() {
        ops.command("SharesRequest reservePercent=50 guaranteedPercent=1");
        for (long range = 1; range < 1 << 19; range++) {
            node.engine().venue().references().takeOver(10, 1_000 + 2 * range, node.timeNs());
        }
        return pay(105);
    }

    /** The operator turns joined frames off. */
    public SolventDay withoutJoining() {
        ops.command("FrameJoiningRequest joining=OFF");
        return this;
    }

    /** A transfer between two accounts. */
    public SolventDay pay(long reference) {
        fund.command(TRANSFER + reference);
        return this;
    }

    private void define(int instrumentId, String symbol, ClearingTerms terms) {
        ops.defineClearedInstrument(instrumentId, symbol, "", 0, 1, 0, 1, 1, 1_000_000, terms);
        ops.tradingPhase(instrumentId, TradingPhase.CONTINUOUS);
        ops.command("MarkRequest price=100 instrumentId=" + instrumentId);
    }

    private void deposit(int account, String amount) {
        ops.command("DepositRequest assetId=96 accountId=" + account + " amount=" + amount);
    }

    private void trade(int instrument, int buyer, int seller, long quantity, long price) {
        order(seller, instrument).sell(quantity).limit(price).send();
        order(buyer, instrument).buy(quantity).limit(price).send();
    }

    /** Begins an order of one of the accounts. */
    public OrderBuilder order(int account, int instrument) {
        fund.defaultAccount(account);
        return fund.order(instrument).id(++id);
    }

    /** A leader's clock is a year ahead, and a price is given meanwhile. After the reset that price grows old. */
    public SolventDay withClockReset() {
        long yearNs = TimeUnit.DAYS.toNanos(365);
        node.pass(yearNs).newTerm(1).timer(1).pass(-yearNs).newTerm(0);
        ops.command("IndexRequest instrumentId=22 price=60");
        node.snapshot();
        for (int i = 0; i < 2; i++) {
            ops.command(OperatorCommand.of("ClockResetRequest").set("operatorTime", node.timeNs()));
        }
        order(GUS, SWAP).buy(1).limit(40).send();
        node.pass(TimeUnit.MINUTES.toNanos(1));
        order(GUS, SWAP).buy(1).limit(40).send();
        return this;
    }
}
