package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineScenario.values;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.LedgerEvents;
import org.tallystick.engine.ledger.Payments;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.risk.Quotas;
import org.tallystick.engine.session.Participant;

/** What the golden cases of version 4 cannot show: several participants, reports, ended balances, snapshots and the node's own check. */
class SolvencyTest {
    private static final int USD = 10;
    private static final int BTC = 11;
    private static final int PERP = 2;
    private static final int SPOT = 3;
    private static final int ANN = 2;
    private static final int BOB = 3;

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender ann;
    private EngineFixture.Sender bob;

    @BeforeEach
    void open() {
        log.rulesVersion = 4;
        log.open().asset(USD, "USD").asset(BTC, "BTC").cleared(SPOT, "BTC-USD", ClearingTerms.spot(BTC, USD, 0, 0));
        log.cleared(PERP, "PERP", ClearingTest.PERPETUAL).mark(PERP, 1_000);
        log.participant(ANN, "ANN", Participant.TRADER).participant(BOB, "BOB", Participant.TRADER);
        log.account(ANN, ANN, "main")
                .account(BOB, BOB, "main")
                .deposit(USD, ANN, 1_100)
                .deposit(USD, BOB, 10_000);
        ann = log.attach(20, "ANN", "desk");
        log.order(ANN, PERP, 1, Side.BUY, 1_000, 10, TimeInForce.GTC);
        bob = log.attach(21, "BOB", "desk");
        log.order(BOB, PERP, 1, Side.SELL, 1_000, 10, TimeInForce.GTC).as(log.operator);
        scenario.skip();
    }

    private Ledger ledger() {
        return scenario.apply().engine.venue().exchange().clearing().ledger();
    }

    private void index(long price) {
        log.command("IndexRequest", "instrumentId", PERP, "price", price);
    }

    private List<String> causesReportedTo(EngineFixture.Sender sender) {
        return values(scenario.fullReports(sender.sessionId), "LiquidationReport", "positionCause");
    }

