package org.tallystick.gateway.fix.session;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.RecentOrders;
import org.tallystick.gateway.fix.message.RefusedRequestException;
import org.tallystick.gateway.fix.message.ReportWriter;
import quickfix.field.LastRptRequested;
import quickfix.field.MassStatusReqID;
import quickfix.field.TotNumReports;

/** Lists the live orders of a participant through the session itself. */
final class MassStatus {
    /** Most orders of a response. */
    static final int MOST = 20_000;

    private final ExchangeSession session;
    private final Listing listing;
    private final Predicate<ExecutionReportDecoder> isWanted;
    private final NavigableMap<Long, ExchangeReport> orders = new TreeMap<>();

    /** Of the page that is on its way; not positive where none is. */
    private long clientSeq;

    private boolean hasLoss;
    private boolean isRejected;

    /** The newest event that the list includes. */
    private long eventSeq;

    MassStatus(ExchangeSession session, Listing listing, Predicate<ExecutionReportDecoder> isWanted) {
        this.session = session;
        this.listing = listing;
        this.isWanted = isWanted;
    }

    /** Asks for the next page if that is due, and returns whether there is none. */
    boolean isComplete() {
        if (listing.isComplete() || isRejected || orders.size() > MOST) {
            return true;
        }
        if (clientSeq <= 0 || hasLoss && session.unacknowledged() == 0) {
            hasLoss = false;
            clientSeq = listing.requestPage();
        }
        return false;
    }

    void onReportsLost() {
        hasLoss = true;
    }

    /** Takes any report of the session. A page has no numbers, but the rejection of its request has. */
    void onReport(ExchangeReport report) {
        if (clientSeq <= 0 || report.header().clientSeq() != clientSeq) {
            return;
        }
        isRejected |= report.number() > 0;
        ExecutionReportDecoder order = report.execution();
        if (order != null && isWanted.test(order)) {
            orders.put(order.orderId(), report);
        } else if (report.templateId() == ListEndDecoder.TEMPLATE_ID
                && !hasLoss
                && listing.advance(report.as(new ListEndDecoder()))) {
            clientSeq = 0;
            eventSeq = report.as(new ListEndDecoder()).eventSeq();
        }
    }

    /** What is listed, once it {@link #isComplete}. */
    Collection<ExchangeReport> orders() {
        if (isRejected) {
            throw new RefusedRequestException(
                    RejectReason.WORK_PENDING, "the exchange has not listed the orders; ask again");
        }
        if (orders.size() > MOST) {
            throw new RefusedRequestException(
                    RejectReason.BOUND_REACHED,
                    "more than " + MOST + " orders; ask by Symbol(55), Account(1) or Side(54)");
        }
        return orders.values();
    }

    /** Null if the order is not listed. */
    ExchangeReport order(long orderId) {
        return orders.get(orderId);
    }

    long eventSeq() {
        return eventSeq;
    }

    /** Becomes true when the orders have all earlier fills that can be found. */
    BooleanSupplier whenFilled(FillSearch search) {
        Deque<ExchangeReport> left = new ArrayDeque<>(orders());
        return () -> {
            while (!left.isEmpty() && search.isDone(left.peek(), left::stream, eventSeq)) {
                left.remove();
            }
            return left.isEmpty();
        };
    }

    /** The messages are made late, so that none is older than a report which the client gets before it. */
    RequestStep.Answers answer(String id, RecentOrders recent, ReportWriter writer) {
        return new RequestStep.Answers(
                Math.max(1, orders().size()),
                () -> {
                    List<FixBody> messages = orders.isEmpty()
                            ? List.of(writer.noOrder(null, 0, RejectReason.UNKNOWN_ORDER, System.currentTimeMillis()))
                            : orders.values().stream()
                                    .map(recent::newest)
                                    .map(writer::status)
                                    .toList();
                    for (int i = 0; i < messages.size(); i++) {
                        messages.get(i)
                                .add(MassStatusReqID.FIELD, id)
                                .add(TotNumReports.FIELD, orders.size())
                                .add(LastRptRequested.FIELD, i == messages.size() - 1);
                    }
                    return messages;
                },
                false);
    }
}
