package org.tallystick.engine.ledger;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2LongCounterMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;

/** The derivatives of one asset whose mark price may be wrong, and the collateral that this locks. It is not part of the state. */
final class DoubtfulPrices {
    /** The orders that count with their size. Every order of an account may ask, so the walk must be short. */
    private static final int MOST_ORDERS = 1024;

    /** The same for price levels, which version 6 counts instead. */
    private static final int MOST_LEVELS = 256;

    private final EngineClock clock;
    private final List<ClearedInstrument> derivatives = new ArrayList<>();
    private final ExactNumber loss = new ExactNumber();
    private final ExactNumber lossOfOne = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

    /** By account, what a walk has counted of its reduce-only quotes. Looked up, and never walked through. */
    private final Long2LongCounterMap reduced = new Long2LongCounterMap(0);

    /** Includes all that are stale, up to {@link #validUntilNs}. Every order asks, so the list is rarely rebuilt. */
    private final List<ClearedInstrument> stale = new ArrayList<>();

    /** Includes all futures with a quote beyond the band, because such a quote is through the mark price. */
    private final List<ClearedInstrument> quotedThroughMark = new ArrayList<>();

    private long validUntilNs = Long.MAX_VALUE;

    DoubtfulPrices(EngineClock clock) {
        this.clock = clock;
    }

    void add(ClearedInstrument derivative) {
        derivatives.add(derivative);
        validUntilNs = Long.MIN_VALUE;
    }

    void remove(ClearedInstrument derivative) {
        derivatives.remove(derivative);
        quotedThroughMark.remove(derivative);
        validUntilNs = Long.MIN_VALUE;
    }

    /** A derivative may now turn stale sooner. */
    void changed(PriceGuard guard) {
        validUntilNs = Math.min(validUntilNs, guard.freshUntilNs());
    }

    /** Whether an account has a position in a stale derivative. If {@code byRisk}, a counted order is enough. */
    boolean affect(int accountId, boolean byRisk) {
        return (clock.nowNs > validUntilNs || !stale.isEmpty()) && hasStalePosition(accountId, byRisk);
    }

    private static boolean isExposed(ClearedInstrument derivative, int accountId, boolean byRisk) {
        return byRisk ? derivative.positions().has(accountId) : derivative.direction(accountId) != 0;
    }

    private boolean hasStalePosition(int accountId, boolean byRisk) {
        if (clock.nowNs > validUntilNs) {
            findStale();
        }
        for (int i = stale.size() - 1; i >= 0; i--) {
            ClearedInstrument each = stale.get(i);
            if (!each.guard().isStale()) {
                validUntilNs = Long.MIN_VALUE;
            } else if (isExposed(each, accountId, byRisk)) {
                return true;
            }
        }
        return false;
    }

    private void findStale() {
        stale.clear();
        validUntilNs = Long.MAX_VALUE;
        for (int i = derivatives.size() - 1; i >= 0; i--) {
            ClearedInstrument each = derivatives.get(i);
            if (!each.guard().isStale()) {
                changed(each.guard());
            } else if (!each.prices().isExpired) {
                stale.add(each);
            }
        }
    }

    /** A future has got its first counted order through the mark price, or has lost its last. */
    void onOrdersThroughMark(ClearedInstrument future, boolean hasAny) {
        if (hasAny) {
            quotedThroughMark.add(future);
        } else {
            quotedThroughMark.remove(future);
        }
    }

    /** The most that an account's positions in stale derivatives may have lost. */
    long riskOfStale(int accountId, boolean byRisk) {
        if (!affect(accountId, byRisk)) {
            return 0;
        }
        loss.set(0);
        for (int i = stale.size() - 1; i >= 0; i--) {
            ClearedInstrument each = stale.get(i);
            if (each.guard().isStale() && isExposed(each, accountId, byRisk)) {
                loss.add(findRisk(each, each.positions().row(accountId)));
            }
        }
        return loss.saturated();
    }

