package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;

/** An instrument's price levels as they were recorded. Its flow has one order for each, and an IOC order for each trade. */
final class RecordedLevels {
    private static final BigDecimal TWO = BigDecimal.valueOf(2);

    private final Long2ObjectHashMap<Level> byOrder = new Long2ObjectHashMap<>();
    private final NavigableMap<Long, Level> bids = new TreeMap<>(Comparator.reverseOrder());
    private final NavigableMap<Long, Level> asks = new TreeMap<>();
    private boolean hasTraded;

    static final class Level {
        final long clOrdId;
        final Side side;
        final long price;
        long qty;

        /** What the last row has added; negative if it took some away. */
        long growth;

        /** How often it has shrunk around a paper order. */
        long cancels;

        /** Whether the engine may have something other than its one recorded order. */
        boolean isDisturbed;

        private Level(FlowRow row) {
            clOrdId = row.clOrdId;
            side = row.side;
            price = row.price;
        }

        /** Whether the market must have passed the other level, since this one is at its price or beyond it. */
        boolean reaches(Level other) {
            return other.side == Side.BUY ? price <= other.price : price >= other.price;
        }
    }

    static boolean isOrder(FlowRow row) {
        return row.action == FlowAction.NEW
                || row.action == FlowAction.REPLACE
                || row.action == FlowAction.REDUCE
                || row.action == FlowAction.CANCEL;
    }

    static boolean isTrade(FlowRow row) {
        return row.action == FlowAction.NEW && row.tif == TimeInForce.IOC;
    }

    /** Returns the level that a row has changed, or null if the row is neither an update of a level nor a trade. */
    Level apply(FlowRow row) {
        if (row.account != FlowRow.ANONYMOUS || row.isExtended() || row.hasTooManyDecimals()) {
            return null;
        }
        if (row.action == FlowAction.MASS_CANCEL || row.phase == TradingPhase.CLOSED) {
            byOrder.clear();
            bids.clear();
            asks.clear();
        }
        Level level = byOrder.get(row.clOrdId);
        if (level == null) {
            boolean isPlain = row.type == OrdType.LIMIT && row.flags == 0 && row.displayQty == FlowRow.ABSENT;
            return row.action == FlowAction.NEW && isPlain && row.price != FlowRow.ABSENT && row.qty > 0
                    ? enter(row)
                    : null;
        }
        return switch (row.action) {
            case REPLACE -> row.price == level.price && row.qty > 0 ? set(level, row.qty) : null;
            case REDUCE -> row.qty > 0 ? set(level, Math.max(0, level.qty - row.qty)) : null;
            case CANCEL -> set(level, 0);
            default -> null;
        };
    }

    private Level enter(FlowRow row) {
        Level opposite = best(row.side == Side.BUY ? Side.SELL : Side.BUY);
        if (isTrade(row)) {
            hasTraded = true;
            boolean fits = opposite != null && opposite.price == row.price && row.qty <= opposite.qty;
            return fits ? set(opposite, opposite.qty - row.qty) : null;
        }
        Level level = new Level(row);
        if (row.tif != TimeInForce.DAY
                || opposite != null && level.reaches(opposite)
                || of(row.side).putIfAbsent(row.price, level) != null) {
            return null;
        }
        byOrder.put(row.clOrdId, level);
        return set(level, row.qty);
    }

    private Level set(Level level, long qty) {
        level.growth = qty - level.qty;
        level.qty = qty;
        if (qty == 0) {
            byOrder.remove(level.clOrdId);
            of(level.side).remove(level.price);
        }
        return level;
    }

    private NavigableMap<Long, Level> of(Side side) {
        return side == Side.BUY ? bids : asks;
    }

    private Level best(Side side) {
        return of(side).isEmpty() ? null : of(side).firstEntry().getValue();
    }

    /** Whether a level has just become the best of its side, or has ceased to be. */
    boolean hasMovedBest(Level level) {
        return (level.qty == 0 || level.qty == level.growth) && of(level.side).lowerKey(level.price) == null;
    }

    /** Whether a price is behind all levels of a side that has this many. */
    boolean isBeyond(int depth, Side side, long price) {
        return of(side).size() >= depth && of(side).ceilingKey(price) == null;
    }

    void disturb(long price) {
        Level level = bids.getOrDefault(price, asks.get(price));
        if (level != null) {
            level.isDisturbed = true;
        }
    }

    boolean hasTraded() {
        return hasTraded;
    }

    /** The mid price. While a side is empty, the previous one stands unless the other side has passed it; it may be null. */
    BigDecimal mid(int decimals, BigDecimal previous) {
        BigDecimal bid = bids.isEmpty() ? null : BigDecimal.valueOf(bids.firstKey(), decimals);
        BigDecimal ask = asks.isEmpty() ? null : BigDecimal.valueOf(asks.firstKey(), decimals);
        if (bid != null && ask != null) {
            return bid.add(ask).divide(TWO);
        }
        if (previous == null) {
            return bid == null ? ask : bid;
        }
        return bid != null ? previous.max(bid) : ask == null ? previous : previous.min(ask);
    }
}
