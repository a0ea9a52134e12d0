package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.client.LedgerReplicaTest.listedAsRestored;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.tallystick.client.clearing.LedgerListener;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.clearing.Statement;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.testing.Seeded;

/** Refunds, debts, funding, locks and expiry as a Java program sees them. Account 1 has 100 USD, and is long 100 at 10. */
class SettlementReplicaTest {
    private static final String FUTURE = ClearedVenue.symbol(ClearedVenue.FUTURE);
    private static final String PERPETUAL = ClearedVenue.symbol(ClearedVenue.PERPETUAL);
    private static final int THIRD = 3;

    private final ClearedVenue venue = new ClearedVenue(new Random(Seeded.seed(1)));
    private final Treasury<IllegalStateException> treasury = venue.treasury;
    private final List<String> told = new ArrayList<>();

    @BeforeEach
    void open() {
        LedgerReplicaTest.openLong(venue);
        deposit(THIRD, 1_000);
        treasury.mark(PERPETUAL, BigDecimal.TEN);
    }

    @AfterEach
    void close() {
        venue.close();
    }

    private void deposit(int accountId, int dollars) {
        treasury.deposit(ClearedVenue.USD, accountId, BigDecimal.valueOf(dollars), Treasury.NO_REFERENCE);
    }

    private void buy(int accountId, int instrumentId, long quantity, long price) {
        venue.apply(venue.session
                .order(instrumentId)
                .account(accountId)
                .buy(quantity)
                .limit(price)::send);
    }

    private void followStatement(int accountId) {
        venue.feed.tap(new Statement(
                accountId, venue.feed.ledger().assets(), entry -> told.add(entry.kind() + " " + entry.amount())));
    }

    private static void assertRejected(String message, Executable command) {
        assertEquals(
                "the exchange rejected the " + message,
                assertThrows(MoneyRefusedException.class, command).getMessage());
    }

    @Test
    void shouldReportARefund() {
        buy(THIRD, ClearedVenue.FUTURE, 100, 9_19);
        treasury.liquidationFee(FUTURE, 10_000);
        followStatement(1);
        venue.feed.ledger().subscribe(new LedgerListener() {
            @Override
            public void onAccount(int accountId) {}

            @Override
            public void onRefund(int accountId, int instrumentId, long amount) {
                told.add(accountId + " gets " + amount + " in " + ClearedVenue.symbol(instrumentId));
            }
        });

        treasury.mark(FUTURE, new BigDecimal("9.20"));

        assertEquals(List.of("SETTLEMENT -80.00", "CLOSE_OUT -20.00", "REFUND 9.80", "1 gets 980 in I3"), told);
    }

    @Test
    void shouldShowADebtUntilItIsRepaid() {
        deposit(1, 2);
        buy(1, ClearedVenue.SPOT, 1, 1_00);
        treasury.mark(FUTURE, new BigDecimal("8.00"));
        assertEquals("99.01", listedAsRestored(venue).balances(1).get(0).debt().toString());

        followStatement(1);
        deposit(1, 100);

        assertEquals(List.of("DEPOSIT 100.00", "DEBT -99.01"), told);
        assertEquals(0, listedAsRestored(venue).balances(1).get(0).debt().signum());
    }

    @Test
    void shouldForecastFundingAndStateItApartFromProfit() {
        deposit(2, 100);
        buy(THIRD, ClearedVenue.PERPETUAL, 100, 9_95);
        venue.apply(
                venue.session.order(ClearedVenue.PERPETUAL).account(2).sell(100).market()::send);
        treasury.index(PERPETUAL, BigDecimal.TEN);
        treasury.fundingTerms(PERPETUAL, null, Duration.ofHours(1));
        long hourNs = Duration.ofHours(1).toNanos();
        assertEquals(
                (venue.feed.timeNs() / hourNs + 1) * hourNs,
                listedAsRestored(venue).instrument(PERPETUAL).nextFunding().timeNs());

        followStatement(THIRD);
        treasury.funding(PERPETUAL, new BigDecimal("0.001"));
        assertEquals(List.of("SETTLEMENT 1.00", "FUNDING -0.20"), told);

        treasury.finalPrice(PERPETUAL, BigDecimal.TEN);
        assertNull(listedAsRestored(venue).instrument(PERPETUAL).nextFunding());
    }

