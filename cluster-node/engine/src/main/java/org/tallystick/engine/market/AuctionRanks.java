package org.tallystick.engine.market;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.agrona.collections.LongLongConsumer;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.Orders;

/**
 * The market orders of an instrument's latest uncross, ranked by the worst prices that they had when it began. Its trades move the
 * collar and spend the funds, so an uncross in parts could not find these prices again.
 */
final class AuctionRanks {
    private record Rank(long orderId, long worstPrice) {}

    private final Queue<Rank> buys = new ArrayDeque<>(0);
    private final Queue<Rank> sells = new ArrayDeque<>(0);

    void clear() {
        buys.clear();
        sells.clear();
    }

    /** Adds an order behind the others of its side. */
    void add(boolean isBuy, long orderId, long worstPrice) {
        (isBuy ? buys : sells).add(new Rank(orderId, worstPrice));
    }

    /** Visits order id and worst price of the orders that are still in the auction, buys first. */
    void forEach(LiveOrders live, LongLongConsumer visitor) {
        for (Queue<Rank> side : List.of(buys, sells)) {
            for (Rank rank : side) {
                if (find(live, rank) != Orders.NONE) {
                    visitor.accept(rank.orderId, rank.worstPrice);
                }
            }
        }
    }

    /**
     * The order of a side that an uncross would fill next, at any price; or {@link Orders#NONE}. Market orders without a rank come
     * first, by time.
     */
    static int first(LiveOrders live, Instrument instrument, boolean isBuy) {
        BookSide side = instrument.book().side(isBuy);
        Levels levels = instrument.book().levels();
        if (instrument.marketOrders(isBuy) == Levels.NONE) {
            return side.isEmpty() ? Orders.NONE : levels.head(side.best());
        }
        Queue<Rank> ranked = isBuy ? instrument.special().ranks.buys : instrument.special().ranks.sells;
        while (!ranked.isEmpty() && find(live, ranked.peek()) == Orders.NONE) {
            ranked.remove();
        }
        if (ranked.isEmpty()) {
            return levels.head(instrument.marketOrders(isBuy));
        }
        long worst = ranked.peek().worstPrice;
        boolean isOutbid = !side.isEmpty() && (isBuy ? side.bestPrice() > worst : side.bestPrice() < worst);
        return isOutbid ? levels.head(side.best()) : find(live, ranked.peek());
    }

    private static int find(LiveOrders live, Rank rank) {
        int order = live.find(rank.orderId);
        return order != Orders.NONE && live.orders().terms().standing(order) == Standing.IN_AUCTION
                ? order
                : Orders.NONE;
    }
}
