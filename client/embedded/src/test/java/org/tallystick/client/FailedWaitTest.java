package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.testing.Seeded;

/** What becomes of a trader's requests that an outage holds up. An interrupt fails a wait as its timeout would. */
@Timeout(60)
class FailedWaitTest {
    private static final TraderConfig DESK = TraderConfig.of("operator", "desk");

    private final LossyVenue venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, 2);
    private final CheckedDialogs heard = new CheckedDialogs();
    private Trader trader;

    private void connect(TraderConfig config) {
        trader = Trader.connect(venue, config, heard);
        trader.await(venue.other::isEstablished);
    }

    private CompletableFuture<Dialog> bid(long price) {
        return trader.place(trader.order("ABC").buy(10).limit(price));
    }

    /** Returns the message of the failure. */
    private static String failWait(CompletableFuture<?> future) {
        Thread.currentThread().interrupt();
        try {
            return assertThrows(TradingException.class, future::join).getMessage();
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    private void endOutage(boolean losesConnection) {
        if (losesConnection) {
            venue.exchange.disconnect();
            venue.exchange.connect();
        } else {
            venue.exchange.newLeader();
        }
        trader.catchUp();
    }

    private List<Long> restingPrices() {
        trader.refresh().join();
        assertEquals(List.of(), heard.discrepancies);
        return trader.liveOrders().stream().map(Dialog::price).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSendOnlyCancelsAfterAWaitHasFailed(boolean losesConnection) {
        connect(DESK);
        long replaced = bid(90).join().id();
        long repricedLater = bid(91).join().id();
        long cancelled = bid(92).join().id();
        heard.calls.clear();
        long lost = cancelled + 1;
        venue.exchange.dropIngress(() -> {
            assertEquals(lost, trader.order("ABC").buy(10).limit(100).send());
            trader.change(replaced).limit(101).replace();
        });
        CompletableFuture<Dialog> replace = trader.answered(replaced);
        venue.exchange.loseLeader();
        long held = trader.order("ABC").buy(10).limit(102).send();
        trader.change(repricedLater).limit(103).replace();
        CompletableFuture<?> alert = trader.place(trader.alert("ABC").whenAtOrAbove(200));
        trader.cancel(cancelled);

        String message = failWait(replace);
        endOutage(losesConnection);

        assertTrue(message.endsWith("from now on only cancels are sent"), message);
        assertEquals(List.of(90L, 91L), restingPrices());
        assertEquals(Ending.GIVEN_UP, trader.dialog(lost).ending());
        assertEquals(Ending.GIVEN_UP, trader.dialog(held).ending());
        assertEquals(2, heard.calls.stream().filter("REPLACE NONE"::equals).count());
        for (CompletableFuture<?> request : List.of(replace, trader.answered(repricedLater), alert)) {
            String why = assertThrows(TradingException.class, () -> trader.await(request))
                    .getMessage();
            assertTrue(why.endsWith("will never be applied"), why);
        }
        assertEquals(104, bid(104).join().price());
    }

    @Test
    void shouldReportAnOrderThatReachedTheExchangeBeforeTheWaitFailed() {
        connect(DESK);
        CompletableFuture<Dialog> order = bid(100);
        venue.exchange.applyAndDropAnswers();

        failWait(order);
        endOutage(true);

        assertEquals(100, order.join().price());
    }

    @Test
    void shouldResendThroughAFailoverThatEndsWithinTheWait() {
        connect(DESK);
        venue.exchange.dropIngress(() -> bid(100));

        endOutage(true);

        assertEquals(List.of(100L), restingPrices());
    }

    @Test
    void shouldResendAfterAFailedWaitIfTheStatedAgeIsLonger() {
        connect(DESK.maxAge(SessionConfig.UNLIMITED));
        venue.exchange.dropIngress(() -> bid(100));
        String message = failWait(trader.refresh());
        venue.skip(Duration.ofHours(1));

        endOutage(true);

        assertTrue(message.endsWith("because maxAge exceeds the timeout"), message);
        assertEquals(List.of(100L), restingPrices());
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 30, 300})
    void shouldGiveUpAnOrderThatNobodyAwaitsAfterTheTimeoutOrThirtySeconds(int timeoutSeconds) {
        connect(DESK.timeout(Duration.ofSeconds(timeoutSeconds)));
        venue.exchange.dropIngress(() -> {
            bid(100);
            venue.skip(Duration.ofSeconds(2));
            trader.poll();
            bid(101);
        });
        venue.skip(Duration.ofSeconds(Math.min(timeoutSeconds, 30) - 1));

        endOutage(true);

        assertEquals(List.of(101L), restingPrices());
    }
}
