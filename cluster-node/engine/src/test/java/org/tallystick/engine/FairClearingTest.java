package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.EngineScenario.values;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.session.Participant;

/** What the golden cases of version 5 cannot show: the timer, upgrades, reports and snapshots. Ann is long 10 at 1,000. */
class FairClearingTest {
    private static final int USD = 10;
    private static final int PERP = 2;
    private static final int HEDGE = 3;
    private static final int ANN = 2;
    private static final int BOB = 3;
    private static final int HOUR_MS = 3_600_000;
    private static final long HOUR_NS = HOUR_MS * 1_000_000L;
    private static final String ID = "instrumentId";
    private static final String PRICE = "price";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender ann;

    private void open(int rulesVersion) {
        log.rulesVersion = rulesVersion;
        log.open()
                .asset(USD, "USD")
                .cleared(PERP, "PERP", ClearingTest.PERPETUAL)
                .mark(PERP, 1_000);
        log.participant(ANN, "ANN", Participant.TRADER)
                .account(ANN, ANN, "main")
                .account(BOB, "bob");
        log.deposit(USD, ANN, 1_100).deposit(USD, BOB, 100_000);
        ann = log.attach(20, "ANN", "desk");
        log.order(ANN, PERP, 1, Side.BUY, 1_000, 10, TimeInForce.GTC).as(log.operator);
        log.order(BOB, PERP, 1, Side.SELL, 1_000, 10, TimeInForce.GTC);
        scenario.skip();
    }

    private EngineFixture upgrade() {
        log.connect(100, new NodePrincipal.KnownRules(0, 1, 5).principal());
        return log.upgrade(EngineFixture.CONNECTION, 5);
    }

    private long cashOfAnn() {
        return scenario.apply()
                .engine
                .venue()
                .exchange()
                .clearing()
                .ledger()
                .assets()
                .get(USD)
                .balances()
                .get(ANN)
                .cash();
    }

    @Test
    void shouldPayFundingFromTheTimerAndMakeUpAnOutageWithOnePeriod() {
        open(5);
        log.timeNs = (log.timeNs / HOUR_NS + 1) * HOUR_NS;
        log.command("FundingTermsRequest", ID, PERP, "fundingIntervalMs", HOUR_MS)
                .command("IndexRequest", ID, PERP, PRICE, 993);
        long before = cashOfAnn();

        // An eighth of the premium of 7 on 10 lots is 8.75.
        log.timeNs += HOUR_NS;
        log.timer().timer();
        assertEquals(before - 9, cashOfAnn());

        log.timeNs += 50 * HOUR_NS;
        log.timer().timer();
        assertEquals(before - 9 - 70, cashOfAnn());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepTheFundingTermsOfAnUpgradedPerpetualUntilTheyAreAmended() {
        open(4);
        upgrade().command("IndexRequest", ID, PERP, PRICE, 993);
        long before = cashOfAnn();
        log.timeNs += HOUR_NS;
        log.command("FundingRequest", ID, PERP);
        assertEquals(before - 70, cashOfAnn());

        log.command("FundingTermsRequest", ID, PERP);
        log.timeNs += HOUR_NS;
        log.command("FundingRequest", ID, PERP);
        assertEquals(before - 70 - 9, cashOfAnn());
        scenario.assertSameFromAnySnapshot();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefundInAnUpgradedDerivativeOnlyOnceItHasAFee(boolean isAmended) {
        open(4);
        upgrade().order(BOB, PERP, 2, Side.BUY, 930, 10, TimeInForce.GTC);
        if (isAmended) {
            log.command("LiquidationFeeRequest", ID, PERP);
        }
        long before = cashOfAnn();
        log.mark(PERP, 930);

        // The fee is 0.5 % of 9,300.
        List<String> refunds = values(scenario.fullEvents(), "TransferBooked", "transferKind").stream()
                .filter("REFUND"::equals)
                .toList();
        assertEquals(isAmended ? 1 : 0, refunds.size());
        log.deposit(USD, ANN, 1);
        assertEquals(1 + (isAmended ? before - 700 - 47 : 0), cashOfAnn());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepADebtAndItsUnbustableTradeThroughSnapshots() {
        open(5);
        long tradeId = scenario.engine.venue().exchange().nextTradeId() - 1;
        log.cleared(HEDGE, "HEDGE", ClearingTest.PERPETUAL).mark(HEDGE, 1_000).deposit(USD, ANN, 1_000);
        log.as(ann).order(ANN, HEDGE, 2, Side.SELL, 1_000, 10, TimeInForce.GTC).as(log.operator);
        log.order(BOB, HEDGE, 2, Side.BUY, 1_000, 10, TimeInForce.GTC);
        long before = cashOfAnn();

        log.mark(PERP, 700).timer().mark(HEDGE, 700).command("TradeBustRequest", ID, PERP, "tradeId", tradeId);

        assertEquals(List.of("LOSS_UNPAID"), values(scenario.fullEvents(), "CommandRejected", "reason"));
        assertEquals(before, cashOfAnn());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldReportThePositionThatAConfirmedFinalPriceEnds() {
        open(5);
        log.command("PriceGuardRequest", ID, PERP, "maxJump", 10).command("DelistRequest", ID, PERP, PRICE, 1_500);
        log.command("WithdrawalRequest", "assetId", USD, "accountId", BOB, "amount", 1);
        log.command("PriceConfirmationRequest", ID, PERP, PRICE, 1_500).command("DelistRequest", ID, PERP);

        assertEquals(
                List.of("EXPIRY"), values(scenario.fullReports(ann.sessionId), "LiquidationReport", "positionCause"));
        assertEquals(List.of("PRICE_JUMP", "STALE_PRICE"), values(scenario.fullEvents(), "CommandRejected", "reason"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldStateTheNearestValidValueOfBadTerms() {
        open(5);
        log.command("LiquidationFeeRequest", ID, PERP, "liquidationFeePpm", 50_001);
        log.command("FundingTermsRequest", ID, PERP, "fundingPeriodMs", 0);

        assertEquals(List.of("50000", "1000"), values(scenario.fullEvents(), "CommandRejected", "badFieldBound"));
    }
}
