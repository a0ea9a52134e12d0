package org.tallystick.flow.imports.crypto;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.RowDetail.Recorded;

/** Moves a mark price with the book from one recorded price to the next, at the premium that the earlier one had. */
final class FollowingMark {
    /** Venues publish a mark price each second, and each one costs a backtest a settlement cycle. */
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** Most moves of a liquid market are below a basis point, and these can wait longer. */
    private static final double SMALL_MOVE = 0.0001;

    private static final long SMALL_MOVE_NS = TimeUnit.SECONDS.toNanos(5);

    /** A book that has been silent for longer may lag behind the recorded price. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(5);

    /** The mid price of a wider spread says more about a missing order than about the market. */
    private static final double WIDEST_SPREAD = 1.02;

    private static final BigDecimal HALF = new BigDecimal("0.5");

    /** The flow's current mark price; null before the first. */
    BigDecimal price;

    /** When the mark price next has to follow the book; {@link Long#MAX_VALUE} if the book has not moved. */
    long dueNs = Long.MAX_VALUE;

    private BigDecimal premium = BigDecimal.ZERO;
    private long followedNs;

    /** Takes a recorded mark price. The book is null before the instrument's first level. */
    void record(long timeNs, BigDecimal recorded, Touch book) {
        price = recorded;
        dueNs = Long.MAX_VALUE;
        if (book != null && isNarrow(book)) {
            BigDecimal seen = recorded.subtract(mid(book));
            // A silent book confirms only as much of the premium as was there before.
            premium = timeNs - book.timeNs <= FRESH_NS
                    ? seen
                    : seen.max(premium.min(BigDecimal.ZERO)).min(premium.max(BigDecimal.ZERO));
        }
    }

    void onMove(Touch book) {
        boolean isSmall = price != null
                && Math.abs(book.mid() + premium.doubleValue() - price.doubleValue()) < SMALL_MOVE * book.mid();
        dueNs = Math.min(dueNs, Math.max(book.timeNs, followedNs + (isSmall ? SMALL_MOVE_NS : INTERVAL_NS)));
    }

    /** Moves the mark price at the time that is due, and returns whether it has changed. */
    boolean follow(Touch book) {
        followedNs = dueNs;
        dueNs = Long.MAX_VALUE;
        BigDecimal next = isNarrow(book) ? mid(book).add(premium) : withinSpread(book);
        boolean hasMoved = Recorded.isPrice(next) && (price == null || next.compareTo(price) != 0);
        price = hasMoved ? next.stripTrailingZeros() : price;
        return hasMoved;
    }

    private BigDecimal withinSpread(Touch book) {
        if (price == null) {
            return null;
        }
        BigDecimal bid = book.best(Side.BUY);
        BigDecimal ask = book.best(Side.SELL);
        BigDecimal raised = bid == null ? price : price.max(bid.add(premium));
        return ask == null ? raised : raised.min(ask.add(premium));
    }

    private static boolean isNarrow(Touch book) {
        return book.range.high() <= book.range.low() * WIDEST_SPREAD
                || book.range.high() - book.range.low() < 2.5 * book.range.tick();
    }

    private static BigDecimal mid(Touch book) {
        return book.best(Side.BUY).add(book.best(Side.SELL)).multiply(HALF);
    }
}
