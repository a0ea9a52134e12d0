package org.tallystick.engine.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** What books keep of orders that are gone has a bound. */
class BookMemoryTest {
    private final Orders orders = new Orders();
    private final Levels levels = new Levels();
    private final TrieNodes nodes = new TrieNodes();

    private int rest(OrderBook book, long price) {
        int order = orders.allocate();
        orders.initialize(order, 1, 1, price, 1, 1, 0, 1);
        book.rest(order);
        return order;
    }

    private void cancel(OrderBook book, int order) {
        book.remove(order);
        orders.free(order);
    }

    @Test
    void shouldKeepABoundedNumberOfEmptyLevels() {
        OrderBook book = new OrderBook(1, orders, levels, nodes);
        int live = 2 * Levels.MOST_WITH_IDLE / TrieNodes.FANOUT;
        int greatestHandle = 0;
        for (long price = 0; price < 2L * Levels.MOST_WITH_IDLE; price++) {
            int order = rest(book, price);
            greatestHandle = Math.max(greatestHandle, orders.level(order));
            if (price % TrieNodes.FANOUT != 0) {
                cancel(book, order);
            }
        }
        assertTrue(greatestHandle <= Levels.MOST_WITH_IDLE + live, "levels: " + greatestHandle);

        BookSide bids = book.bids();
        rest(book, bids.bestPrice() + 1);
        assertEquals((live - 1L) * TrieNodes.FANOUT + 1, bids.bestPrice(), "a level that was given up opens again");
        int level = bids.best();
        for (long i = live - 1; i >= 0; i--) {
            level = bids.worse(level);
            assertEquals(i * TrieNodes.FANOUT, bids.price(level));
        }
        assertEquals(Levels.NONE, bids.worse(level));
    }

    @Test
    void shouldBoundTheTablesOfRecentLevelsInAll() {
        long claimed = 0;
        for (int book = 0; book < 1_000; book++) {
            for (int length = 128; levels.claimRecent(length); length *= 2) {
                claimed += length;
            }
        }
        assertTrue(claimed > Levels.MOST_RECENT_IN_ALL / 2 && claimed <= Levels.MOST_RECENT_IN_ALL, "" + claimed);
    }
}
