package org.tallystick.terminal.desk;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.TradingPhase;

/** A future is quoted outside the band of its mark price, and this basis would centre the band on the quotes. */
public record BasisAdvice(String symbol, BigDecimal quoted, BigDecimal lower, BigDecimal upper, int basisPpm) {
    /** Null where none is needed, or where the book cannot be read quickly. The instrument may be null. */
    public static BasisAdvice read(TerminalSession desk, ClearedInstrument instrument) {
        if (!desk.hasFairClearing() || !isIndexedFuture(instrument)) {
            return null;
        }
        try (MarketFeed feed = new MarketFeed()) {
            if (desk.past().firstKept(desk.directory().self().id()) == 0
                    && (desk.eventSeq() > TerminalSession.MANY_EVENTS
                            || desk.pastEvents().oldest() != 1)) {
                return null;
            }
            desk.past().connect(feed);
            desk.read(feed, () -> feed.seq() >= desk.eventSeq());
            return of(instrument, feed.market().book(instrument.id()));
        } catch (CommandFailure e) {
            if (e.exitCode() == CommandFailure.INTERRUPTED) {
                throw e;
            }
            return null;
        }
    }

    private static boolean isIndexedFuture(ClearedInstrument it) {
        return it != null && it.terms().kind() == ClearingKind.FUTURE && it.index() != null && !it.isExpired();
    }

    /** Null where none is needed. The band is that of the next index price, so a new basis counts at once. */
    public static BasisAdvice of(ClearedInstrument it, ReplicaBook book) {
        if (!isIndexedFuture(it) || book == null || book.phase() != TradingPhase.CONTINUOUS) {
            return null;
        }
        BigDecimal tick = it.price(book.tickSize());
        long index = it.index().divideToIntegralValue(tick).longValue();
        long anchor = it.contract().anchor(index, it.settlementTerms().basisPpm());
        BigDecimal band = tick.multiply(BigDecimal.valueOf(it.contract().band(anchor)));
        BigDecimal lower = tick.multiply(BigDecimal.valueOf(anchor)).subtract(band);
        BigDecimal upper = tick.multiply(BigDecimal.valueOf(anchor)).add(band);
        BigDecimal bid = price(it, book.bestBid());
        BigDecimal ask = price(it, book.bestAsk());
        boolean isAbove = bid != null && bid.compareTo(upper) > 0;
        if (!isAbove && (ask == null || ask.compareTo(lower) >= 0)) {
            return null;
        }
        // A midpoint says little where the other side is far away.
        BigDecimal half = bid == null || ask == null
                ? BigDecimal.ZERO
                : ask.subtract(bid).divide(BigDecimal.valueOf(2)).min(band);
        BigDecimal quoted = isAbove ? bid.add(half) : ask.subtract(half);
        double ppm = quoted.subtract(it.index())
                        .divide(it.index(), 4, RoundingMode.UP)
                        .doubleValue()
                * Contract.MILLION;
        int most = SettlementTerms.MAX_BASIS_PPM;
        return new BasisAdvice(
                it.symbol(), quoted, lower, upper, (int) Math.max(-most, Math.min(Math.round(ppm), most)));
    }

    private static BigDecimal price(ClearedInstrument instrument, ReplicaLevel level) {
        return level == null ? null : instrument.price(level.price());
    }

    /** With the command that sets it. */
    public String text() {
        BigDecimal percent = BigDecimal.valueOf(basisPpm, 4).stripTrailingZeros();
        return symbol + " is quoted near " + quoted.toPlainString() + ", but its mark price stays within "
                + lower.toPlainString() + " to " + upper.toPlainString()
                + ". If the quotes are right, an operator sets the basis:\n  tally money basis "
                + Phrases.quoted(symbol) + " " + percent.toPlainString()
                + (Math.abs(basisPpm) > SettlementTerms.DEFAULT_MAX_BASIS_PPM
                        ? " --max " + percent.abs().toPlainString()
                        : "");
    }
}
