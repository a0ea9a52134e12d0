package org.tallystick.flow.imports.crypto;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.RecordedBook;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;

/** Makes one order of each price level of an instrument. A level is named by its price, which is negative for asks. */
final class LevelBook {
    private static final long NO_ORDER = 0;
    private static final long NONE = VenueRecord.NO_NUMBER;
    private static final int MAX_VERSIONS = 30_000;

    /** A snapshot that is so much older than the book begins another recording. */
    private static final long RESTART_NS = TimeUnit.HOURS.toNanos(1);

    /** So does one whose number is so many times lower than that of the snapshot before. */
    private static final int RESTART_RATIO = 100;

    long lateSnapshots;
    long raisedLevels;

    private final ImportedMarket market;
    private final RecordedBook book;
    private final int instrument;
    private final LongSupplier orderIds;
    private final Long2LongHashMap orders = new Long2LongHashMap(NO_ORDER);
    private final ReportedTrades reported = new ReportedTrades();

    /** Of the last update of each level, also of a removed one; complete above {@link #horizon}. */
    private final Long2LongHashMap versions = new Long2LongHashMap(NONE);

    /** The recorded quantities of the levels that trades have changed since their last update. */
    private final Map<Long, Long> displaced = new TreeMap<>();

    /** The levels that the current snapshot has named. */
    private final LongHashSet named = new LongHashSet();

    /** No older snapshot can be merged. */
    private long horizon = NONE;

    /** The number in front of the first update, until there is a snapshot. */
    private long startId = NONE;

    /** The most levels that a snapshot has had on one side. Updates have no such limit. */
    private int depth = 1;

    private boolean isNumbered;
    private long newest = NONE;
    private long newestNs;
    private long snapshot;
    private long lastTradeNs;

    LevelBook(ImportedMarket market, int instrument, LongSupplier orderIds) {
        this.market = market;
        this.book = market.book(instrument);
        this.instrument = instrument;
        this.orderIds = orderIds;
    }

    /** Begins a message with its first level. */
    void begin(LevelEvent first) {
        boolean isSnapshot = first.kind() == Kind.SNAPSHOT;
        if (isNumbered != first.id() >= 0 || isSnapshot && isRestart(first)) {
            isNumbered = first.id() >= 0;
            versions.clear();
            horizon = NONE;
            newest = NONE;
            startId = NONE;
        }
        if (!isSnapshot) {
            depth = Instruments.ALL_LEVELS;
            return;
        }
        snapshot = first.version();
        lateSnapshots += snapshot < newest ? 1 : 0;
        if (snapshot >= horizon) {
            market.counts.sequenceGaps += snapshot < startId ? 1 : 0;
            startId = NONE;
            horizon = snapshot;
            displaced.keySet().removeIf(level -> !isNewer(level));
            advance(first);
        }
    }

    private boolean isRestart(LevelEvent first) {
        return first.version() < horizon / RESTART_RATIO || newestNs - first.timeNs() > RESTART_NS;
    }

    private void advance(LevelEvent event) {
        if (event.version() >= newest) {
            newest = event.version();
            newestNs = event.timeNs();
        }
    }

    private boolean isNewer(long level) {
        return snapshot < newest && versions.get(level) > snapshot;
    }

    /** Takes a level of a snapshot, unless a newer update has set it or has crossed it. */
    Outcome list(LevelEvent event) {
        long level = level(event.side(), event.price());
        if (snapshot < horizon || isNewer(level)) {
            return Outcome.OLD;
        }
        market.at(event.timeNs());
        while (event.qty() > 0 && isCrossing(level)) {
            if (isNewer(best(-level))) {
                return Outcome.OLD;
            }
            set(best(-level), 0);
        }
        named.add(level);
        return set(level, event.qty());
    }

    Outcome update(LevelEvent event) {
        if (isNumbered && event.id() < newest) {
            return Outcome.OLD;
        }
        if (isNumbered && newest == NONE) {
            startId = event.previousId();
        } else if (isNumbered && event.previousId() > newest) {
            market.counts.sequenceGaps++;
        }
        advance(event);
        market.at(event.timeNs());
        long level = level(event.side(), event.price());
        // A message may name a new level ahead of the removal of those that it crosses.
        while (event.qty() > 0 && isCrossing(level)) {
            update(best(-level), 0, event.version());
        }
        return update(level, event.qty(), event.version());
    }

