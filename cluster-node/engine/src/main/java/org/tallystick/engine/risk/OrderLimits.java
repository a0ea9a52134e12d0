package org.tallystick.engine.risk;

import org.tallystick.codecs.types.LimitKind;
import org.tallystick.engine.request.NewOrder;

/**
 * The sets in which the orders of one account, session and instrument count. A participant keeps those of its latest
 * order, because the next is often of the same kind. Small changes are then added up here, and compared with the least
 * headroom that any set has. So an order costs about the same however many sets there are. The sets get the sums when
 * another order needs them, or when somebody reads them. No result depends on when that is.
 */
final class OrderLimits {
    private static final int MOST_SETS = 6;

    // So many changes of such amounts cannot add up to an overflow.
    private static final int MOST_PENDING = 1 << 10;
    private static final long SMALL = Amounts.MOST >> 13;

    /** What is pending on one side, and the headroom that the side had before. */
    private static final class OfSide {
        long quantity;
        long value;
        long traded;
        long quantityHeadroom;
        long valueHeadroom;
    }

    private final LimitSet[] sets = new LimitSet[MOST_SETS];
    private final LimitSet[] withRate = new LimitSet[MOST_SETS];
    private final OfSide[] sides = {new OfSide(), new OfSide()};
    private final OrderUse use = new OrderUse();
    private final LimitHeadroom headroom = new LimitHeadroom();
    private Amounts amounts;
    private int count;
    private int rateCount;
    private int accountId;
    private int sessionId;
    private int instrumentId;

    private int pendingCount;
    private long orders;
    private long tradedValue;

    /** Open and traded together, on both sides. */
    private long dayQuantity;

    private long dayValue;

    private boolean isHeadroomKnown;

    /** Negative where a set may have no token left. */
    private long tokens;

    boolean isFor(int account, int session, int instrument) {
        return (account ^ accountId | session ^ sessionId | instrument ^ instrumentId) == 0;
    }

    /** Begins with other orders. The sets of their owners are to be added. */
    void begin(int account, int session, int instrument, Amounts ofInstrument) {
        settle();
        accountId = account;
        sessionId = session;
        instrumentId = instrument;
        amounts = ofInstrument;
        count = 0;
        rateCount = 0;
    }

    void add(LimitTable.Sets owner) {
        if (owner != null) {
            add(owner.general);
            add(owner.of(instrumentId));
        }
    }

    private void add(LimitSet set) {
        if (set != null) {
            sets[count++] = set;
        }
        if (set != null && set.get(LimitKind.MESSAGE_RATE) != null) {
            withRate[rateCount++] = set;
        }
    }

    Amounts amounts() {
        return amounts;
    }

    /** Settles, and is for no order any more: no account has the id 0. */
    void forget() {
        settle();
        accountId = 0;
    }

    /** Gives the sets what is pending. */
    private void settle() {
        isHeadroomKnown = false;
        if (pendingCount == 0) {
            return;
        }
        use.clear();
        use.add(0, 0, orders, sides[0].quantity, sides[0].value);
        use.add(1, 0, 0, sides[1].quantity, sides[1].value);
        for (int i = 0; i < count; i++) {
            sets[i].add(use);
            sets[i].addTrades(sides[0].traded, sides[1].traded, tradedValue);
        }
        for (OfSide side : sides) {
            side.quantity = 0;
            side.value = 0;
            side.traded = 0;
        }
        pendingCount = 0;
        orders = 0;
        tradedValue = 0;
        dayQuantity = 0;
        dayValue = 0;
    }

    private void findHeadroom() {
        settle();
        headroom.clear();
        tokens = 0;
        for (int i = 0; i < count; i++) {
            sets[i].narrow(headroom);
            tokens |= sets[i].tokensAfterOne();
        }
        sides[0].quantityHeadroom = headroom.buyQuantity;
        sides[0].valueHeadroom = headroom.buyValue;
        sides[1].quantityHeadroom = Math.min(headroom.sellQuantity, headroom.longSales);
        sides[1].valueHeadroom = headroom.sellValue;
        isHeadroomKnown = true;
    }

    /** Passes most orders that are not marked short. A replace counts as one more order, which only makes it less certain. */
    boolean certainlyAllow(int side, long price, long units) {
        if (!isHeadroomKnown) {
            findHeadroom();
        }
        long quantity = amounts.quantity(units);
        long value = amounts.value(price, units);
        return (leftOf(sides[side], quantity, value) | leftOfOrder(quantity, value) | leftOfDay(quantity, value)) >= 0;
    }

    /** A sale that has traded still counts against the holding. */
    private static long leftOf(OfSide side, long quantity, long value) {
        return side.quantityHeadroom - side.quantity - side.traded - quantity | side.valueHeadroom - side.value - value;
    }

    private long leftOfOrder(long quantity, long value) {
        return headroom.orderQuantity - quantity | headroom.orderValue - value | headroom.orders - orders - 1 | tokens;
    }

    private long leftOfDay(long quantity, long value) {
        return headroom.dayQuantity - dayQuantity - quantity | headroom.dayValue - dayValue - value;
    }

    /** Adds a whole order at the price at which it is counted, or takes it off. */
    void countWhole(int side, int flags, long price, long units, int sign) {
        count(side, flags, sign, sign * amounts.quantity(units), sign * amounts.value(price, units));
    }

    void count(int side, int flags, long moreOrders, long quantity, long value) {
        if (mayWait(quantity, value) && (flags & NewOrder.SHORT_SALE) == 0) {
            addUp(sides[side], moreOrders, quantity, value);
        } else {
            countAtOnce(side, flags, moreOrders, quantity, value);
        }
    }

    private boolean mayWait(long quantity, long value) {
        return (quantity + SMALL | value + SMALL) >>> 1 < SMALL && pendingCount < MOST_PENDING;
    }

    private void addUp(OfSide side, long moreOrders, long quantity, long value) {
        pendingCount++;
        orders += moreOrders;
        side.quantity += quantity;
        side.value += value;
        dayQuantity += quantity;
        dayValue += value;
    }

    private void countAtOnce(int side, int flags, long moreOrders, long quantity, long value) {
        settle();
        use.clear();
        use.add(side, flags, moreOrders, quantity, value);
        for (int i = 0; i < count; i++) {
            sets[i].add(use);
        }
    }

    void pay(long message, long nowNs) {
        long left = 0;
        for (int i = 0; i < rateCount; i++) {
            left |= withRate[i].pay(message, nowNs);
        }
        tokens = left;
    }

    void traded(int side, long quantity, long value, long nowNs) {
        if (isHeadroomKnown && nowNs < headroom.sumsTradesUntilNs && mayWait(quantity, value)) {
            addTrade(sides[side], quantity, value);
        } else {
            tradeAtOnce(side, quantity, value, nowNs);
        }
    }

    private void addTrade(OfSide side, long quantity, long value) {
        pendingCount++;
        side.traded += quantity;
        tradedValue += value;
        dayQuantity += quantity;
        dayValue += value;
    }

    private void tradeAtOnce(int side, long quantity, long value, long nowNs) {
        settle();
        for (int i = 0; i < count; i++) {
            sets[i].beginDay(nowNs);
            sets[i].addTrades(side == 0 ? quantity : 0, side * quantity, value);
        }
    }
}
