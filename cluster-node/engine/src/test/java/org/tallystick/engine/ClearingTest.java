package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineScenario.values;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ledger.LedgerDamage;
import org.tallystick.engine.ledger.TrialBalance;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.snapshot.SnapshotException;

/** What the golden cases of clearing cannot show: who may do and see what, repeats, pages, snapshots and the node's own checks. */
class ClearingTest {
    static final ClearingTerms PERPETUAL = ClearingTerms.derivative(
            ClearingKind.PERPETUAL, 10, -100, 1_000, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));

    private static final int USD = 10;
    private static final int PERP = 2;
    private static final int ANN = 2;
    private static final int BOB = 3;

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender ann;
    private EngineFixture.Sender bob;

    @BeforeEach
    void open() {
        log.rulesVersion = 3;
        log.open().asset(USD, "USD").cleared(PERP, "PERP", PERPETUAL).mark(PERP, 1_000);
        log.participant(ANN, "ANN", Participant.TRADER).participant(BOB, "BOB", Participant.TRADER);
        log.account(ANN, ANN, "main").account(BOB, BOB, "main").account(4, ANN, "other");
        log.deposit(USD, ANN, 1_100).deposit(USD, BOB, 10_000);
        ann = log.attach(20, "ANN", "desk");
        log.order(ANN, PERP, 1, Side.BUY, 1_000, 10, TimeInForce.GTC);
        bob = log.attach(21, "BOB", "desk");
        log.order(BOB, PERP, 1, Side.SELL, 1_000, 10, TimeInForce.GTC).as(log.operator);
        scenario.skip();
    }

    private void transfer(int from, int to, long amount) {
        log.command(
                "TransferRequest",
                "assetId",
                USD,
                "accountId",
                from,
                "toAccountId",
                to,
                "amount",
                amount,
                "reference",
                7);
    }

    private void withdraw(long amount, long reference) {
        log.command("WithdrawalRequest", "assetId", USD, "accountId", BOB, "amount", amount, "reference", reference);
    }

    @Test
    void shouldLetATraderMoveOnlyItsOwnAvailableMoneyBetweenItsOwnAccounts() {
        log.as(ann).deposit(USD, ANN, 1).mark(PERP, 2_000).asset(11, "EUR");
        transfer(BOB, ANN, 1);
        transfer(ANN, BOB, 1);
        transfer(ANN, ANN, 1);
        transfer(ANN, 4, 102);
        transfer(ANN, 4, 101);
        List<String> reports = scenario.fullReports(ann.sessionId);
        assertEquals(
                List.of(
                        "NOT_AUTHORIZED",
                        "NOT_AUTHORIZED",
                        "NOT_AUTHORIZED",
                        "NOT_OWNER",
                        "NOT_OWNER",
                        "BAD_VALUE",
                        "INSUFFICIENT_FUNDS",
                        "NONE"),
                values(reports, "AdminReport", "reason"));
        assertEquals(List.of("101"), values(reports.subList(6, 7), "AdminReport", "badFieldBound"));
        assertEquals(List.of("101"), values(scenario.fullEvents(), "TransferBooked", "amount"));
    }

    @Test
    void shouldBookAReferenceOnceADay() {
        withdraw(9_000, 5);
        withdraw(100, 5);
        withdraw(100, 5);
        withdraw(101, 5);
        log.deposit(USD, BOB, 1)
                .command("DepositRequest", "assetId", USD, "accountId", BOB, "amount", 100, "reference", 5);
        log.timeNs += MessageLimits.REQUEST_KEY_WINDOW_NS;
        withdraw(100, 5);
        assertEquals(
                List.of(
                        "INSUFFICIENT_FUNDS",
                        "NONE",
                        "DUPLICATE_REQUEST",
                        "REQUEST_KEY_REUSED",
                        "NONE",
                        "REQUEST_KEY_REUSED",
                        "NONE"),
                values(scenario.fullReports(1), "AdminReport", "reason"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepAKeyOnceThatIsAlsoTheReference() {
        log.as(ann).keyed(ClearingCommands.REFERENCE_KEY, 7, 1);
        transfer(ANN, 4, 1);
        assertEquals(1, scenario.apply().engine.venue().requests().count());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldShowATraderOnlyItsOwnMoney() {
        log.mark(PERP, 930).as(bob);
        assertEquals(
                List.of("3"),
                values(ListedPages.all(scenario, ListKind.BALANCES, bob.sessionId), "ListedBalance", "accountId"));
        assertEquals(
                List.of("3"),
                values(ListedPages.all(scenario, ListKind.POSITIONS, bob.sessionId), "ListedPosition", "accountId"));
        log.list(ListKind.BALANCES, request -> request.accountId(ANN));
        assertEquals(List.of("BusinessMessageReject NOT_OWNER"), scenario.reports(bob.sessionId));
        log.as(log.operator);
        assertEquals(
                List.of("FEES", "POOL", "CASH"),
                values(ListedPages.all(scenario, ListKind.BALANCES, 1), "ListedBalance", "ledgerAccount"));
        assertEquals(
                List.of("0", "3"),
                values(ListedPages.all(scenario, ListKind.POSITIONS, 1), "ListedPosition", "accountId"));
    }

    @Test
    void shouldListEachEntryOnceOverManyPages() {
        List<String> accounts = new ArrayList<>(List.of("2", "3"));
        log.asset(11, "EUR");
        for (int id = 5; id <= 100; id++) {
            log.account(id, "a" + id)
                    .deposit(USD, id, 500)
                    .deposit(11, id, id)
                    .order(id, PERP, 1, Side.BUY, 900, 1, TimeInForce.GTC);
            accounts.add(String.valueOf(id));
        }
        scenario.skip();
        assertEquals(accounts, values(ListedPages.all(scenario, ListKind.POSITIONS, 1), "ListedPosition", "accountId"));
        List<String> balances = values(ListedPages.all(scenario, ListKind.BALANCES, 1), "ListedBalance", "accountId");
        assertEquals(accounts, balances.subList(1, 1 + accounts.size()));
        assertEquals(accounts.subList(2, accounts.size()), balances.subList(1 + accounts.size(), balances.size()));
    }

    @Test
    void shouldMarkInEveryTransactionWithAnIntervalOfZero() {
        log.cleared(3, "FAST", PERPETUAL.withMarkInterval(0)).mark(3, 5);
        log.timeNs -= 1_000;
        log.deposit(USD, ANN, 1).timer();
        assertEquals(List.of("GIVEN", "TIMED", "TIMED"), values(scenario.fullEvents(), "MarkSet", "markKind"));
    }

    @Test
    void shouldExpireWhileItsDayOrdersDo() {
        for (int id = 2; id < 2 + 3 * log.maxWorkPerStep; id++) {
            log.as(bob).order(BOB, PERP, id, Side.BUY, 1, 1, TimeInForce.DAY);
        }
        log.as(log.operator).phase(PERP, TradingPhase.CLOSED).command("HaltRequest", "instrumentId", PERP);
        log.command("FinalPriceRequest", "instrumentId", PERP, "price", 1_000);
        Exchange exchange = scenario.apply().engine.venue().exchange();
        assertEquals(0, exchange.openOrders());
        assertEquals(1, exchange.pendingWork());
    }

    @Test
    void shouldLimitTheOrdersThatASettlementCycleCanCancel() {
        EngineScenario small = new EngineScenario(ClockMode.LOG);
        small.log.rulesVersion = 3;
        small.log.maxAuctionOrders = 10;
        small.log
                .open()
                .asset(USD, "USD")
                .cleared(PERP, "PERP", PERPETUAL)
                .mark(PERP, 1_000)
                .deposit(USD, 1, 1_000_000);
        small.skip();
        for (int id = 1; id <= 10; id++) {
            small.log.order(1, PERP, id, Side.BUY, 900, 1, TimeInForce.GTC);
        }
        assertEquals(List.of("BOUND_REACHED"), values(small.fullEvents(), "OrderRejected", "reason"));
    }

    @Test
    void shouldStopSoonWhereMoneyHasAppeared() {
        log.timer().timer();
        LedgerDamage.addCash(
                scenario.apply().engine.venue().exchange().clearing().ledger(), USD, BOB);
        assertThrows(SnapshotException.class, () -> scenario.output.restored(1));
        log.timer();
        assertEquals(
                "the ledger does not balance: USD has 11101 in its balances and 0 in settlement, but 11100 came in",
                assertThrows(IllegalStateException.class, scenario::apply).getMessage());
    }

    @Test
    void shouldStopSoonWhereAnOrderHoldsTooLittle() {
        log.asset(11, "BTC")
                .cleared(3, "BTC-USD", ClearingTerms.spot(11, USD, 0, 0))
                .deposit(USD, 1, 100);
        log.order(1, 3, 9, Side.BUY, 10, 5, TimeInForce.GTC).timer();
        Exchange exchange = scenario.apply().engine.venue().exchange();
        exchange.forEachOrder(
                exchange.instruments().get(3), order -> scenario.engine.orders().reprice(order, 10, 6));
        log.timer();
        assertTrue(assertThrows(IllegalStateException.class, scenario::apply)
                .getMessage()
                .endsWith("holds 50, but needs 60"));
    }

    @Test
    void shouldStopWherePositionsDoNotSumToZero() {
        LedgerDamage.addLot(scenario.engine.venue().exchange().clearing().ledger(), PERP, BOB);
        log.mark(PERP, 1_000);
        assertTrue(assertThrows(IllegalStateException.class, scenario::apply)
                .getMessage()
                .contains("sum to 1 lots"));
    }

    @Test
    void shouldAddUpBalancesWhileMoneyMovesBetweenThem() {
        TrialBalance trial =
                scenario.engine.venue().exchange().clearing().ledger().trialBalance();
        for (int step = 0; step < 20; step++) {
            trial.step(1);
            log.mark(PERP, 1_000 + step % 3).deposit(USD, ANN + step % 2, 5);
            assertTrue(scenario.events().contains("TransferBooked"));
        }
    }
}
