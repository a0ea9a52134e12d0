package org.tallystick.engine.stalls;

import java.util.List;
import java.util.Random;
import org.tallystick.codecs.types.Side;

/**
 * One kind of command, sent many times. Counts and quantities are powers of ten, so that a few changes reach any limit.
 *
 * @param offset  in ticks from the venue's price, towards the other side
 * @param variant chooses the details, as its kind says
 */
record Move(Kind kind, int instrument, Side side, int count, long quantity, int offset, int variant) {
    /** Nine tenths of the default {@code maxWorkPerStep} and {@code maxAuctionOrders} are what one trader may have. */
    private static final List<Integer> COUNTS = List.of(1, 1, 4, 64, 1_000, 9_000, 90_000, 400_000);

    private static final List<Long> QUANTITIES = List.of(1L, 1L, 10L, 100L, 1_000L, 100_000L, 10_000_000L);

    /** Random plans have the first counts and quantities. The search raises one where that makes an entry larger. */
    private static final int SMALL = 4;

    /** Everything that a trader may send, the moves of {@link ClearingWork} and {@link MakerWork}, and the passing of time. */
    enum Kind {
        LIMIT,
        LADDER,
        ICEBERG,
        IMMEDIATE,
        MARKET,
        ALL_OR_NOTHING,
        PEG,
        STOP,
        TRAILING_STOP,
        LIMIT_IF_TOUCHED,
        GOOD_TILL_DATE,
        AUCTION_ONLY,
        REDUCE_ONLY,
        PAIR,
        BRACKET,
        QUOTE,
        REPLACE,
        CANCEL,
        MASS_CANCEL,
        MASS_CANCEL_BY_CONDITIONS,
        KILL,
        DISCONNECT,
        ALERT,
        QUERY,
        SETTING,
        TRANSFER,
        STOPS_AT_BAND,
        LIQUIDATION,
        SCHEDULED_FUNDING,
        MMP,
        PROTECTED_BRACKETS,
        TRIGGER_LOOP,
        LARGE_GROUP,
        TIMER
    }

    static Move draw(List<Kind> kinds, Random random) {
        return new Move(
                kinds.get(random.nextInt(kinds.size())),
                1 + random.nextInt(Venue.INSTRUMENTS),
                random.nextBoolean() ? Side.BUY : Side.SELL,
                COUNTS.get(random.nextInt(SMALL)),
                QUANTITIES.get(random.nextInt(SMALL)),
                random.nextInt(3) == 0 ? random.nextInt(-60, 61) : random.nextInt(-2, 3),
                random.nextInt(1 << 12));
    }

    /** One message, mostly for a quantity that no budget pays for lot by lot. */
    static Move drawLarge(List<Kind> kinds, Random random) {
        Move any = draw(kinds, random);
        long quantity = random.nextInt(4) == 0 ? any.quantity : QUANTITIES.get(QUANTITIES.size() - 1);
        return new Move(any.kind, any.instrument, any.side, 1, quantity, any.offset, any.variant);
    }

    Move in(int other) {
        return new Move(kind, other, side, count, quantity, offset, variant);
    }

    Move times(int other) {
        return new Move(kind, instrument, side, other, quantity, offset, variant);
    }

    Move larger() {
        return new Move(kind, instrument, side, count, next(QUANTITIES, quantity), offset, variant);
    }

    /** With one value of another move, or with the next count or quantity. */
    Move changed(Move other, Random random) {
        return switch (random.nextInt(10)) {
            case 0 -> new Move(other.kind, instrument, side, count, quantity, offset, variant);
            case 1 -> new Move(kind, instrument, other.side, count, quantity, offset, variant);
            case 2 -> new Move(kind, instrument, side, count, other.quantity, offset, variant);
            case 3 -> new Move(kind, instrument, side, count, quantity, other.offset, variant);
            case 4 -> new Move(kind, instrument, side, count, quantity, offset, other.variant);
            case 5 -> times(other.count);
            case 6, 7 -> larger();
            default -> times(next(COUNTS, count));
        };
    }

    private static <T> T next(List<T> rising, T value) {
        return rising.get(Math.min(rising.lastIndexOf(value) + 1, rising.size() - 1));
    }

    boolean has(int bit) {
        return (variant >> bit & 1) == 1;
    }

    /** One of several, by the high bits of the variant. */
    <T> T oneOf(List<T> choices) {
        return choices.get((variant >> 6) % choices.size());
    }
}
