package org.tallystick.engine.market;

import java.util.Arrays;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.risk.Shares;

/** Applies the {@link Shares} to the bounds on orders, and counts what each participant has of them. */
final class OrderShares {
    // What is counted in an instrument.
    private static final int ALL = 0;
    private static final int PEGS = 1;
    private static final int TRAILING_STOPS = 2;
    private static final int AUCTION_ORDERS = 3;
    private static final int KINDS = 4;

    /** The counts of one instrument, by participant and kind. They follow from its orders, so they are no state. */
    private static final class Counts {
        final Int2IntCounterMap byKey = new Int2IntCounterMap(0);
        int orders;
        int ordersAtFirst;
    }

    private final Shares shares = new Shares();
    private final LiveOrders live;
    private final Orders orders;

    /** Live orders and their earlier ids. */
    private int[] byParticipant = new int[16];

    /** Only for instruments that have come near a bound, so that other orders cost nothing; never walked through. */
    private final Int2ObjectHashMap<Counts> byInstrument = new Int2ObjectHashMap<>();

    private boolean countsInstruments;
    private long maxOpenOrders;
    private long commonOrders;

    OrderShares(LiveOrders live, Orders orders) {
        this.live = live;
        this.orders = orders;
    }

    Shares shares() {
        return shares;
    }

    void bound(long bound) {
        maxOpenOrders = bound;
        update();
    }

    /** To be called after the shares have changed. */
    void update() {
        commonOrders = shares.common(maxOpenOrders);
    }

    boolean allowsOrders(int accountId, long used, int more) {
        return used + more <= commonOrders || allowsFromReserve(accountId, used, more);
    }

    private boolean allowsFromReserve(int accountId, long used, int more) {
        int participantId = live.participantOfAccount(accountId);
        long own = participantId < byParticipant.length ? byParticipant[participantId] : 0;
        return shares.allows(maxOpenOrders, used, own, more);
    }

    boolean allowsInCall(Instrument instrument, int accountId, long bound, int more) {
        long used = instrument.book().orderCount();
        if (used + more <= common(bound)) {
            return true;
        }
        long guaranteed = shares.guaranteed(bound);
        return more <= guaranteed && own(instrument, accountId, ALL) + more <= guaranteed;
    }

    boolean allowsInList(Instrument instrument, EntryList list, int accountId, long bound, int more) {
        long used = list.size();
        return used + more <= common(bound)
                || used + more <= bound
                        && shares.allows(bound, used, own(instrument, accountId, kindOf(instrument, list)), more);
    }

    private long common(long bound) {
        return bound > MessageLimits.MAX_OPEN_ORDERS ? bound : shares.common(bound);
    }

    private static int kindOf(Instrument instrument, EntryList list) {
        if (list.equals(instrument.special().pegs)) {
            return PEGS;
        }
        return list.equals(instrument.special().trailingStops) ? TRAILING_STOPS : AUCTION_ORDERS;
    }

    private int own(Instrument instrument, int accountId, int kind) {
        Counts counts = byInstrument.get(instrument.id());
        if (counts == null) {
            counts = countAll(instrument);
            byInstrument.put(instrument.id(), counts);
            countsInstruments = true;
        }
        return counts.byKey.get(live.participantOfAccount(accountId) * KINDS + kind);
    }

    private Counts countAll(Instrument instrument) {
        Counts counts = new Counts();
        instrument
                .sides()
                .forEach(side -> side.forEachOrder(order -> {
                    int key = live.participantOf(order) * KINDS;
                    counts.byKey.incrementAndGet(key);
                    EntryList list = orders.hasTerms(order) ? live.listOf(order) : null;
                    if (list != null) {
                        counts.byKey.incrementAndGet(key + kindOf(instrument, list));
                    }
                    counts.orders++;
                }));
        counts.ordersAtFirst = counts.orders;
        return counts;
    }

    /** An order has begun or ended. */
    void countOrder(int order, int accountId, int change) {
        countIds(live.participantOfAccount(accountId), change);
        if (countsInstruments) {
            countInInstrument(order, ALL, change);
        }
    }

    /** The orders of a participant have more or fewer earlier ids. */
    void countIds(int participantId, int change) {
        if (participantId >= byParticipant.length) {
            grow(participantId);
        }
        byParticipant[participantId] += change;
    }

    private void grow(int participantId) {
        byParticipant = Arrays.copyOf(byParticipant, 2 * participantId);
    }

    void countInList(int order, EntryList list, int change) {
        if (countsInstruments) {
            countInInstrument(order, kindOf(live.instruments().of(order), list), change);
        }
    }

    private void countInInstrument(int order, int kind, int change) {
        Counts counts = byInstrument.get(orders.instrumentId(order));
        if (counts != null) {
            counts.byKey.addAndGet(live.participantOf(order) * KINDS + kind, change);
            counts.orders += kind == ALL ? change : 0;
            if (counts.orders < counts.ordersAtFirst / 2) {
                byInstrument.remove(orders.instrumentId(order));
                countsInstruments = !byInstrument.isEmpty();
            }
        }
    }
}
