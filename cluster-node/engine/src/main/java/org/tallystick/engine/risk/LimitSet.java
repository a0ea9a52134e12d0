package org.tallystick.engine.risk;

import static org.tallystick.codecs.MessageLimits.DECIMAL_ONE;
import static org.tallystick.engine.request.NewOrder.ABSENT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Step;

/**
 * The limits of one owner for one instrument or for all, and their use. It counts everything, whichever limits are set,
 * in the unit of {@link Amounts}.
 *
 * <p>Most orders are compared only with the headroom: a quantity, a value and a number of messages that certainly fit
 * every limit. Whatever raises the use takes from the headroom, and nothing gives back. Exhausted headroom is worked out
 * again from the sums. The headroom is not part of the state, and no result depends on it.
 */
public final class LimitSet {
    /** What a snapshot keeps beside the limits; {@code LimitsRecord} says what each value means. */
    public record History(
            long dayQuantity,
            long dayValue,
            long dayEndNs,
            long netSold,
            long holdingTradeId,
            long spentTokens,
            long tokenTimeNs,
            int dayStartHour) {}

    private static final LimitKind[] KINDS = LimitKind.values();
    private static final long NO_LIMIT = Long.MAX_VALUE;
    private static final long TOKEN = Step.SECOND_NS;
    private static final long HOUR_NS = 3_600 * Step.SECOND_NS;
    private static final long DAY_NS = 24 * HOUR_NS;
    private static final int SUMS = 5;
    private static final long UNKNOWN = -1;

    // The fields that orders use come first, so that an order touches few cache lines.

    /** {@link Owner#key} of the owner. */
    final long ownerKey;

    // Sums over the live orders. Each stays below Amounts.MOST; what is above that stands in the carries.
    private long openOrders;
    private long buyQuantity;
    private long sellQuantity;
    private long buyValue;
    private long sellValue;
    private long longSales;

    // All three are UNKNOWN or none is negative. Known headroom also keeps the sums from needing a carry.
    private long quantityHeadroom = UNKNOWN;
    private long valueHeadroom = UNKNOWN;
    private long messageHeadroom = UNKNOWN;

    private long messageRate = NO_LIMIT;

    /** The message that took the last token; its further orders take none. */
    private long paidMessage = -1;

    private long spentTokens;
    private long tokenTimeNs;
    private long dayQuantity;
    private long dayValue;
    private long dayEndNs;
    private long netSold;
    private long holdingTradeId;
    private int dayStartHour;
    private boolean restrictsAll;
    private boolean restrictsSales;
    private long[] carries;

    /** Belongs to the {@link LimitIndex}. */
    LimitSet nextInBucket;

    private final Owner owner;
    private final int instrumentId;

    /** Null where a kind is not set. */
    private final LimitSetting[] settings = new LimitSetting[KINDS.length];

    /** What each kind allows. */
    private final long[] allowed = new long[KINDS.length];

    LimitSet(Owner owner, int instrumentId) {
        this.owner = owner;
        this.instrumentId = instrumentId;
        ownerKey = Owner.key(owner.scope(), owner.id());
        Arrays.fill(allowed, NO_LIMIT);
    }

    public Owner owner() {
        return owner;
    }

    /** {@link Owner#NO_ID} for all instruments. */
    public int instrumentId() {
        return instrumentId;
    }

    /** The limits that are set, by kind. */
    public List<LimitSetting> settings() {
        List<LimitSetting> set = new ArrayList<>();
        for (LimitSetting each : settings) {
            if (each != null) {
                int hour = LimitRules.isDaily(each.kind()) ? dayStartHour : Owner.NO_ID;
                set.add(new LimitSetting(owner, instrumentId, each.kind(), each.value(), each.permission(), hour));
            }
        }
        return set;
    }

    LimitSetting get(LimitKind kind) {
        return settings[kind.ordinal()];
    }

