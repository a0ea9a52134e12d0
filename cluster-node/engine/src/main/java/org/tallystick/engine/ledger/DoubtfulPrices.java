package org.tallystick.engine.ledger;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.engine.request.EngineClock;

/** The derivatives of one asset whose mark price may be wrong, and the collateral that this locks. It is not part of the state. */
final class DoubtfulPrices {
    private final EngineClock clock;
    private final List<ClearedInstrument> derivatives = new ArrayList<>();
    private final ExactNumber loss = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();

    /** Includes all that are stale, up to {@link #validUntilNs}. Every order asks, so the list is rarely rebuilt. */
    private final List<ClearedInstrument> stale = new ArrayList<>();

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
        validUntilNs = Long.MIN_VALUE;
    }

    /** A derivative may now turn stale sooner. */
    void changed(PriceGuard guard) {
        validUntilNs = Math.min(validUntilNs, guard.freshUntilNs());
    }

    /** Whether an account has a position in a stale derivative. */
    boolean affect(int accountId) {
        return (clock.nowNs > validUntilNs || !stale.isEmpty()) && hasStalePosition(accountId);
    }

    private boolean hasStalePosition(int accountId) {
        if (clock.nowNs > validUntilNs) {
            findStale();
        }
        for (int i = stale.size() - 1; i >= 0; i--) {
            ClearedInstrument each = stale.get(i);
            if (!each.guard().isStale()) {
                validUntilNs = Long.MIN_VALUE;
            } else if (each.direction(accountId) != 0) {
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

    /** What an account's futures lose at quotes that their mark prices cannot follow. */
    long lossAtQuotes(int accountId) {
        loss.set(0);
        for (int i = derivatives.size() - 1; i >= 0; i--) {
            ClearedInstrument each = derivatives.get(i);
            if (each.direction(accountId) != 0 && each.isProtected() && !each.isPerpetual()) {
                each.table().get(each.positions().row(accountId), Positions.LOTS, scratch);
                loss.add(each.contract().value(scratch.abs(), ticksToQuote(each, each.direction(accountId))));
            }
        }
        return loss.saturated();
    }

    /** A long is valued at the best ask, and a short at the best bid: a quote that is out of line can be traded against. */
    private static long ticksToQuote(ClearedInstrument future, int direction) {
        long quote = future.bestQuote(direction > 0 ? 1 : 0);
        if (quote == ClearedInstrument.NO_TICKS || quote == future.withinBand(quote)) {
            return 0;
        }
        long mark = future.prices().mark;
        return Math.max(
                0, Math.min((mark - quote) * direction, Contract.share(mark, SettlementTerms.DEFAULT_MAX_BASIS_PPM)));
    }
}