    @Test
    void shouldLockAnAccountUntilAHeldFinalPriceIsConfirmed() {
        deposit(1, 100);
        treasury.priceGuard(FUTURE, BigDecimal.TEN);
        assertRejected(
                "final price of I3 (PRICE_JUMP): the price guard holds a price; confirm that one if it is right; the limit is 9.00",
                () -> treasury.finalPrice(FUTURE, BigDecimal.ONE));
        assertEquals(
                OutsidePrice.FINAL,
                listedAsRestored(venue).instrument(FUTURE).safeguards().heldKind());
        assertRejected(
                "withdrawal of 1 USD (STALE_PRICE): the price of one of the account's positions is in doubt, so the amount may be at most 0.00 USD",
                () -> treasury.withdraw(ClearedVenue.USD, 1, BigDecimal.ONE, Treasury.NO_REFERENCE));
        assertPreviewed(RejectReason.STALE_PRICE, ClearedVenue.SPOT, Side.BUY, 1_00);
        assertPreviewed(RejectReason.STALE_PRICE, ClearedVenue.PERPETUAL, Side.BUY, 10_00);
        assertPreviewed(RejectReason.STALE_PRICE, ClearedVenue.FUTURE, Side.SELL, 7_99);
        assertPreviewed(RejectReason.NONE, ClearedVenue.FUTURE, Side.SELL, 8_00);

        treasury.confirmPrice(FUTURE, BigDecimal.ONE);

        assertNull(listedAsRestored(venue).instrument(FUTURE).safeguards().heldPrice());
        assertEquals(
                new Liquidation(
                        1,
                        ClearedVenue.FUTURE,
                        FUTURE,
                        PositionCause.EXPIRY,
                        1_00,
                        BigInteger.valueOf(-100),
                        BigInteger.ZERO,
                        0),
                venue.liquidations.get(0));
        assertEquals(venue.reports, venue.copies);
    }

    /** Of 1,110 USD, 100 are margin, 1,000 are locked, and 10 can be spent. */
    @Test
    void shouldPreviewAnOrderThatLeavesTheLockedAmount() {
        deposit(1, 1_010);
        treasury.priceGuard(FUTURE, BigDecimal.TEN);
        assertEquals("0.00", staleLock(1));
        assertThrows(MoneyRefusedException.class, () -> treasury.mark(FUTURE, new BigDecimal("30")));

        assertEquals("1000.00", staleLock(1));
        assertEquals("2000.00", staleLock(2), "a short may lose the whole rise");
        assertPreviewed(RejectReason.STALE_PRICE, ClearedVenue.FUTURE, Side.BUY, 1_00);
        assertPreviewed(RejectReason.STALE_PRICE, ClearedVenue.SPOT, Side.BUY, 1_00);
        assertPreviewed(RejectReason.NONE, ClearedVenue.SPOT, Side.BUY, 99);
        assertPreviewed(RejectReason.STALE_PRICE, ClearedVenue.PERPETUAL, Side.BUY, 10_00);
        deposit(1, 2);
        assertPreviewed(RejectReason.NONE, ClearedVenue.PERPETUAL, Side.BUY, 10_00);
    }

    @Test
    void shouldLockTheValueOfOrdersWithoutAPosition() {
        buy(THIRD, ClearedVenue.FUTURE, 5, 9_00);
        treasury.priceGuard(FUTURE, BigDecimal.TEN);
        assertEquals("0.00", staleLock(THIRD));
        assertThrows(MoneyRefusedException.class, () -> treasury.mark(FUTURE, new BigDecimal("30")));

        assertEquals("50.00", staleLock(THIRD));
        assertTrue(venue.feed
                .ledger()
                .isLocked(THIRD, treasury.ledger().asset(ClearedVenue.USD).id()));
    }

    private String staleLock(int accountId) {
        int usd = treasury.ledger().asset(ClearedVenue.USD).id();
        BigDecimal listed = treasury.ledger().staleLock(accountId, usd);
        assertEquals(listed, venue.feed.ledger().staleLock(accountId, usd));
        assertEquals(listed, MarketFeed.restore(venue.feed.save()).ledger().staleLock(accountId, usd));
        return listed.toString();
    }

    private void assertPreviewed(RejectReason expected, int instrumentId, Side side, long price) {
        for (LedgerView ledger : List.of(treasury.ledger(), venue.feed.ledger())) {
            assertEquals(
                    expected,
                    OrderCost.of(ledger, 1, instrumentId, side, BigDecimal.TEN, BigDecimal.valueOf(price, 2), false)
                            .reason());
        }
        var order = venue.session.order(instrumentId).account(1).limit(price);
        assertEquals(
                expected,
                venue.client
                        .request((side == Side.BUY ? order.buy(10) : order.sell(10))::send)
                        .reason());
    }

    @Test
    void shouldStateTheLimitOfARejectedValue() {
        treasury.priceGuard(PERPETUAL, BigDecimal.TEN);

        assertRejected(
                "liquidation fee of I4 (BAD_VALUE): check liquidationFeePpm; the limit is 20000",
                () -> treasury.liquidationFee(PERPETUAL, 20_001));
        assertRejected(
                "funding terms of I4 (BAD_VALUE): check fundingPeriodMs; the limit is 1000",
                () -> treasury.fundingTerms(PERPETUAL, Duration.ZERO, null));
        assertRejected(
                "basis of I3 (BAD_VALUE): check basisPpm; the limit is -200000",
                () -> treasury.basis(FUTURE, -200_001, 200_000));
        assertRejected(
                "funding of I4 (PRICE_JUMP): the rate is beyond the price guard; pay it in parts if it is right; the limit is 0.05",
                () -> treasury.funding(PERPETUAL, BigDecimal.ONE));
        assertThrows(IllegalArgumentException.class, () -> treasury.fundingTerms(PERPETUAL, null, Duration.ofNanos(1)));
    }
}