    void set(LimitSetting setting, long nowNs, long nextTradeId) {
        LimitKind kind = setting.kind();
        settings[kind.ordinal()] = setting.removes() ? null : setting;
        allowed[kind.ordinal()] = mostOf(setting);
        if (kind == LimitKind.MARKET) {
            restrictsAll = setting.permission() == Permission.FORBIDDEN;
        } else if (kind == LimitKind.SHORT_SALES) {
            restrictsSales = !setting.removes() && setting.permission() != Permission.ALLOWED;
            netSold = 0;
            holdingTradeId = nextTradeId;
        } else if (kind == LimitKind.MESSAGE_RATE) {
            messageRate = setting.hasValue() ? setting.value() / DECIMAL_ONE : NO_LIMIT;
            spentTokens = 0;
        }
        if (setting.dayStartHour() != Owner.NO_ID) {
            beginDay(nowNs);
            dayStartHour = setting.dayStartHour();
            dayEndNs = endOfDay(nowNs);
        }
        forgetHeadroom();
    }

    /** Whether one more order that is not marked short certainly fits. Only {@link #refuses} rejects. */
    boolean certainlyAllows(int side, long quantity, long value) {
        return (quantityHeadroom - quantity | valueHeadroom - value | messageHeadroom - 1) >= 0
                || fitsNewHeadroom(side, quantity, value);
    }

    /** Ignores that tokens have come, or that a day has ended, since the last change. */
    private boolean fitsNewHeadroom(int side, long quantity, long value) {
        if (restrictsAll || carries != null) {
            return false;
        }
        long anyQuantity = Math.min(
                most(LimitKind.ORDER_QUANTITY),
                most(LimitKind.DAY_QUANTITY) - dayQuantity - buyQuantity - sellQuantity);
        long openQuantity = mostOfSum(LimitKind.OPEN_QUANTITY);
        long sales = mostOfSum(LimitKind.SHORT_SALES) - longSales - netSold;
        long toBuy = Math.min(anyQuantity, openQuantity - buyQuantity);
        long toSell = Math.min(anyQuantity, Math.min(openQuantity - sellQuantity, sales));
        long values = Math.min(
                Math.min(most(LimitKind.ORDER_VALUE), most(LimitKind.DAY_VALUE) - dayValue - buyValue - sellValue),
                mostOfSum(LimitKind.OPEN_VALUE) - Math.max(buyValue, sellValue));
        long tokens = messageRate == NO_LIMIT ? NO_LIMIT : (bucket() - spentTokens) / TOKEN;
        long messages = Math.min(most(LimitKind.OPEN_ORDERS) / DECIMAL_ONE - openOrders, tokens);
        quantityHeadroom = Math.min(toBuy, toSell);
        valueHeadroom = values;
        messageHeadroom = messages;
        forgetExhaustedHeadroom();
        return quantity <= (side == 0 ? toBuy : toSell) && value <= values && messages > 0;
    }

    private long mostOfSum(LimitKind kind) {
        return Math.min(most(kind), Amounts.MOST - 1);
    }

    /** Must precede whatever raises the use. No amount is negative. */
    void takeHeadroom(long quantity, long value, long messages) {
        quantityHeadroom -= quantity;
        valueHeadroom -= value;
        messageHeadroom -= messages;
        forgetExhaustedHeadroom();
    }

    private void forgetExhaustedHeadroom() {
        if ((quantityHeadroom | valueHeadroom | messageHeadroom) < 0) {
            forgetHeadroom();
        }
    }

    private void forgetHeadroom() {
        quantityHeadroom = UNKNOWN;
        valueHeadroom = UNKNOWN;
        messageHeadroom = UNKNOWN;
    }

    /** Reads the cache lines that an order needs. */
    long prefetch() {
        return ownerKey + valueHeadroom + tokenTimeNs;
    }

    private long bucket() {
        return messageRate * TOKEN;
    }

    private boolean hasToken(long message, long nowNs) {
        return messageRate == NO_LIMIT || message == paidMessage || spentAt(nowNs) + TOKEN <= bucket();
    }

