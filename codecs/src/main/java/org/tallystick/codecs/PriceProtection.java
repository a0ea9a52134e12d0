package org.tallystick.codecs;

import org.tallystick.codecs.events.ProtectionSetDecoder;

/**
 * The collar and the price bands of one instrument, with their reference prices. The engine keeps one, and a reader of the
 * event stream can keep the same: {@link #set} and {@link #references} for {@code ProtectionSet} and
 * {@code ReferencePriceSet}, {@link #traded} for a trade in continuous trading, {@link #auctioned} for one in an auction.
 *
 * <p>Prices are in the smallest unit of the instrument's decimals. It allocates nothing. For one thread.
 */
public final class PriceProtection {
    /** A price or a percentage that is not there: the null value of the wire. */
    public static final long ABSENT = Long.MIN_VALUE;

    /** The same for ticks and seconds. */
    public static final int ABSENT_INT = Integer.MIN_VALUE;

    /**
     * What {@code ProtectionRequest} states. Percentages have four decimals; each value may be absent.
     *
     * @param collar           percent by which a limit may be through the reference price
     * @param dynamicBand      percent by which a trade may differ from the reference price
     * @param staticBand       percent by which a trade may differ from the static reference price
     * @param minTicks         least width of all three
     * @param auctionSeconds   length of a volatility auction
     * @param randomEndSeconds greatest random delay of its end
     */
    public record Settings(
            long collar, long dynamicBand, long staticBand, int minTicks, int auctionSeconds, int randomEndSeconds) {
        /** Nothing is set. */
        public static final Settings NONE = new Settings(ABSENT, ABSENT, ABSENT, ABSENT_INT, ABSENT_INT, ABSENT_INT);

        /** What the tools set. The collar is wider than the bands, so that a limit order can start an auction. Ticks keep small prices trading. */
        public static final Settings DEFAULTS = new Settings(
                20 * MessageLimits.DECIMAL_ONE,
                5 * MessageLimits.DECIMAL_ONE,
                10 * MessageLimits.DECIMAL_ONE,
                10,
                120,
                30);

        /** The settings that an event states. */
        public static Settings of(ProtectionSetDecoder event) {
            return new Settings(
                    event.collar(),
                    event.dynamicBand(),
                    event.staticBand(),
                    event.minTicks(),
                    event.auctionSeconds(),
                    event.randomEndSeconds());
        }

        /** Whether there is a dynamic or a static band. */
        public boolean hasBand() {
            return dynamicBand != ABSENT || staticBand != ABSENT;
        }
    }

    private final long tickSize;
    private final long mostTicks;
    private Settings settings = Settings.NONE;
    private long reference = ABSENT;
    private long staticReference = ABSENT;
    private boolean isAnchored;

    // Worked out from the above when they are asked for.
    private boolean isCurrent;
    private long lowerBand;
    private long upperBand;
    private long lowerCollar;
    private long upperCollar;
    private long highestBuy;

    /** For an instrument with this tick; nothing is set yet. */
    public PriceProtection(long tickSize) {
        this.tickSize = tickSize;
        mostTicks = Long.MAX_VALUE / tickSize;
    }

    /** Takes other settings; the reference prices stay. */
    public void set(Settings others) {
        settings = others;
        isCurrent = false;
    }

    /** What is set. */
    public Settings settings() {
        return settings;
    }

    /** Takes both reference prices. They are both there, or both absent. */
    public void references(long price, long staticPrice) {
        reference = price;
        staticReference = staticPrice;
        isCurrent = false;
    }

    /** Sets whether the reference prices follow a derivative's anchor alone, so that trades do not move them. */
    public void anchored(boolean followsAnchor) {
        isAnchored = followsAnchor;
    }

    /** Whether trades leave the reference prices where they are. */
    public boolean isAnchored() {
        return isAnchored;
    }

    /** A trade in continuous trading moves the reference price. It is the static one too where there is none yet. */
    public void traded(long price) {
        if (price != reference && !isAnchored) {
            references(price, staticReference == ABSENT ? price : staticReference);
        }
    }

    /** A trade in an auction moves both reference prices. */
    public void auctioned(long price) {
        if (!isAnchored) {
            references(price, price);
        }
    }

    /** The price around which the collar and the dynamic band lie, or {@link #ABSENT}. */
    public long reference() {
        return reference;
    }

    /** The price around which the static band lies, or {@link #ABSENT}. */
    public long staticReference() {
        return staticReference;
    }

    /** The highest or the lowest price that both bands allow; {@link #ABSENT} without a band or a reference price. */
    public long band(boolean upper) {
        update();
        return upper ? upperBand : lowerBand;
    }

    /** The highest limit of a buy, or the lowest of a sell; {@link #ABSENT} without a collar or a reference price. */
    public long collar(boolean upper) {
        update();
        return upper ? upperCollar : lowerCollar;
    }

    /** Whether the collar allows this limit of a buy or a sell. */
    public boolean isInCollar(boolean buy, long price) {
        update();
        return price <= (buy ? highestBuy : Long.MAX_VALUE) && price >= (buy ? Long.MIN_VALUE : lowerCollar);
    }

    /** The edge that the bands would have if both reference prices were this one. */
    public long bandAround(long price, boolean upper) {
        return band(ticksOf(price), ticksOf(price), upper, 1);
    }

    /** Whether a price is outside bands of twice the width. */
    public boolean isFarOutside(long price) {
        long ticks = ticksOf(reference);
        long staticTicks = ticksOf(staticReference);
        long lower = band(ticks, staticTicks, false, 2);
        return lower != ABSENT && (price < lower || price > band(ticks, staticTicks, true, 2));
    }

    private void update() {
        if (!isCurrent) {
            findEdges();
        }
    }

    private void findEdges() {
        long ticks = ticksOf(reference);
        long staticTicks = ticksOf(staticReference);
        lowerBand = band(ticks, staticTicks, false, 1);
        upperBand = band(ticks, staticTicks, true, 1);
        lowerCollar = edge(ticks, settings.collar, false, 1);
        upperCollar = edge(ticks, settings.collar, true, 1);
        highestBuy = upperCollar == ABSENT ? Long.MAX_VALUE : upperCollar;
        isCurrent = true;
    }

    private long ticksOf(long price) {
        return price == ABSENT ? ABSENT : price / tickSize;
    }

    private long band(long dynamicTicks, long staticTicks, boolean upper, int widths) {
        long dynamicEdge = edge(dynamicTicks, settings.dynamicBand, upper, widths);
        long staticEdge = edge(staticTicks, settings.staticBand, upper, widths);
        boolean isOneAbsent = dynamicEdge == ABSENT || staticEdge == ABSENT;
        return upper && !isOneAbsent ? Math.min(dynamicEdge, staticEdge) : Math.max(dynamicEdge, staticEdge);
    }

    /** An edge beyond all prices is the last price on the tick. */
    private long edge(long around, long percent, boolean upper, int widths) {
        if (around == ABSENT || percent == ABSENT) {
            return ABSENT;
        }
        long ticks = upper ? around : -around;
        long size = Math.abs(ticks);
        long whole = MessageLimits.HUNDRED_PERCENT;
        long width = Math.max(size / whole * percent + size % whole * percent / whole, Math.max(1, settings.minTicks));
        for (int i = 0; i < widths; i++) {
            ticks = ticks > mostTicks - width ? mostTicks : ticks + width;
        }
        return (upper ? ticks : -ticks) * tickSize;
    }
}
