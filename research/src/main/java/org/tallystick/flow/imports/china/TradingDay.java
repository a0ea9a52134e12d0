package org.tallystick.flow.imports.china;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.RecordedBook;
import org.tallystick.flow.imports.china.RecordedTick.Kind;

/**
 * The day of one instrument of Shanghai or Shenzhen: an opening auction, continuous trading and, for most instruments,
 * a closing auction. Orders enter as themselves, and the engine makes the trades.
 */
final class TradingDay {
    private static final long NS_A_DAY = TimeUnit.DAYS.toNanos(1);
    private static final long CONTINUOUS_NS = clock(9, 30);
    private static final long CLOSING_AUCTION_NS = clock(14, 57);
    private static final long CLOSE_NS = clock(15, 0);

    private final ImportedMarket market;
    private final int instrument;
    private final long priceUnit;
    private final List<RecordedTick> ticks;
    private final boolean isShanghai;
    private final boolean hasClosingAuction;
    private final boolean hasPhases;

    /** Null if one table has both orders and trades. */
    private final TradeCheck check;

    private int at;
    private long timeNs;
    private boolean hasOpened;
    private TradingPhase recordedPhase;

    /**
     * Begins a day.
     *
     * @param priceDecimals of the instrument
     * @param ticks what was recorded, in order, each order in front of its trades
     */
    TradingDay(
            ImportedMarket market,
            int instrument,
            int priceDecimals,
            ChinaExchange exchange,
            List<RecordedTick> ticks,
            TradeCheck check) {
        this.check = check;
        this.isShanghai = exchange == ChinaExchange.SHANGHAI;
        this.market = market;
        this.instrument = instrument;
        this.priceUnit = RecordedTick.unit(priceDecimals);
        this.ticks = ticks;
        this.hasPhases = ticks.stream().anyMatch(tick -> tick.phase == TradingPhase.CONTINUOUS);
        this.hasClosingAuction = ticks.stream()
                .filter(tick -> tick.kind == Kind.TRADE)
                .mapToLong(tick -> clock(tick.timeNs))
                .noneMatch(clock -> clock >= CLOSING_AUCTION_NS && clock < CLOSE_NS);
    }

    /** The number of the day that a time lies in. */
    static long dayOf(long timeNs) {
        return Math.floorDiv(timeNs + TimeUnit.HOURS.toNanos(8), NS_A_DAY);
    }

    /** Ends the day, however far it was recorded, so that its orders expire before the next one. */
    void closeForNextDay() {
        enter(TradingPhase.CLOSED);
    }

    int instrument() {
        return instrument;
    }

    /** Time of what happens next; it never goes back. */
    long nextTimeNs() {
        return Math.max(timeNs, ticks.get(at).timeNs);
    }

    /** Lets the next thing happen, with all trades that it causes; false at the end of the day. */
    boolean pass() {
        RecordedTick tick = ticks.get(at);
        if (tick.timeNs < timeNs) {
            market.counts.timeMovedForward();
        }
        timeNs = nextTimeNs();
        at++;
        market.at(timeNs);
        if (check != null) {
            check.onRow(tick);
        }
        Outcome outcome = switch (tick.kind) {
            case ORDER -> order(tick);
            case CANCEL -> market.reduce(instrument, tick.orderId(), tick.qty);
            case TRADE -> isOfAuction(tick) ? uncross(tick) : trade(tick, null, false);
            case PHASE -> phase(tick);
        };
        if (tick.type != RecordedTick.NOT_PUBLISHED) {
            market.counts.message(tick.type, outcome);
        }
        if (at == ticks.size()) {
            close();
        }
        return at < ticks.size();
    }

    private Outcome order(RecordedTick order) {
        TradingPhase phase = phaseNow();
        enter(phase);
        int first = at;
        Outcome outcome = market.add(
                instrument, order.orderId(), order.side, Importer.aboveZero(price(order) / priceUnit), order.qty);
        boolean isThere = outcome == Outcome.MAPPED;
        while (at < ticks.size() && ticks.get(at).isTradeOf(order) && !isOfAuction(ticks.get(at))) {
            RecordedTick trade = ticks.get(at++);
            market.counts.message(trade.type, trade(trade, order.side, isThere));
        }
        if (check != null && phase == TradingPhase.CONTINUOUS) {
            check.afterOrder(order, at > first);
        }
        return outcome;
    }

