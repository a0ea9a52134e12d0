package org.tallystick.engine.market;

import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.risk.Quotas;

/** Applies the {@link Quotas} to the capacity limits on orders, and counts each participant's usage. */
final class OrderQuotas {
    // What is counted in an instrument.
    private static final int ALL = 0;
    private static final int PEGS = 1;
    private static final int TRAILING_STOPS = 2;
    private static final int AUCTION_ORDERS = 3;
    private static final int KINDS = 4;

    /** No instrument has this id. */
    private static final int EXCHANGE = 0;

    /** The counts of one instrument or of all, by participant and kind. They follow from its orders, so they are no state. */
    private static final class Counts {
        final Int2IntCounterMap byKey = new Int2IntCounterMap(0);
        int orders;
        int ordersAtFirst;
    }

    private final Quotas quotas = new Quotas();
    private final LiveOrders live;
    private final Orders orders;

    /** The earlier ids of each participant's live orders; looked up, and never walked through. */
    private final Int2IntCounterMap oldIds = new Int2IntCounterMap(0);

    /** By instrument, or for the {@link #EXCHANGE}. Only usage near a capacity limit is counted, so other orders cost nothing. */
    private final Int2ObjectHashMap<Counts> byInstrument = new Int2ObjectHashMap<>();

    private boolean isCounting;
    private long maxOpenOrders;
    private long commonOrders;

    OrderQuotas(LiveOrders live, Orders orders) {
        this.live = live;
        this.orders = orders;
    }

    Quotas quotas() {
        return quotas;
    }

    void bound(long bound) {
        maxOpenOrders = bound;
        update();
    }

    /** Must be called after the quotas have changed. */
    void update() {
        commonOrders = quotas.common(maxOpenOrders);
    }

    boolean allowsOrders(int accountId, long used, int more) {
        return used + more <= commonOrders || allowsFromReserve(accountId, used, more);
    }

    private boolean allowsFromReserve(int accountId, long used, int more) {
        int participantId = live.participantOfAccount(accountId);
        return used + more <= maxOpenOrders
                && quotas.allows(maxOpenOrders, used, own(null, accountId, ALL) + oldIds.get(participantId), more);
    }

    boolean allowsInCall(Instrument instrument, int accountId, long bound, int more) {
        long used = instrument.boundedOrders();
        if (used + more <= common(bound)) {
            return true;
        }
        long guaranteed = quotas.guaranteed(bound);
        return more <= guaranteed && own(instrument, accountId, ALL) + more <= guaranteed;
    }

    boolean allowsInList(Instrument instrument, EntryList list, int accountId, long bound, int more) {
        long used = list.size();
        return used + more <= common(bound)
                || used + more <= bound
                        && quotas.allows(bound, used, own(instrument, accountId, kindOf(instrument, list)), more);
    }

    private long common(long bound) {
        return bound > MessageLimits.MAX_OPEN_ORDERS ? bound : quotas.common(bound);
    }

    private static int kindOf(Instrument instrument, EntryList list) {
        if (list.equals(instrument.special().pegs)) {
            return PEGS;
        }
        return list.equals(instrument.special().trailingStops) ? TRAILING_STOPS : AUCTION_ORDERS;
    }

    /** The instrument is null for the whole exchange. */
    private int own(Instrument instrument, int accountId, int kind) {
        int id = instrument == null ? EXCHANGE : instrument.id();
        Counts counts = byInstrument.get(id);
        if (counts == null) {
            counts = instrument == null ? countAll() : countAll(instrument);
            byInstrument.put(id, counts);
            isCounting = true;
        }
        return counts.byKey.get(live.participantOfAccount(accountId) * KINDS + kind);
    }

    private Counts countAll() {
        Counts counts = new Counts();
        for (int order = 0; order < orders.handleCount(); order++) {
            if (orders.isLive(order)) {
                counts.byKey.incrementAndGet(live.participantOf(order) * KINDS);
            }
        }
        counts.orders = orders.liveCount();
        counts.ordersAtFirst = counts.orders;
        return counts;
    }

    private Counts countAll(Instrument instrument) {
        Counts counts = new Counts();
        instrument
                .sides()
                .forEach(side -> side.forEachOrder(order -> {
                    int key = live.participantOf(order) * KINDS;
                    counts.byKey.incrementAndGet(key);
                    // Asking for the list would add sides to an instrument that has none for special orders.
                    EntryList list = instrument.special() != null && orders.hasTerms(order) ? live.listOf(order) : null;
                    if (list != null) {
                        counts.byKey.incrementAndGet(key + kindOf(instrument, list));
                    }
                    counts.orders++;
                }));
        counts.ordersAtFirst = counts.orders;
        return counts;
    }

    void forget(Instrument delisted) {
        byInstrument.remove(delisted.id());
        isCounting = !byInstrument.isEmpty();
    }

    /** An order has begun or ended. */
    void countOrder(int order, int change) {
        if (isCounting) {
            count(EXCHANGE, order, ALL, change);
            count(orders.instrumentId(order), order, ALL, change);
        }
    }

    /** The orders of a participant have more or fewer earlier ids. */
    void countIds(int participantId, int change) {
        if (change != 0) {
            oldIds.addAndGet(participantId, change);
        }
    }

    void countInList(int order, EntryList list, int change) {
        if (isCounting) {
            count(orders.instrumentId(order), order, kindOf(live.instruments().of(order), list), change);
        }
    }

    private void count(int id, int order, int kind, int change) {
        Counts counts = byInstrument.get(id);
        if (counts != null) {
            counts.byKey.addAndGet(live.participantOf(order) * KINDS + kind, change);
            counts.orders += kind == ALL ? change : 0;
            if (counts.orders < counts.ordersAtFirst / 2) {
                byInstrument.remove(id);
                isCounting = !byInstrument.isEmpty();
            }
        }
    }
}