    private long spentAt(long nowNs) {
        return Math.max(0, spentTokens - Math.min(nowNs - tokenTimeNs, Step.SECOND_NS) * messageRate);
    }

    /** Whether the order breaches a limit that is set. If so, it fills in the breach. */
    boolean refuses(LimitKind kind, OrderCandidate order, OrderUse more, Amounts amounts, long message, long nowNs) {
        LimitSetting limit = get(kind);
        boolean isBuy = order.side == 0;
        long quantity = amounts.quantity(order.quantity);
        boolean isShort = (order.flags & NewOrder.SHORT_SALE) != 0;
        if (limit.permission() == Permission.FORBIDDEN && (kind == LimitKind.MARKET || isShort)) {
            return breach(order, kind, 0, quantity);
        }
        long added = switch (kind) {
            case MARKET, POSITION -> 0;
            case SHORT_SALES -> isBuy || isShort || order.standing == Standing.HELD ? 0 : more.longSales;
            case MESSAGE_RATE -> hasToken(message, nowNs) ? 0 : DECIMAL_ONE;
            case ORDER_QUANTITY -> quantity;
            case ORDER_VALUE -> amounts.value(order.checkedPrice, order.quantity);
            case OPEN_ORDERS -> more.orders * DECIMAL_ONE;
            case OPEN_QUANTITY -> isBuy ? more.buyQuantity : more.sellQuantity;
            case OPEN_VALUE -> isBuy ? more.buyValue : more.sellValue;
            case DAY_QUANTITY -> more.buyQuantity + more.sellQuantity;
            default -> more.buyValue + more.sellValue;
        };
        long most = most(kind);
        long asked = count(kind, isBuy, nowNs) + added;
        return added > 0 && asked > most && breach(order, kind, most, asked);
    }

    private long most(LimitKind kind) {
        return allowed[kind.ordinal()];
    }

    private static long mostOf(LimitSetting limit) {
        if (limit.hasValue()) {
            return limit.value();
        }
        return limit.permission() == Permission.MARKED ? 0 : NO_LIMIT;
    }

    private boolean breach(OrderCandidate order, LimitKind kind, long most, long asked) {
        LimitBreach breach = order.breach.clear();
        breach.kind = kind;
        breach.scope = owner.scope();
        breach.value = most;
        breach.asked = shown(asked);
        return true;
    }

    private static long shown(long amount) {
        return amount > MessageLimits.MAX_DECIMAL ? Long.MAX_VALUE : amount;
    }

    /** How much of a limit is used, as the list of limits shows it; absent where nothing adds up. */
    public long used(LimitKind kind, boolean byBuys, long nowNs) {
        boolean hasSides = kind == LimitKind.OPEN_QUANTITY || kind == LimitKind.OPEN_VALUE;
        boolean addsUp = switch (kind) {
            case MARKET, ORDER_QUANTITY, ORDER_VALUE -> false;
            case SHORT_SALES -> most(kind) != NO_LIMIT;
            default -> true;
        };
        return addsUp && (byBuys || hasSides) ? shown(count(kind, byBuys, nowNs)) : ABSENT;
    }

    private long count(LimitKind kind, boolean byBuys, long nowNs) {
        boolean isToday = nowNs < dayEndNs;
        return switch (kind) {
            case SHORT_SALES -> whole(longSales, 4) + netSold;
            case MESSAGE_RATE -> (spentAt(nowNs) + TOKEN - 1) / TOKEN * DECIMAL_ONE;
            case OPEN_ORDERS -> openOrders * DECIMAL_ONE;
            case OPEN_QUANTITY -> byBuys ? whole(buyQuantity, 0) : whole(sellQuantity, 1);
            case OPEN_VALUE -> byBuys ? whole(buyValue, 2) : whole(sellValue, 3);
            case DAY_QUANTITY -> (isToday ? dayQuantity : 0) + whole(buyQuantity, 0) + whole(sellQuantity, 1);
            case DAY_VALUE -> (isToday ? dayValue : 0) + whole(buyValue, 2) + whole(sellValue, 3);
            default -> 0;
        };
    }

