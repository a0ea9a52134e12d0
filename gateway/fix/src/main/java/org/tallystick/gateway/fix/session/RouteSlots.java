package org.tallystick.gateway.fix.session;

import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixRoute;

/**
 * Keeps the routes of a session's orders in its memos. An order's numeric client order id names its slot, so every
 * report of the order does, also one from the history.
 *
 * <p>That leaves space for only the low bits of the clientSeq. The others are the <em>epoch</em>, and a route takes a
 * new slot in each. So ids stay unique, because a slot is reused only when it has no live order.
 */
final class RouteSlots {
    /** The slot is not known yet; ask again. */
    static final int PENDING = -1;

    // From the lowest bit: the leg or the side of a quote, the clientSeq, the slot, a bit that other ids lack, and the
    // session.
    private static final int LEG_BITS = 6;
    private static final int SEQ_BITS = 22;
    private static final int SLOT_SHIFT = LEG_BITS + SEQ_BITS;
    private static final long ROUTED = (long) MessageLimits.MEMO_SLOTS << SLOT_SHIFT;

    private static final int PROBES = 32;
    private static final int FIRST_RANGE = 8;

    /** Between two listings of the live orders, unless the last has freed a slot for many routes. */
    private static final long LISTING_PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int MANY_ROUTES = 64;

    private final ExchangeSession session;
    private final MemoCache memos;

    /** Slots that may have live orders. */
    private final BitSet busy = new BitSet();

    /** Slots that have been written for the route at hand. If one does not have it, the exchange had no capacity. */
    private final BitSet tried = new BitSet();

    private MassStatus listing;
    private long listedNs;
    private int reusedSinceListing = MANY_ROUTES;

    RouteSlots(ExchangeSession session, MemoCache memos) {
        this.session = session;
        this.memos = memos;
        busy.set(0, MessageLimits.MEMO_SLOTS);
    }

    /** The id of the first order of the session's next command. */
    long clOrdId(int slot) {
        return prefix() | (long) slot << SLOT_SHIFT | session.nextClientSeq() % (1L << SEQ_BITS) << LEG_BITS;
    }

    private long prefix() {
        return OrderBuilder.givenId(session.sessionId(), 0) | ROUTED;
    }

    /** 0 for an order without a route, or of another session. */
    int slotOf(long clOrdId) {
        return (clOrdId & -ROUTED) == prefix() ? (int) (clOrdId % ROUTED >>> SLOT_SHIFT) : 0;
    }

    /** The route in the memo of an order's slot; null if the slot has been reused since. */
    static FixRoute routeIn(MemoCache.Memo memo, long orderId) {
        boolean isReused = orderId > 0 && orderId < memo.firstOrderId();
        return isReused ? null : FixRoute.of(memo.text().substring(memo.text().indexOf(FixBody.SOH) + 1));
    }

    /** The slot of a route for the next command, {@link #PENDING}, or 0 if none is free. */
    int claim(FixRoute route) {
        if (listing != null && !listing.isComplete()) {
            return PENDING;
        }
        listing = null;
        int slot = find(Long.toString(session.nextClientSeq() >>> SEQ_BITS) + FixBody.SOH + route.fields());
        if (slot != PENDING) {
            tried.clear();
            busy.set(slot);
        }
        return slot;
    }

    /** The first probes are among the first slots, so a session that cannot get more still finds its own to reuse. */
    private int find(String text) {
        SplittableRandom probes = new SplittableRandom(text.hashCode());
        int oldest = 0;
        long oldestOrderId = Long.MAX_VALUE;
        for (int i = 0; i < PROBES; i++) {
            int slot = probes.nextInt(1, (int) Math.min(MessageLimits.MEMO_SLOTS, (long) FIRST_RANGE << i));
            MemoCache.Memo memo = memos.read(slot);
            if (memo == null || memo.text().equals(text)) {
                return memo == null ? PENDING : slot;
            }
            if (memo.text().isEmpty() && tried.isEmpty()) {
                return write(slot, text);
            }
            boolean isRoute = !memo.text().isEmpty() && !memo.text().startsWith(QuoteMemos.HEAD);
            if (isRoute && !busy.get(slot) && !tried.get(slot) && memo.firstOrderId() < oldestOrderId) {
                oldest = slot;
                oldestOrderId = memo.firstOrderId();
            }
        }
        if (oldest == 0) {
            return listOrders();
        }
        reusedSinceListing++;
        return write(oldest, text);
    }

    private int write(int slot, String text) {
        tried.set(slot, memos.write(slot, text, ExchangeSession.ABSENT) > 0);
        return PENDING;
    }

    private int listOrders() {
        if (reusedSinceListing < MANY_ROUTES && System.nanoTime() - listedNs < LISTING_PAUSE_NS) {
            return 0;
        }
        reusedSinceListing = 0;
        busy.clear();
        listing = new MassStatus(session, session.listing().begin(ListKind.SESSION_ORDERS), order -> {
            busy.set(slotOf(order.clOrdId()));
            return false;
        });
        return PENDING;
    }

    void onListed(ExchangeReport report) {
        if (listing != null) {
            listedNs = System.nanoTime();
            listing.onReport(report);
        }
    }

    void onReportsLost() {
        if (listing != null) {
            listing.onReportsLost();
        }
    }
}