    /** Resting orders count as filled, because an accomplice could fill them. Only a short can lose more than its value. */
    private ExactNumber findRisk(ClearedInstrument derivative, int position) {
        Positions table = derivative.table();
        long mark = derivative.prices().mark;
        table.get(position, Positions.SELLS, other).subtract(table.operand(position, Positions.LOTS));
        derivative.contract().value(other, Math.max(0, derivative.guard().held - mark));
        return derivative
                .contract()
                .value(table.get(position, Positions.EXPOSURE, scratch), mark)
                .atLeast(other);
    }

    /** What an account's futures lose at the quotes that their mark prices cannot follow. Stale ones are left out. */
    long lossAtQuotes(int accountId, boolean byRisk) {
        loss.set(0);
        for (int i = quotedThroughMark.size() - 1; i >= 0; i--) {
            ClearedInstrument each = quotedThroughMark.get(i);
            if (!each.guard().isStale()) {
                loss.add(findLossAtQuotes(each, accountId, byRisk ? MOST_ORDERS : MOST_LEVELS, byRisk));
            }
        }
        return loss.saturated();
    }

    /** The same under older rules, where the best quote values the whole position. */
    long lossAtBestQuotes(int accountId) {
        loss.set(0);
        for (int i = quotedThroughMark.size() - 1; i >= 0; i--) {
            loss.add(findLossAtQuotes(quotedThroughMark.get(i), accountId, 0, false));
        }
        return loss.saturated();
    }

    /**
     * A long is valued at the asks, and a short at the bids: a quote that is out of line can be traded against. After the quotes
     * that count with their size, the next one values all lots that are left, so small quotes cannot hide large ones. The quoters'
     * own order losses then cap the result, so a lock never exceeds what the quoters have at stake.
     *
     * @param sized  how many quotes count with their size
     * @param byRisk whether a quote is an order in any phase; otherwise it is a price level outside call phases
     */
    private ExactNumber findLossAtQuotes(ClearedInstrument future, int accountId, int sized, boolean byRisk) {
        int direction = future.direction(accountId);
        lossOfOne.set(0);
        if (direction == 0 || !future.isProtected() || !byRisk && future.isCall()) {
            return lossOfOne;
        }
        OrderBook book = future.book();
        BookSide quotes = book.side(direction < 0);
        long mark = future.prices().mark;
        long furthest = Contract.share(mark, SettlementTerms.DEFAULT_MAX_BASIS_PPM);
        long lotSize = future.contract().units().lotSize();
        ExactNumber lotsLeft = future.table()
                .get(future.positions().row(accountId), Positions.LOTS, other)
                .abs();
        int visited = 0;
        for (int level = quotes.best(); level != Levels.NONE && lotsLeft.signum() > 0; level = quotes.worse(level)) {
            long ticks = future.ticks(quotes.price(level));
            if (ticks == future.withinBand(ticks) || (mark - ticks) * direction <= 0) {
                break;
            }
            int order = book.levels().head(level);
            do {
                ExactNumber lots = visited < sized
                        ? scratch.set((byRisk ? tradable(future, order) : quotes.quantity(level)) / lotSize)
                                .atMost(lotsLeft)
                        : scratch.set(lotsLeft);
                lotsLeft.subtract(lots);
                lossOfOne.add(future.contract().value(lots, Math.min((mark - ticks) * direction, furthest)));
                visited++;
                order = book.orders().next(order);
            } while (byRisk && order != Orders.NONE && lotsLeft.signum() > 0);
        }
        if (!reduced.isEmpty()) {
            reduced.clear();
        }
        return sized > 0 && visited > sized ? lossOfOne.atMost(future.orderLosses(direction < 0 ? 0 : 1)) : lossOfOne;
    }

    /** The open quantity of a quote. An account's reduce-only quotes together reach only as far as its position. */
    private long tradable(ClearedInstrument future, int order) {
        Orders orders = future.book().orders();
        if ((orders.flags(order) & NewOrder.REDUCE_ONLY) == 0) {
            return orders.leavesQty(order);
        }
        int quoter = orders.accountId(order);
        long before = reduced.get(quoter);
        long quantity = Math.min(orders.leavesQty(order), future.reducible(quoter, orders.isBuy(order), before));
        reduced.addAndGet(quoter, Math.min(quantity, Long.MAX_VALUE - before));
        return quantity;
    }
}