    /** The limit of an order, for one without a limit the price that it went to; 0 if it did nothing. */
    private long price(RecordedTick order) {
        if (order.price == RecordedTick.OWN_BEST_PRICE) {
            long best = market.book(instrument).bestPrice(order.side);
            return best == RecordedBook.NO_LEVEL ? 0 : best * priceUnit;
        }
        long price = order.price;
        if (price == RecordedTick.ANY_PRICE) {
            for (int i = at; i < ticks.size() && ticks.get(i).isTradeOf(order); i++) {
                price = ticks.get(i).price;
            }
        }
        return price;
    }

    private Outcome trade(RecordedTick trade, Side aggressor, boolean isCaused) {
        if (check != null) {
            check.onTrade(trade, aggressor, isCaused);
        }
        return market.trade(instrument, trade.buyId, trade.sellId, trade.price / priceUnit, trade.qty, isCaused);
    }

    /** An auction: all its trades come in one run, at one price. */
    private Outcome uncross(RecordedTick first) {
        market.uncross(instrument, first.price / priceUnit);
        Outcome outcome = trade(first, null, true);
        while (at < ticks.size() && isOfAuction(ticks.get(at)) && ticks.get(at).price == first.price) {
            RecordedTick trade = ticks.get(at++);
            market.counts.message(trade.type, trade(trade, null, true));
        }
        hasOpened = true;
        if (!hasPhases && clock(timeNs) < CLOSING_AUCTION_NS) {
            enter(TradingPhase.CONTINUOUS);
        }
        return outcome;
    }

    /** Shanghai marks the trades of auctions; those of Shenzhen have the times of auctions. */
    private boolean isOfAuction(RecordedTick tick) {
        if (tick.kind != Kind.TRADE) {
            return false;
        }
        if (isShanghai) {
            return tick.side == null;
        }
        long clock = clock(tick.timeNs);
        return clock < CONTINUOUS_NS || hasClosingAuction && clock >= CLOSING_AUCTION_NS;
    }

    /** All phases but a halt begin with the next order, since an auction may still have to uncross. */
    private Outcome phase(RecordedTick tick) {
        if (tick.phase == null) {
            return Outcome.NO_EFFECT;
        }
        recordedPhase = tick.phase;
        if (recordedPhase == TradingPhase.HALTED) {
            enter(recordedPhase);
        }
        return Outcome.MAPPED;
    }

    private TradingPhase phaseNow() {
        if (hasPhases && recordedPhase != null && recordedPhase != TradingPhase.CLOSED) {
            return recordedPhase == TradingPhase.HALTED ? TradingPhase.PRE_OPEN : recordedPhase;
        }
        long clock = clock(timeNs);
        if (hasClosingAuction && clock >= CLOSING_AUCTION_NS) {
            return TradingPhase.CLOSING_AUCTION;
        }
        return hasOpened || clock >= CONTINUOUS_NS ? TradingPhase.CONTINUOUS : TradingPhase.OPENING_AUCTION;
    }

    private void enter(TradingPhase phase) {
        market.phase(instrument, phase);
    }

    /** A recording that ends earlier leaves its orders in the book. */
    private void close() {
        if (check != null) {
            check.finish();
        }
        if (clock(timeNs) >= CLOSE_NS || recordedPhase == TradingPhase.CLOSED) {
            enter(TradingPhase.CLOSED);
        }
    }

    private static long clock(int hour, int minute) {
        return TimeUnit.MINUTES.toNanos(hour * 60 + minute);
    }

    /** Time since midnight of the exchanges' zone, which has no daylight saving time. */
    private static long clock(long timeNs) {
        return Math.floorMod(timeNs + TimeUnit.HOURS.toNanos(8), NS_A_DAY);
    }
}