    private long whole(long sum, int index) {
        return carries != null && carries[index] > 0 ? Amounts.MOST : sum;
    }

    /** Side 0 is that of buys. Sides come at random, so a mask is faster than a branch. */
    void add(int side, int flags, long orders, long quantity, long value) {
        long ifSell = -side;
        openOrders += orders;
        buyQuantity += quantity & ~ifSell;
        sellQuantity += quantity & ifSell;
        buyValue += value & ~ifSell;
        sellValue += value & ifSell;
        longSales += (flags & NewOrder.SHORT_SALE) == 0 ? quantity & ifSell : 0;
        if (quantityHeadroom < 0
                && ((buyQuantity | sellQuantity | buyValue | sellValue | longSales) & -Amounts.MOST) != 0) {
            carry();
        }
    }

    private void carry() {
        if (carries == null) {
            carries = new long[SUMS];
        }
        buyQuantity = carry(buyQuantity, 0);
        sellQuantity = carry(sellQuantity, 1);
        buyValue = carry(buyValue, 2);
        sellValue = carry(sellValue, 3);
        longSales = carry(longSales, 4);
    }

    private long carry(long sum, int index) {
        carries[index] += Math.floorDiv(sum, Amounts.MOST);
        return sum & Amounts.MOST - 1;
    }

    /** Takes a message's token from the throttle, if there is one. Another limit may have let the message pass an empty bucket. */
    void pay(long message, long nowNs) {
        if (messageRate != NO_LIMIT && message != paidMessage) {
            paidMessage = message;
            spentTokens = Math.min(spentAt(nowNs) + TOKEN, bucket());
            tokenTimeNs = nowNs;
        }
    }

    void traded(int side, long quantity, long value, long nowNs) {
        beginDay(nowNs);
        dayQuantity = Math.min(dayQuantity + quantity, Amounts.MOST);
        dayValue = Math.min(dayValue + value, Amounts.MOST);
        if (restrictsSales) {
            sold((2L * side - 1) * quantity);
        }
    }

    void busted(int side, long quantity, long tradeId) {
        if (restrictsSales && tradeId >= holdingTradeId) {
            sold(side == 0 ? quantity : -quantity);
            forgetHeadroom();
        }
    }

    private void sold(long quantity) {
        netSold = Math.max(-Amounts.MOST, Math.min(netSold + quantity, Amounts.MOST));
    }

    private void beginDay(long nowNs) {
        if (nowNs >= dayEndNs) {
            dayQuantity = 0;
            dayValue = 0;
            dayEndNs = endOfDay(nowNs);
        }
    }

    /** The usage of a future day counts for today, and the bucket refills from now. */
    void setTimeBack(long nowNs) {
        dayEndNs = Math.min(dayEndNs, endOfDay(nowNs));
        tokenTimeNs = Math.min(tokenTimeNs, nowNs);
    }

    private long endOfDay(long nowNs) {
        long leftNs = DAY_NS - Math.floorMod(nowNs - dayStartHour * HOUR_NS, DAY_NS);
        return Math.min(nowNs, Long.MAX_VALUE - leftNs) + leftNs;
    }

    public History history() {
        return new History(
                dayQuantity, dayValue, dayEndNs, netSold, holdingTradeId, spentTokens, tokenTimeNs, dayStartHour);
    }

    public void restore(History history) {
        dayQuantity = history.dayQuantity;
        dayValue = history.dayValue;
        dayEndNs = history.dayEndNs;
        netSold = history.netSold;
        holdingTradeId = history.holdingTradeId;
        spentTokens = history.spentTokens;
        tokenTimeNs = history.tokenTimeNs;
        dayStartHour = history.dayStartHour;
        forgetHeadroom();
    }
}
