package org.tallystick.gateway.fix.session;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.NoteReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRoute;
import org.tallystick.gateway.fix.message.RecentOrders;
import quickfix.Message;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;

/**
 * Gives each report of a session its route, the same at every gateway. For responses, a note in the ring states the
 * route of the commands that follow it. Other reports have the route of their order, from {@link RouteSlots}.
 */
final class ReportRoutes {
    private static final String NOTE = "route" + FixBody.SOH;

    /** The note is repeated after so many commands, because the ring drops old ones. */
    private static final int REPEAT = 64;

    private final ExchangeSession session;
    private final MemoCache memos;
    private final RouteSlots slots;
    private final RecentOrders recent;
    private final BiConsumer<String, String> onFull;

    /** By the MsgSeqNum(34) of the request. A long mass cancel ends after later commands. */
    private final Map<Long, FixRoute> massCancels = new LinkedHashMap<>();

    /** Of the last note among the reports. */
    private FixRoute reported;

    // Of the last note that this connection has sent; the clientSeq is 0 before it.
    private FixRoute announced;
    private long announcedSeq;

    private long nextClOrdId = ExchangeSession.ABSENT;
    private boolean isUsed;
    private boolean isToldFull;

    /** {@code onFull} is notified once that an order's route cannot be kept. */
    ReportRoutes(ExchangeSession session, MemoCache memos, RecentOrders recent, BiConsumer<String, String> onFull) {
        this.session = session;
        this.memos = memos;
        this.recent = recent;
        this.onFull = onFull;
        slots = new RouteSlots(session, memos);
    }

    /** Whether the command of a request may be sent now. The route may be null. */
    boolean prepare(Message request, FixRoute route) {
        nextClOrdId = ExchangeSession.ABSENT;
        if (!announce(route)) {
            return false;
        }
        return route == null
                || switch (FixFields.typeOf(request)) {
                    case MsgType.ORDER_SINGLE, MsgType.ORDER_LIST, MsgType.MASS_QUOTE ->
                        !memos.isAvailable() || claim(route);
                    case MsgType.ORDER_MASS_CANCEL_REQUEST -> {
                        massCancels.put(FixFields.number(request.getHeader(), MsgSeqNum.FIELD), route);
                        if (massCancels.size() > 2 * MessageLimits.MAX_PENDING_MASS_CANCELS) {
                            massCancels.remove(massCancels.keySet().iterator().next());
                        }
                        yield true;
                    }
                    default -> true;
                };
    }

    private boolean announce(FixRoute route) {
        boolean isKnown = route == null
                ? (announcedSeq == 0 ? reported : announced) == null
                : route.equals(announced) && session.nextClientSeq() - announcedSeq < REPEAT;
        if (isKnown) {
            return true;
        }
        String text = route == null ? NOTE : NOTE + route.fields();
        long clientSeq = session.note(0, false, ExchangeSession.ABSENT, text.getBytes(StandardCharsets.ISO_8859_1));
        if (clientSeq > 0) {
            announced = route;
            announcedSeq = clientSeq;
        }
        return clientSeq > 0;
    }

    private boolean claim(FixRoute route) {
        int slot = slots.claim(route);
        if (slot > 0) {
            nextClOrdId = slots.clOrdId(slot);
        } else if (slot == 0 && !isToldFull) {
            isToldFull = true;
            onFull.accept(
                    "Routing tags may be missing",
                    "The exchange has no room for more routes of this session, so late reports of new orders may lack their routing tags.");
        }
        return slot != RouteSlots.PENDING;
    }

    /** The id for the first order of the command that was just prepared; absent if it may have any. */
    long nextClOrdId() {
        return nextClOrdId;
    }

    /** Takes each report of the session, before {@link RecentOrders} does. */
    void onReport(ExchangeReport report) {
        if (report.templateId() == NoteReportDecoder.TEMPLATE_ID) {
            if (report.text().startsWith(NOTE)) {
                isUsed = true;
                reported = FixRoute.of(report.text().substring(NOTE.length()));
            }
        } else if (report.number() == 0) {
            slots.onListed(report);
        } else if (isUsed) {
            FixRoute ofMassCancel = report.templateId() == MassCancelReportDecoder.TEMPLATE_ID
                    ? massCancels.remove(
                            report.as(new MassCancelReportDecoder()).massCancelId())
                    : null;
            FixRoute ofRequest = report.isAnswer() ? reported : ofMassCancel;
            boolean isNew = report.execution() != null && report.execution().execType() == ExecType.NEW;
            ExchangeReport previous = recent.find(report.orderId());
            report.routes(ofRequest, previous == null ? isNew ? ofRequest : null : previous.orderRoute());
        }
    }

    /** Whether a report has its route, if it has one. Call it again until it has. */
    boolean isDone(ExchangeReport report) {
        if (report.route() != null || report.orderId() == 0) {
            return true;
        }
        int slot = slots.slotOf(
                report.bust() == null
                        ? report.execution().clOrdId()
                        : report.bust().clOrdId());
        if (slot == 0 || !memos.isAvailable()) {
            return true;
        }
        MemoCache.Memo memo = memos.read(slot);
        if (memo != null) {
            report.routes(null, RouteSlots.routeIn(memo, report.orderId()));
        }
        return memo != null;
    }

    void onReportsLost() {
        reported = null;
        slots.onReportsLost();
    }
}