    private Outcome update(long level, long qty, long version) {
        versions.put(level, version);
        if (versions.size() > MAX_VERSIONS) {
            forgetOlderVersions();
        }
        boolean wasDisplaced = !displaced.isEmpty() && displaced.remove(level) != null;
        Outcome outcome = set(level, qty);
        return wasDisplaced ? Outcome.MAPPED : outcome;
    }

    private void forgetOlderVersions() {
        long median =
                versions.values().stream().mapToLong(Long::longValue).sorted().toArray()[versions.size() / 2];
        horizon = Math.max(horizon, median);
        versions.keySet().stream()
                .filter(level -> versions.get((long) level) <= median)
                .toList()
                .forEach(versions::remove);
    }

    /** Ends a message. The levels that a snapshot did not name are gone. */
    void end(LevelEvent first) {
        if (first.kind() == Kind.SNAPSHOT && snapshot >= horizon) {
            orders.keySet().stream()
                    .filter(level -> !named.contains(level) && !isNewer(level))
                    .sorted()
                    .toList()
                    .forEach(level -> set(level, 0));
            int bids = (int) named.stream().filter(level -> level > 0).count();
            depth = Math.max(depth, Math.max(bids, named.size() - bids));
            named.clear();
        } else if (!displaced.isEmpty() && first.timeNs() >= lastTradeNs) {
            restore();
        }
    }

    void finish() {
        restore();
        market.priceLevels(instrument, depth);
    }

    /** Returns to the recorded depth. A level that traded and has no update was filled up again. */
    private void restore() {
        displaced.forEach((level, qty) -> {
            if (!isCrossing(level)) {
                set(level, qty);
            }
        });
        displaced.clear();
    }

    /** The book moves between its updates, so the level of a trade is first made the best one, and large enough. */
    Outcome trade(LevelEvent trade) {
        if (trade.price() == 0 || trade.qty() == 0) {
            return trade.price() == 0 ? Outcome.NO_PRICE : Outcome.NO_QUANTITY;
        }
        long qty = reported.newQty(trade);
        if (qty == 0) {
            return Outcome.REPEATED;
        }
        if (market.isOffTick(instrument, trade.price())) {
            return Outcome.HIDDEN;
        }
        lastTradeNs = trade.timeNs();
        market.at(trade.timeNs());
        long level = level(trade.side() == null ? nearerSide(trade.price()) : trade.side(), trade.price());
        while (isCrossing(level)) {
            displace(best(-level), 0);
        }
        while (best(level) > level) {
            displace(best(level), 0);
        }
        raisedLevels += qty > qty(level) ? 1 : 0;
        displace(level, Math.max(qty, qty(level)));
        Outcome outcome = market.execute(instrument, orders.get(level), trade.price(), qty);
        if (qty(level) == 0) {
            orders.remove(level);
        }
        return outcome;
    }

    private Side nearerSide(long price) {
        long bid = book.bestPrice(Side.BUY);
        long ask = book.bestPrice(Side.SELL);
        if (bid == RecordedBook.NO_LEVEL) {
            return price < ask ? Side.BUY : Side.SELL;
        }
        return price <= bid || ask > price && price - bid < ask - price ? Side.BUY : Side.SELL;
    }

    private void displace(long level, long qty) {
        if (qty(level) > 0) {
            displaced.putIfAbsent(level, qty(level));
        }
        set(level, qty);
    }

    private Outcome set(long level, long qty) {
        if (qty == 0) {
            return market.cancel(instrument, orders.remove(level)) == Outcome.MAPPED
                    ? Outcome.MAPPED
                    : Outcome.NO_EFFECT;
        }
        if (level == 0) {
            return Outcome.NO_PRICE;
        }
        long order = orders.get(level);
        if (order == NO_ORDER) {
            order = orderIds.getAsLong();
            orders.put(level, order);
        }
        return market.modify(instrument, order, side(level), Math.abs(level), qty);
    }

    /** The quantity of a level as the last update has left it. */
    long recordedQty(long level) {
        return displaced.isEmpty() ? qty(level) : displaced.getOrDefault(level, qty(level));
    }

    private long qty(long level) {
        return book.qty(orders.get(level));
    }

    private boolean isCrossing(long level) {
        return level != 0 && book.crosses(side(level), Math.abs(level));
    }

    /** The best level on the side of this one; below all levels if that side is empty. */
    private long best(long level) {
        long price = book.bestPrice(side(level));
        return price == RecordedBook.NO_LEVEL ? Long.MIN_VALUE : level(side(level), price);
    }

    private static long level(Side side, long price) {
        return side == Side.BUY ? price : -price;
    }

    private static Side side(long level) {
        return level > 0 ? Side.BUY : Side.SELL;
    }
}
