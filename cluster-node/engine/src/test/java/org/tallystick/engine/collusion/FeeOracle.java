package org.tallystick.engine.collusion;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.engine.reference.VenueAccess;

/**
 * The part of the {@link Oracle} for {@link Promise#FEE_IGNORES_SPLITS} in every trade. An order's fees are at least their exact sum,
 * and less than a unit more. Its rebates are at most their exact sum.
 */
final class FeeOracle {
    /** Exact fees are in these parts of a unit, because an auction takes the mean of two rates in ppm. */
    private static final long PARTS = 2_000_000;

    private static final Rates UNLIMITED = new Rates(Integer.MAX_VALUE, Integer.MAX_VALUE);

    private final Oracle oracle;
    private final Books books;
    private final Map<Integer, Rates> ofInstruments = new HashMap<>();
    private final Map<Integer, Rates> ofParticipants = new HashMap<>();

    /** By order id. */
    private final Map<Long, Rounding> roundings = new HashMap<>();

    record Rates(int makerPpm, int takerPpm) {}

    enum Role {
        MAKER,
        TAKER,
        AUCTION
    }

    /** What an order has paid beyond its exact fees, and received beyond its exact rebates. */
    private static final class Rounding {
        long overpaid;
        long overreceived;

        /** Whether a fee may have been cut for lack of cash. */
        boolean isCut;
    }

    FeeOracle(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    void onInstrumentRates(int instrument, Rates rates) {
        ofInstruments.put(instrument, rates);
    }

    void onOwnRates(int participant, Rates rates) {
        ofParticipants.put(participant, rates);
    }

    /** What older rules have rounded is not made up for. */
    void onUpgrade() {
        roundings.clear();
    }

    /** Comes after the trade has changed the positions, and before its fees are booked. {@code bothFees} leaves out a rebate. */
    void onFill(Books.Order order, Role role, long value, long fee, long bothFees) {
        if (order.account() == VenueAccess.HOUSE) {
            return;
        }
        Rounding rounding = roundings.computeIfAbsent(order.id(), id -> new Rounding());
        long exact = value * twiceTheRate(order, role);
        if (exact < 0) {
            rounding.overreceived += exact - fee * PARTS;
        } else {
            rounding.overpaid += fee * PARTS - exact;
            rounding.isCut |= order.instrument() != Market.SPOT && books.cover(order.account()) <= bothFees;
        }
        if (rounding.overpaid >= PARTS || rounding.overpaid < 0 && !rounding.isCut || rounding.overreceived > 0) {
            oracle.expect(
                    Promise.FEE_IGNORES_SPLITS,
                    false,
                    "an order has paid " + rounding.overpaid + " and received " + rounding.overreceived
                            + " parts too many");
        }
    }

    private long twiceTheRate(Books.Order order, Role role) {
        Rates general = ofInstruments.get(order.instrument());
        Rates own = ofParticipants.getOrDefault(VenueAccess.sessionOf(order.account()), UNLIMITED);
        long maker = Math.min(general.makerPpm, own.makerPpm);
        long taker = Math.min(general.takerPpm, own.takerPpm);
        return switch (role) {
            case MAKER -> 2 * maker;
            case TAKER -> 2 * taker;
            case AUCTION -> Math.max(0, maker + taker);
        };
    }
}