    @Test
    void shouldReportToTheSessionThatTradedOrElseToTheNewest() {
        EngineFixture.Sender idle = log.attach(22, "ANN", "idle");
        EngineFixture.Sender heir = log.attach(23, "BOB", "heir");
        EngineFixture.Sender gone = log.attach(24, "BOB", "gone");
        log.disconnect(21)
                .disconnect(24)
                .as(log.operator)
                .removeSession(BOB, bob.sessionId)
                .removeSession(BOB, gone.sessionId)
                .mark(PERP, 930);

        assertEquals(List.of("CLOSE_OUT"), causesReportedTo(ann));
        assertEquals(List.of(), causesReportedTo(idle));
        assertEquals(List.of("DELEVERAGING"), causesReportedTo(heir));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldLetNoTraderHoldOrConfirmAPrice() {
        log.command("PriceGuardRequest", "instrumentId", PERP, "maxJump", 10)
                .as(ann)
                .mark(PERP, 1);
        log.command("PriceGuardRequest", "instrumentId", PERP)
                .command("LiquidationBudgetRequest", "instrumentId", PERP, "amount", 5);
        log.as(log.operator)
                .command("PriceConfirmationRequest", "instrumentId", PERP, "price", 1)
                .mark(PERP, 1);
        log.as(ann).command("PriceConfirmationRequest", "instrumentId", PERP, "price", 1);

        assertEquals(
                List.of(
                        "NOT_AUTHORIZED",
                        "NOT_AUTHORIZED",
                        "NOT_AUTHORIZED",
                        "NO_HELD_PRICE",
                        "PRICE_JUMP",
                        "NOT_AUTHORIZED"),
                values(scenario.fullEvents(), "CommandRejected", "reason"));
        assertEquals(1_000, ledger().instruments().get(PERP).prices().mark);
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldNotPayFundingFromTheFundAfterTheBandHasNarrowed() {
        // Bob holds the mark price at the edge of the band for an hour. Then the index falls to a tenth.
        index(1_000);
        log.deposit(USD, ANN, 100_000)
                .as(bob)
                .order(BOB, PERP, 2, Side.BUY, 1_020, 1, TimeInForce.GTC)
                .order(BOB, PERP, 3, Side.SELL, 1_021, 1, TimeInForce.GTC);
        log.as(log.operator)
                .command("MarkRequest", "instrumentId", PERP)
                .as(bob)
                .massCancel(BOB)
                .as(log.operator);
        log.timeNs += 3_600_000_000_000L;
        index(100);
        log.account(4, "long").account(5, "short").deposit(USD, 4, 1_010).deposit(USD, 5, 1_100);
        log.order(4, PERP, 1, Side.BUY, 101, 100, TimeInForce.GTC)
                .order(5, PERP, 1, Side.SELL, 101, 100, TimeInForce.GTC);
        scenario.skip();
        log.command("FundingRequest", "instrumentId", PERP);

        // 110 lots pay step less band, which is 4. The whole premium of 15 would exceed the new long's margin.
        assertEquals(List.of("440"), values(scenario.fullEvents(), "RunSettled", "collected"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldEndAnEmptyBalanceOnceNoOrderCanPayIntoIt() {
        log.account(4, "buyer").deposit(USD, 4, 50).order(4, SPOT, 1, Side.BUY, 10, 5, TimeInForce.GTC);
        assertEquals(2 + 2, ledger().balanceCount());
        log.cancel(4, SPOT, 1);
        assertEquals(2 + 1, ledger().balanceCount());
        log.command("WithdrawalRequest", "assetId", USD, "accountId", 4, "amount", 50);
        assertEquals(2, ledger().balanceCount());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldBustATradeWhoseBalancesHaveEnded() {
        log.account(4, "buyer").account(5, "seller").deposit(USD, 4, 50).deposit(BTC, 5, 5);
        log.order(4, SPOT, 1, Side.BUY, 10, 5, TimeInForce.GTC).order(5, SPOT, 1, Side.SELL, 10, 5, TimeInForce.GTC);
        assertNull(ledger().assets().get(USD).balances().get(4));
        log.command(
                "TradeBustRequest",
                "instrumentId",
                SPOT,
                "tradeId",
                scenario.engine.venue().exchange().nextTradeId() - 1);

        assertEquals(50, ledger().assets().get(USD).balances().get(4).cash());
        assertEquals(5, ledger().assets().get(BTC).balances().get(5).cash());
        assertEquals(2 + 2, ledger().balanceCount());
    }

    @Test
    void shouldKeepBalancesForOtherParticipants() {
        Quotas quotas = new Quotas();
        quotas.follow(Rules.NEWEST);
        Ledger ledger =
                new Ledger(new LedgerEvents() {}, new EngineClock(), quotas, account -> account == 1 ? BOB : ANN);
        ledger.follow(Rules.NEWEST);
        Asset usd = ledger.addAsset(USD, "USD", 0);
        Payments payments = new Payments(ledger);
        int account = 2;
        while (payments.deposit(usd, account, 1, NewOrder.ABSENT) == null) {
            account++;
        }

        assertEquals(MessageLimits.MAX_BALANCES - MessageLimits.MAX_BALANCES / 10, ledger.balanceCount());
        assertEquals(
                RejectReason.BOUND_REACHED,
                payments.transfer(usd, 2, account, 1, NewOrder.ABSENT, false).reason());
        assertNull(payments.withdraw(usd, 2, 1, NewOrder.ABSENT, false));
        ledger.endTransaction();
        assertNull(payments.deposit(usd, account, 1, NewOrder.ABSENT));
        assertNull(payments.deposit(usd, 1, 1, NewOrder.ABSENT));
    }

    @Test
    void shouldStopInTheTransactionThatLeavesAnAccountUncovered() {
        log.as(ann).order(ANN, PERP, 2, Side.SELL, 1_100, 10, TimeInForce.GTC);
        Exchange exchange = scenario.apply().engine.venue().exchange();
        exchange.forEachOrder(
                exchange.instruments().get(PERP),
                order -> scenario.engine.orders().reprice(order, 1, 10));
        log.reduce(ANN, PERP, 2, 1);

        assertTrue(assertThrows(IllegalStateException.class, scenario::apply)
                .getMessage()
                .endsWith("does not cover its stress of 9041"));
    }
}
