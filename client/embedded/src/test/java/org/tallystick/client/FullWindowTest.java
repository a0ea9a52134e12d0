package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.client.trading.CancelCounts;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.testing.Seeded;

/** A trader whose window and queue are full of orders can still cancel. */
class FullWindowTest {
    private static final int WINDOW = 8;
    private static final int ORDERS = 50;

    private final LossyVenue venue = new LossyVenue(new Random(Seeded.seed(1)), 256 << 10, 3);
    private final CheckedDialogs heard = new CheckedDialogs();
    private final long[] ids = new long[ORDERS];
    private Trader trader;

    @BeforeEach
    void fill() {
        SessionConfig session = SessionConfig.of("operator", "desk").maxUnacknowledged(WINDOW);
        trader = Trader.connect(venue, TraderConfig.of(session).maxHeld(ORDERS - WINDOW), heard);
        trader.await(venue.other::isEstablished);
        heard.calls.clear();
        for (int i = 0; i < ORDERS; i++) {
            ids[i] = bid();
            assertTrue(ids[i] > 0);
        }
        assertEquals(ExchangeSession.BACK_PRESSURED, bid());
    }

    private long bid() {
        return trader.order("ABC").buy(1).limit(100).send();
    }

    private int placedBeforeFirstCancel() {
        trader.await(() -> heard.calls.contains("CANCELLED"));
        return Collections.frequency(heard.calls.subList(0, heard.calls.indexOf("CANCELLED")), "placed");
    }

    @Test
    void shouldSendACancelBeforeTheHeldOrders() {
        assertTrue(trader.cancel(ids[0]));

        assertEquals(WINDOW, placedBeforeFirstCancel());
    }

    @Test
    void shouldSendTheCancelOfAHeldOrderRightAfterIt() {
        assertTrue(trader.cancel(ids[20]));

        assertEquals(21, placedBeforeFirstCancel());
    }

    @Test
    void shouldEndLiveOrdersAtOnceAndHeldOnesTooWithAMassCancel() {
        CompletableFuture<CancelCounts> counts = trader.cancel(trader.cancelWhere("ABC"));

        assertEquals(WINDOW, placedBeforeFirstCancel());
        assertEquals(new CancelCounts(ORDERS, 0), counts.join());
    }

    @Test
    void shouldCountEachListedOrderOnce() {
        assertEquals(
                new CancelCounts(2, 1),
                trader.cancel(trader.cancelWhere("ABC").orderIds(1, ORDERS, 999))
                        .join());
    }
}
