package org.tallystick.gateway.fix.message;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.RejectReason;

/**
 * The busts that lower CumQty(14) in a session that has asked for it. The exchange still counts a busted fill in its order, so
 * they are subtracted when a message is written.
 *
 * <p>The session's reports have all busts of its own orders, from the first report on that follows a logon or a loss. The history
 * supplies the earlier ones, and those of other sessions' orders.
 */
public final class BustedFills {
    /** Stands for an event after all that are known. */
    static final long NOW = Long.MAX_VALUE;

    /** After so many new orders, those without a bust are forgotten. Only an operator can add to the others. */
    private static final int MOST = 32_768;

    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();

    /** Whether the followed reports include the busts of a report's order. Null unless busts are subtracted. */
    private Predicate<ExchangeReport> isFollowed;

    private int sizeAfterSweep;
    private int sweeps;

    // The followed reports are complete between these events, and for the orders from this id on.
    private long firstSeq = NOW;
    private long lastSeq;
    private long firstOrderId = Long.MAX_VALUE;

    /** An order's quantities and status as its client sees them. */
    record Progress(long orderQty, long cumQty, OrdStatus status, FillSum fills) {}

    private record Bust(long price, long quantity) {}

    /** The busts of one order. A search of the history adds to it from another thread. */
    public static final class Order {
        private final NavigableMap<Long, Bust> byEvent = new ConcurrentSkipListMap<>();
        private final AtomicLong completeSeq = new AtomicLong();

        public void add(ExchangeReport report) {
            byEvent.put(
                    report.eventSeq(),
                    new Bust(report.bust().price(), report.bust().quantity()));
        }

        /** States that it has every bust up to an event. */
        public void complete(long eventSeq) {
            completeSeq.accumulateAndGet(eventSeq, Math::max);
        }
    }

    /** Until this is called, it keeps and subtracts nothing. */
    public void enable(Predicate<ExchangeReport> hasBustsOf) {
        isFollowed = hasBustsOf;
    }

    /** Takes each report of a session or of a drop copy, in their order. */
    public void follow(ExchangeReport report) {
        if (isFollowed == null) {
            return;
        }
        if (orders.size() > sizeAfterSweep + MOST) {
            orders.values().removeIf(order -> order.byEvent.isEmpty());
            sizeAfterSweep = orders.size();
            sweeps++;
        }
        long eventSeq = report.templateId() == ListEndDecoder.TEMPLATE_ID
                ? report.as(new ListEndDecoder()).eventSeq()
                : report.eventSeq();
        firstSeq = eventSeq > 0 ? Math.min(firstSeq, eventSeq) : firstSeq;
        lastSeq = Math.max(lastSeq, eventSeq);
        if (report.bust() != null) {
            of(report.orderId()).add(report);
        } else if (report.isFirstFill() && report.orderId() < firstOrderId) {
            of(report.orderId()).complete(eventSeq);
        } else if (firstOrderId == Long.MAX_VALUE) {
            firstOrderId = newOrderIdIn(report);
        }
    }

    private static long newOrderIdIn(ExchangeReport report) {
        if (report.templateId() == MassQuoteReportDecoder.TEMPLATE_ID) {
            MassQuoteReportDecoder quote = report.as(new MassQuoteReportDecoder());
            for (MassQuoteReportDecoder.SidesDecoder side : quote.sides()) {
                // A side that was kept has the id of an earlier message.
                long index = side.clOrdId() - quote.quoteId();
                if (side.reason() == RejectReason.NONE && index >= 0 && index < 2 * MessageLimits.MAX_QUOTES) {
                    return side.orderId();
                }
            }
        }
        return report.execution() != null && report.execution().execType() == ExecType.NEW
                ? report.orderId()
                : Long.MAX_VALUE;
    }

    public void onReportsLost() {
        firstSeq = NOW;
        firstOrderId = Long.MAX_VALUE;
    }

    /** Rises when it forgets orders, and with them what a search has found. */
    public int sweeps() {
        return sweeps;
    }

    public Order of(long orderId) {
        return orders.computeIfAbsent(orderId, id -> new Order());
    }

    /** The event that a search must reach for the followed reports to continue it; 0 if there are none. */
    public long firstSeq() {
        return firstSeq == NOW ? 0 : firstSeq;
    }

    /** Whether the order of an execution report or a bust may have unknown busts up to an event. */
    public boolean lacks(ExchangeReport report, long eventSeq) {
        if (isFollowed == null
                || report.orderId() <= 0
                || report.bust() == null && report.execution().cumQty() == 0
                || report.isFirstFill() && report.eventSeq() >= eventSeq) {
            return false;
        }
        Order order = orders.get(report.orderId());
        long completeSeq = order == null ? 0 : order.completeSeq.get();
        boolean isContinued = (report.orderId() >= firstOrderId || completeSeq >= firstSeq) && isFollowed.test(report);
        return eventSeq > Math.max(completeSeq, isContinued ? lastSeq : 0);
    }

    public boolean isEnabled() {
        return isFollowed != null;
    }

    /** The sum of an order's known busts. */
    public long quantityOf(long orderId) {
        Order order = orders.get(orderId);
        return order == null
                ? 0
                : order.byEvent.values().stream().mapToLong(Bust::quantity).sum();
    }

    /**
     * The state of an execution report, less the busts up to an event. The exchange gives no quantity back. So a bust lowers the
     * OrderQty(38) of a live order too, and leaves a filled order canceled.
     */
    Progress progress(ExchangeReport state, long eventSeq) {
        ExecutionReportDecoder stated = state.execution();
        long cumQty = stated.cumQty();
        long orderQty = ExchangeReport.isFilledByReplace(stated) ? cumQty : stated.orderQty();
        OrdStatus status = ExchangeReport.statusOf(stated);
        FillSum fills = state.fills();
        Order order = orders.get(stated.orderId());
        if (order == null) {
            return new Progress(orderQty, cumQty, status, fills);
        }
        for (Map.Entry<Long, Bust> each : order.byEvent.headMap(eventSeq, true).entrySet()) {
            // A listed state may be older than the fill.
            long quantity = Math.min(cumQty, each.getValue().quantity);
            cumQty -= quantity;
            fills = fills.plus(each.getValue().price, -quantity);
            if (stated.leavesQty() > 0 || each.getKey() < state.eventSeq()) {
                orderQty -= quantity;
            } else if (status == OrdStatus.FILLED) {
                status = OrdStatus.CANCELED;
            }
        }
        return new Progress(
                orderQty, cumQty, status == OrdStatus.PARTIALLY_FILLED && cumQty == 0 ? OrdStatus.NEW : status, fills);
    }
}
