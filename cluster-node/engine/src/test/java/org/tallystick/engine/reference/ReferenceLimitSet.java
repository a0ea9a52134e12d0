package org.tallystick.engine.reference;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;

/** The limits of one owner for one instrument, or for all, with the trades that count for them. */
final class ReferenceLimitSet {
    static final long ONE = 10_000;

    /** Greater amounts count as this one. */
    static final BigInteger MOST = BigInteger.TWO.pow(60);

    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final BigInteger TOKEN = BigInteger.valueOf(1_000_000_000L);

    /** One side of a trade; quantity and value have four decimals. */
    record Fill(long tradeId, boolean bought, BigInteger quantity, BigInteger value) {}

    final ReferenceOwner owner;

    /** Null: all instruments. */
    final Integer instrumentId;

    /** The command that set each limit. */
    final Map<LimitKind, Fields> limits = new EnumMap<>(LimitKind.class);

    /** What was sold since the holding was stated, less what was bought. */
    BigInteger netSold = BigInteger.ZERO;

    private final List<Fill> sinceHolding = new ArrayList<>();
    private final List<Fill> today = new ArrayList<>();
    long dayStartHour;
    private long seenNs;

    /** In billionths of a token. */
    private BigInteger bucket = BigInteger.ZERO;

    ReferenceLimitSet(ReferenceOwner owner, Integer instrumentId) {
        this.owner = owner;
        this.instrumentId = instrumentId;
    }

    boolean covers(ReferenceOrder order) {
        return owner.owns(order) && (instrumentId == null || instrumentId == order.request.instrumentId());
    }

    void set(LimitKind kind, Fields command) {
        limits.put(kind, command);
        dayStartHour = command.number("dayStartHour", dayStartHour);
        if (kind == LimitKind.MESSAGE_RATE) {
            bucket = rate().multiply(TOKEN);
        } else if (kind == LimitKind.SHORT_SALES) {
            sinceHolding.clear();
            netSold = BigInteger.ZERO;
        }
    }

    BigInteger value(LimitKind kind) {
        return BigInteger.valueOf(limits.containsKey(kind) ? limits.get(kind).number("limitValue", 0) : 0);
    }

    Permission permission(LimitKind kind) {
        return limits.get(kind).choice("permission", Permission.class);
    }

    /** Lets time pass, and returns whether a new day has forgotten trades. */
    boolean advance(long nowNs) {
        bucket = bucket.add(rate().multiply(BigInteger.valueOf(nowNs - seenNs))).min(rate().multiply(TOKEN));
        boolean forgets = dayOf(nowNs) != dayOf(seenNs) && !today.isEmpty();
        if (forgets) {
            today.clear();
        }
        seenNs = nowNs;
        return forgets;
    }

    private long dayOf(long timeNs) {
        return Math.floorDiv(timeNs - dayStartHour * HOUR_NS, 24 * HOUR_NS);
    }

    private BigInteger rate() {
        return value(LimitKind.MESSAGE_RATE).divide(BigInteger.valueOf(ONE));
    }

    /** How many whole tokens the bucket lacks, with four decimals. */
    BigInteger usedTokens() {
        return rate().subtract(bucket.divide(TOKEN)).multiply(BigInteger.valueOf(ONE));
    }

    void takeToken() {
        bucket = bucket.subtract(TOKEN).max(BigInteger.ZERO);
    }

    void traded(Fill fill) {
        today.add(fill);
        sinceHolding.add(fill);
        count(fill.quantity, fill.bought);
    }

    /** Returns whether the trade had counted for the holding. */
    boolean bust(long tradeId) {
        List<Fill> fills =
                sinceHolding.stream().filter(fill -> fill.tradeId == tradeId).toList();
        fills.forEach(fill -> count(fill.quantity, !fill.bought));
        return !fills.isEmpty();
    }

    private void count(BigInteger quantity, boolean bought) {
        netSold = netSold.add(bought ? quantity.negate() : quantity).min(MOST).max(MOST.negate());
    }

    BigInteger today(Function<Fill, BigInteger> amount) {
        return today.stream().map(amount).reduce(BigInteger.ZERO, BigInteger::add);
    }

    boolean hasHolding() {
        Fields limit = limits.get(LimitKind.SHORT_SALES);
        return limit != null && (limit.has("limitValue") || permission(LimitKind.SHORT_SALES) == Permission.MARKED);
    }
}
