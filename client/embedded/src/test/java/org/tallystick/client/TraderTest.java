package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Belief;
import org.tallystick.client.trading.CancelGroup;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Discrepancy;
import org.tallystick.client.trading.PriceAlert;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Seeded;

/** The trader against the real engine, without a transport. */
@Timeout(60)
class TraderTest {
    private static final TraderConfig DESK = TraderConfig.of("operator", "desk");

    private final LossyVenue venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, 2);
    private final CheckedDialogs heard = new CheckedDialogs();
    private Trader trader;

    @BeforeEach
    void connect() {
        restart(DESK);
        assertHeard("ABC", "ready");
    }

    /** As after a crash: the trader before says no goodbye. */
    private void restart(TraderConfig config) {
        heard.calls.clear();
        trader = Trader.connect(venue, config, heard);
        trader.await(venue.other::isEstablished);
    }

    private OrderBuilder bid(long price) {
        return trader.order("ABC").buy(10).limit(price);
    }

    private void sell(long quantity, long price) {
        assertTrue(venue.other.order(1).sell(quantity).limit(price).send() > 0);
    }

    private void assertHeard(String... calls) {
        for (int i = 0; i < 200; i++) {
            trader.idle(trader.poll());
        }
        assertEquals(List.of(calls), heard.calls);
        heard.calls.clear();
    }

    private RejectReason refusal(CompletableFuture<?> future) {
        return assertThrows(TradingException.class, () -> trader.await(future)).reason();
    }

    @Test
    void shouldTellTheLifeOfAnOrderInAllStyles() {
        CheckedDialogs own = new CheckedDialogs();
        long id = trader.send(bid(100), own);
        sell(4, 100);
        trader.change(id).limit(0).replace();
        trader.change(id).limit(102).newId(77).replace();
        assertEquals(4, trader.answered(trader.change(id).reduce(2)).join().open());
        sell(9, 100);

        Dialog order = trader.ended(id).join();

        assertEquals(101, order.averagePrice());
        assertEquals("order 77, BUY 8 ABC at 1.02, 8 filled: FILLED", order.toString());
        assertEquals(heard.calls, own.calls);
        assertHeard("placed", "4 at 100", "REPLACE PRICE_NOT_POSITIVE", "changed", "changed", "4 at 102", "FILLED");
    }

    @Test
    void shouldFailFuturesWithTheReason() {
        assertEquals(RejectReason.PRICE_NOT_POSITIVE, refusal(trader.execute(bid(0))));
        assertEquals(RejectReason.BAD_VALUE, refusal(trader.place(bid(1).id(-4))));
        assertEquals(
                RejectReason.QUANTITY_NOT_POSITIVE,
                refusal(trader.answered(trader.change(bid(5).send()).reduce(0))));
        assertEquals(
                RejectReason.UNKNOWN_ORDER,
                refusal(trader.answered(trader.change(5).reduce(1))));
    }

    @Test
    void shouldHoldACancelInOrderOverBackPressureAndAReconnection() {
        restart(DESK.maxHeld(3));
        venue.exchange.loss(1);
        assertTrue(trader.cancel(bid(100).id(7).send()));
        long second = bid(101).id(7).send();
        assertEquals(ExchangeSession.BACK_PRESSURED, bid(102).send());
        venue.exchange.disconnect();
        assertEquals(ExchangeSession.NOT_CONNECTED, bid(102).send());
        assertTrue(trader.cancel(second));
        assertHeard("ABC", "ready");

        venue.exchange.loss(0);
        venue.exchange.connect();

        assertHeard("ready", "placed", "CANCELLED", "placed", "CANCELLED");
    }

    @Test
    void shouldNotCancelTheOrderWhoseIdARejectedOneRepeats() {
        bid(100).id(7).send();
        trader.cancel(bid(101).id(7).send());

        assertHeard("placed", "REJECTED");
    }

    @Test
    void shouldForgetEndedDialogsAndIgnoreTheirIds() {
        restart(DESK.maxEnded(2));
        Dialog kept = trader.execute(bid(1).immediateOrCancel()).join();
        assertFalse(trader.cancel(kept.id()));
        long pooled = bid(0).send();
        bid(0).send();
        bid(0).send();
        assertHeard("ABC", "ready", "placed", "CANCELLED", "ignored", "REJECTED", "REJECTED", "REJECTED");
        bid(2).send();
        bid(3).send();

        assertNull(trader.dialog(pooled));
        assertFalse(trader.cancel(pooled));
        assertEquals(1, kept.price());
        assertHeard("ignored", "placed", "placed");
    }

    @Test
    void shouldCompareTheBeliefsOfARestartedProgram() {
        List.of(100, 101, 102).forEach(price -> bid(price).id(price).send());
        List<Belief> beliefs = trader.liveOrders().stream().map(Belief::of).toList();
        sell(13, 100);
        trader.place(bid(99).id(99)).join();

        restart(DESK.believing(beliefs));

        assertHeard("ABC", "found", "found", "found", "ready");
        List<Dialog> live = trader.liveOrders();
        assertEquals(
                List.of(
                        new Discrepancy("", live.get(1).id(), beliefs.get(1), new Belief(1, 101, 101, 10, 3)),
                        new Discrepancy("", live.get(2).id(), null, new Belief(1, 99, 99, 10, 0)),
                        new Discrepancy("", 0, beliefs.get(2), null)),
                heard.discrepancies);
    }

    @Test
    void shouldFindMoreOrdersThanTheRingHoldsBeforeAnyLiveReport() {
        IntStream.range(0, 5_000).forEach(i -> bid(100).send());
        trader.await(() -> trader.pendingRequests() == 0);
        heard.calls.clear();

        trader = Trader.open(venue, DESK, heard);
        trader.await(() -> venue.other.order(1).sell(3).limit(100).send() > 0 && trader.isReady());
        trader.refresh().join();

        assertEquals(
                List.of("ABC", "found", "ready"),
                heard.calls.stream().distinct().limit(3).toList());
        assertEquals(
                venue.feed.book("ABC").bestBid().quantity(),
                trader.liveOrders().stream().mapToLong(Dialog::open).sum());
        assertEquals(
                venue.feed.market().openOrders(),
                trader.cancelAll().done().join().cancelled());
        assertEquals(List.of(), heard.discrepancies);
    }

    @Test
    void shouldGiveNoClientOrderIdTwiceAfterGivenUpOrdersAndARestart() {
        restart(DESK.maxAge(Duration.ZERO));
        venue.exchange.loss(1);
        IntStream.range(0, 20).forEach(i -> bid(100).send());
        trader.await(() -> trader.pendingRequests() == 0);
        assertEquals(20, Collections.frequency(heard.calls, "GIVEN_UP"));
        venue.exchange.loss(0);
        long before = trader.place(bid(100)).join().clOrdId();

        restart(DESK);

        assertTrue(trader.place(bid(100)).join().clOrdId() > before);
    }

    @Test
    void shouldCancelASelectionWithOneStatusAlsoOfOtherSessions() {
        sell(5, 200);
        List.of(100, 101, 102).forEach(price -> trader.place(bid(price)).join());
        restart(DESK.wholeParticipant());
        sell(10, 102);

        CancelGroup group = trader.cancelAll(order -> order.price() > 100);

        assertEquals(3, group.pending());
        assertEquals(
                "2 of 3 cancelled, 1 ended otherwise, 0 failed, 0 pending",
                group.done().join().toString());
        assertEquals(1, venue.feed.market().openOrders());
    }

    @Test
    void shouldTriggerDarkOrdersAndAlertsThatItFound() {
        trader.order("ABC").buy(5).whenAtOrAbove(100).offset(-2).send();
        trader.alert("ABC").whenAtOrAbove(100).send();
        PriceAlert far = trader.place(trader.alert("ABC").whenAtOrBelow(5)).join();
        restart(DESK);
        assertHeard("ABC", "alert LISTED", "alert LISTED", "found", "ready");

        sell(10, 100);
        bid(100).send();
        trader.cancel(far).join();

        assertTrue(heard.calls.containsAll(List.of("triggered", "alert TRIGGERED", "alert CANCELLED")));
        assertEquals(98, venue.feed.book("ABC").bestBid().price());
        assertEquals(List.of(), trader.alerts());
        assertEquals(RejectReason.UNKNOWN_ALERT, refusal(trader.cancel(far)));
    }

    @Test
    void shouldLearnOfLaterInstruments() {
        venue.other.defineInstrument(2, "NEW", "", InstrumentKind.SPOT, 3, 1, 0, 1, 1, 10);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> trader.order("NEW"))
                .getMessage()
                .contains("refresh()"));

        trader.refresh().join();

        assertEquals(1_500, trader.instrument("NEW").price("1.5"));
        assertThrows(
                IllegalArgumentException.class, () -> trader.instrument("NEW").price("1.5001"));
        assertHeard("NEW");
    }

    @Test
    void shouldRefuseToWaitWithinAPollAndLetOtherThreadsWait() throws Exception {
        CompletableFuture<Dialog> nested = trader.place(bid(100))
                .thenApply(order -> trader.ended(order.id()).join());
        assertThrows(IllegalStateException.class, () -> trader.await(nested));
        CompletableFuture<Dialog> resting = trader.execute(bid(101));
        assertThrows(TimeoutException.class, () -> resting.get(1, TimeUnit.MILLISECONDS));

        CompletableFuture<Dialog> elsewhere = CompletableFuture.supplyAsync(resting::join);
        sell(10, 101);

        assertSame(resting.get(), elsewhere.get());
    }

    @Test
    void shouldSendWhatIsHeldAndEndAllDialogsWhenAListenerClosesIt() {
        CompletableFuture<Void> closed = trader.place(bid(100)).thenRun(() -> {
            trader.cancel(bid(101).id(1).send());
            trader.close();
        });
        closed.join();

        assertHeard("placed", "placed", "CANCELLED", "SESSION_ENDED");
        assertEquals(ExchangeSession.CLOSED, bid(100).send());
    }

    @Test
    void shouldSayWhyItCannotConnect() {
        LossyVenue old = new LossyVenue(new Random(Seeded.seed(1)), 4096, 1);
        assertTrue(assertThrows(TradingException.class, () -> Trader.connect(old, DESK))
                .getMessage()
                .contains("tally cluster upgrade"));
        old.exchange.answerAsOlderRelease();
        assertEquals(
                RejectReason.UNSUPPORTED_RULES,
                assertThrows(TradingException.class, () -> Trader.connect(old, DESK))
                        .reason());
        assertEquals(
                RejectReason.UNKNOWN_ACCOUNT,
                assertThrows(TradingException.class, () -> restart(DESK.account("c")))
                        .reason());
    }
}
