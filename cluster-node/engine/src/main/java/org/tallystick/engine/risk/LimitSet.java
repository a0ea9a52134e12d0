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

    private final Owner owner;
    private final int instrumentId;

    /** Null where a kind is not set. */
    private final LimitSetting[] settings = new LimitSetting[KINDS.length];

    /** What each kind allows. */
    private final long[] allowed = new long[KINDS.length];

    private boolean restrictsAll;
    private boolean restrictsSales;
    private long messageRate = NO_LIMIT;
    private long bucket = NO_LIMIT;

    // Sums over the live orders. Each stays below Amounts.MOST; what is above that stands in the carries.
    private long openOrders;
    private long buyQuantity;
    private long sellQuantity;
    private long buyValue;
    private long sellValue;
    private long longSales;
    private long[] carries;

    private long dayQuantity;
    private long dayValue;
    private long dayEndNs;
    private int dayStartHour;
    private long netSold;
    private long holdingTradeId;
    private long spentTokens;
    private long tokenTimeNs;

    /** The message that took the last token; its further orders take none. */
    private long paidMessage = -1;

    LimitSet(Owner owner, int instrumentId) {
        this.owner = owner;
        this.instrumentId = instrumentId;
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
            bucket = setting.hasValue() ? messageRate * TOKEN : NO_LIMIT;
            spentTokens = 0;
        }
        if (setting.dayStartHour() != Owner.NO_ID) {
            beginDay(nowNs);
            dayStartHour = setting.dayStartHour();
            dayEndNs = endOfDay(nowNs);
        }
    }

    /** Lowers the headroom to what this set allows. Most orders fit it; only {@link #refuses} rejects. */
    void narrow(LimitHeadroom headroom) {
        headroom.orderQuantity =
                restrictsAll || carries != null ? -1 : Math.min(headroom.orderQuantity, most(LimitKind.ORDER_QUANTITY));
        headroom.orderValue = Math.min(headroom.orderValue, most(LimitKind.ORDER_VALUE));
        headroom.orders = Math.min(headroom.orders, most(LimitKind.OPEN_ORDERS) / DECIMAL_ONE - openOrders);
        headroom.buyQuantity = Math.min(headroom.buyQuantity, most(LimitKind.OPEN_QUANTITY) - buyQuantity);
        headroom.sellQuantity = Math.min(headroom.sellQuantity, most(LimitKind.OPEN_QUANTITY) - sellQuantity);
        headroom.buyValue = Math.min(headroom.buyValue, most(LimitKind.OPEN_VALUE) - buyValue);
        headroom.sellValue = Math.min(headroom.sellValue, most(LimitKind.OPEN_VALUE) - sellValue);
        headroom.longSales =
                Math.min(headroom.longSales, most(LimitKind.SHORT_SALES) - longSales - Math.max(0, netSold));
        headroom.dayQuantity =
                Math.min(headroom.dayQuantity, most(LimitKind.DAY_QUANTITY) - dayQuantity - buyQuantity - sellQuantity);
        headroom.dayValue = Math.min(headroom.dayValue, most(LimitKind.DAY_VALUE) - dayValue - buyValue - sellValue);
        // Near its limit, the sum of sales depends on the order of the trades.
        boolean isFarFromBound = Math.abs(netSold) < Amounts.MOST / 2;
        headroom.sumsTradesUntilNs = Math.min(headroom.sumsTradesUntilNs, isFarFromBound ? dayEndNs : 0);
    }

    /** Not negative where a token is left even without those that have come since the last message. */
    long tokensAfterOne() {
        return bucket - spentTokens - TOKEN;
    }

    private boolean hasToken(long message, long nowNs) {
        return messageRate == NO_LIMIT || message == paidMessage || spentAt(nowNs) + TOKEN <= bucket;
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

    void add(OrderUse use) {
        openOrders += use.orders;
        buyQuantity += use.buyQuantity;
        sellQuantity += use.sellQuantity;
        buyValue += use.buyValue;
        sellValue += use.sellValue;
        longSales += use.longSales;
        if (((buyQuantity | sellQuantity | buyValue | sellValue | longSales) & -Amounts.MOST) != 0) {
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

    /**
     * Takes a message's token from the throttle, and returns {@link #tokensAfterOne}. Another limit may have let it
     * pass an empty bucket.
     */
    long pay(long message, long nowNs) {
        if (message != paidMessage) {
            paidMessage = message;
            spentTokens = Math.min(spentAt(nowNs) + TOKEN, bucket);
            tokenTimeNs = nowNs;
        }
        return tokensAfterOne();
    }

    /** Trades of the day that has begun last. */
    void addTrades(long bought, long sold, long value) {
        dayQuantity = Math.min(dayQuantity + bought + sold, Amounts.MOST);
        dayValue = Math.min(dayValue + value, Amounts.MOST);
        if (restrictsSales) {
            sold(sold - bought);
        }
    }

    void busted(int side, long quantity, long tradeId) {
        if (restrictsSales && tradeId >= holdingTradeId) {
            sold(side == 0 ? quantity : -quantity);
        }
    }

    private void sold(long quantity) {
        netSold = Math.max(-Amounts.MOST, Math.min(netSold + quantity, Amounts.MOST));
    }

    void beginDay(long nowNs) {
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
    }
}
