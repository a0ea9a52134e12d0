package org.tallystick.engine.ledger;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.request.EngineClock;

/** The derivatives of one asset whose mark price may be wrong, and the collateral that this locks. It is not part of the state. */
final class DoubtfulPrices {
    /** The price levels that count with their size under version 6. */
    private static final int MOST_LEVELS = 256;

    private final EngineClock clock;
    private final List<ClearedInstrument> derivatives = new ArrayList<>();
    private final ExactNumber loss = new ExactNumber();
    private final ExactNumber lossOfOne = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();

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

    /**
     * What an account's futures lose at the quotes that their mark prices cannot follow. Stale ones are left out.
     *
     * @param byOrders null under version 6, which counts price levels outside call phases
     */
    long lossAtQuotes(int accountId, QuoteLoss byOrders) {
        loss.set(0);
        for (int i = quotedThroughMark.size() - 1; i >= 0; i--) {
            ClearedInstrument each = quotedThroughMark.get(i);
            if (!each.guard().isStale()) {
                loss.add(
                        byOrders == null
                                ? findLossAtQuotes(each, accountId, MOST_LEVELS)
                                : byOrders.find(each, accountId));
            }
        }
        return loss.saturated();
    }

    /** The same under older rules, where the best quote values the whole position. */
    long lossAtBestQuotes(int accountId) {
        loss.set(0);
        for (int i = quotedThroughMark.size() - 1; i >= 0; i--) {
            loss.add(findLossAtQuotes(quotedThroughMark.get(i), accountId, 0));
        }
        return loss.saturated();
    }

    /**
     * As {@link QuoteLoss} under older rules, with so many price levels that count with their size.
     */
    private ExactNumber findLossAtQuotes(ClearedInstrument future, int accountId, int sizedLevels) {
        int direction = future.direction(accountId);
        lossOfOne.set(0);
        if (direction == 0 || !future.isProtected() || future.isCall()) {
            return lossOfOne;
        }
        BookSide quotes = future.book().side(direction < 0);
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
            ExactNumber lots = visited < sizedLevels
                    ? scratch.set(quotes.quantity(level) / lotSize).atMost(lotsLeft)
                    : scratch.set(lotsLeft);
            lotsLeft.subtract(lots);
            lossOfOne.add(future.contract().value(lots, Math.min((mark - ticks) * direction, furthest)));
            visited++;
        }
        return visited > MOST_LEVELS ? lossOfOne.atMost(future.orderLosses(direction < 0 ? 0 : 1)) : lossOfOne;
    }
}
