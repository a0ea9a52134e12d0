package org.tallystick.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RefusalDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;

/** The result of a request of a {@link RequestClient} or {@link BlockingClient}, with copies of the reports. */
public final class RequestOutcome {
    /** How a request ended. Only {@code UNKNOWN} leaves open whether the request took effect. */
    public enum Status {
        /** The exchange applied the request. */
        APPLIED,
        /** The exchange rejected the request; {@link RequestOutcome#reason()} says why. */
        REFUSED,
        /** The exchange had already seen the {@linkplain ExchangeSession#once request key}, and did nothing. */
        REPEATED,
        /** The request was not sent, because too many requests were open. */
        OVERLOADED,
        /** The request was not sent before the timeout, the end of the session or {@link RequestClient#abandon}. */
        NOT_SENT,
        /** The request was lost in transit, and was {@linkplain SessionConfig#maxAge too old} to be resent. */
        GIVEN_UP,
        /**
         * The request was sent, but then the wait timed out or was abandoned, the session ended, or all the request's
         * reports were lost. Look up the effect before you repeat the request.
         */
        UNKNOWN
    }

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final List<DirectBuffer> reports = new ArrayList<>();
    private Status status = Status.UNKNOWN;
    private RejectReason reason = RejectReason.NONE;
    private OrderField rejectField;
    private String badField;
    private long badFieldBound = ExchangeCommands.ABSENT;
    private Refusal refusal;
    private boolean isAnswered;
    private long logPosition;
    private boolean hasLostReports;

    RequestOutcome() {
        // Only a RequestClient makes one.
    }

    /** {@return what became of the request} */
    public Status status() {
        return status;
    }

    /**
     * {@return why the request was rejected, otherwise {@code NONE}} With {@code REPEATED}, the reason applies to the
     * original request. With {@code NOT_SENT}, the reason says why the session was rejected.
     */
    public RejectReason reason() {
        return reason;
    }

    /** {@return the order field that caused the rejection, or null if the exchange names none} */
    public OrderField rejectField() {
        return rejectField;
    }

    /** {@return the schema name of the operator command's field that caused the rejection, or null} */
    public String badField() {
        return badField;
    }

    /**
     * {@return the limit that the {@link #badField} violated, in that field's unit, or {@link ExchangeCommands#ABSENT}}
     * The limit is the field's maximum, the tick size that the value missed, or the tier that the value must exceed.
     */
    public long badFieldBound() {
        return badFieldBound;
    }

    /**
     * {@return the details of the limit, trading block, collar or funds check that rejected the request, or null} For a
     * mass quote, the details are about the first side that such a check rejected. A mass quote is {@code REFUSED} only
     * if all sides are rejected.
     */
    public Refusal refusal() {
        return refusal;
    }

    /**
     * {@return whether an execution report is of a kind that responds to a request} Other reports, such as fills and
     * expiries, are unsolicited. An unsolicited report may precede the response and carry the request's
     * {@code clientSeq}, because a scheduled uncross or an expiry happens in the transaction of whichever command comes
     * next.
     *
     * @param report the report to classify
     */
    public static boolean isAnswer(ExecutionReportDecoder report) {
        return switch (report.execType()) {
            case NEW, REJECTED, REPLACED, ORDER_STATUS -> true;
            case RESTATED -> report.restateReasonRaw() == RestateReason.NULL_VAL.value();
            case CANCELED ->
                report.cancelReason() == CancelReason.REQUESTED
                        || report.cancelReason() == CancelReason.REDUCED_TO_ZERO
                        || report.cancelReason() == CancelReason.REPLACED_BELOW_FILLED;
            default -> false;
        };
    }

    private static boolean isAnswer(DirectBuffer report, int templateId) {
        return switch (templateId) {
            case ExecutionReportDecoder.TEMPLATE_ID -> isAnswer(decode(report, new ExecutionReportDecoder()));
            case AlertReportDecoder.TEMPLATE_ID ->
                decode(report, new AlertReportDecoder()).status() != AlertStatus.TRIGGERED;
            case TradeBustReportDecoder.TEMPLATE_ID,
                    LiquidationReportDecoder.TEMPLATE_ID,
                    MmpReportDecoder.TEMPLATE_ID -> false;
            default -> true;
        };
    }

    /** Whether the first response to the request has arrived. */
    boolean isAnswered() {
        return isAnswered;
    }

    /** {@return the log position that the request's last report states; 0 if there is no report} */
    public long logPosition() {
        return logPosition;
    }

    /** {@return whether the session lost reports while the request was open, so the earliest reports may be missing} */
    public boolean hasLostReports() {
        return hasLostReports;
    }

    /**
     * {@return the request's reports of one type, oldest first} The execution reports of a mass cancel are not kept.
     *
     * @param type creates a decoder, such as {@code ExecutionReportDecoder::new}
     * @param <D>  the type of the decoder
     */
    public <D extends MessageDecoderFlyweight> List<D> all(Supplier<D> type) {
        int templateId = type.get().sbeTemplateId();
        return reports.stream()
                .filter(report -> new MessageHeaderDecoder().wrap(report, 0).templateId() == templateId)
                .map(report -> decode(report, type.get()))
                .toList();
    }

    /**
     * {@return the request's first report of one type, or null if there is none}
     *
     * @param type creates a decoder, such as {@code AdminReportDecoder::new}
     * @param <D>  the type of the decoder
     */
    public <D extends MessageDecoderFlyweight> D first(Supplier<D> type) {
        List<D> all = all(type);
        return all.isEmpty() ? null : all.get(0);
    }

    static <D extends MessageDecoderFlyweight> D decode(DirectBuffer report, D decoder) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(report, 0);
        decoder.wrap(report, BODY, header.blockLength(), header.version());
        return decoder;
    }

    /** Keeps a copy of a report, and returns whether its type is one that concludes a request. */
    boolean add(DirectBuffer original, int templateId) {
        DirectBuffer report = new UnsafeBuffer(new byte[original.capacity()]);
        original.getBytes(0, report.byteArray());
        if (!isAnswered && isAnswer(report, templateId)) {
            isAnswered = true;
            // Only an operator's command has effects before its response.
            if (templateId != AdminReportDecoder.TEMPLATE_ID) {
                reports.clear();
            }
        }
        reports.add(report);
        logPosition = new ReportHeaderDecoder().wrap(report, BODY).logPosition();
        status = status == Status.UNKNOWN ? Status.APPLIED : status;
        switch (templateId) {
            case ExecutionReportDecoder.TEMPLATE_ID -> {
                ExecutionReportDecoder execution = decode(report, new ExecutionReportDecoder());
                if (execution.execType() == ExecType.REJECTED) {
                    refuse(execution.rejectReason(), execution.rejectField(), execution.refusal());
                }
                return false;
            }
            case OrderCancelRejectDecoder.TEMPLATE_ID -> {
                OrderCancelRejectDecoder reject = decode(report, new OrderCancelRejectDecoder());
                refuse(reject.reason(), reject.rejectField(), reject.refusal());
            }
            case OrderMassCancelReportDecoder.TEMPLATE_ID ->
                refuse(decode(report, new OrderMassCancelReportDecoder()).reason(), null, null);
            case BusinessMessageRejectDecoder.TEMPLATE_ID ->
                refuse(decode(report, new BusinessMessageRejectDecoder()).reason(), null, null);
            case AdminReportDecoder.TEMPLATE_ID -> {
                AdminReportDecoder admin = decode(report, new AdminReportDecoder());
                refuse(admin.reason(), null, null);
                badField = admin.badField().isEmpty() ? null : admin.badField();
                badFieldBound = admin.badFieldBound();
            }
            case MassQuoteReportDecoder.TEMPLATE_ID -> {
                onQuotes(decode(report, new MassQuoteReportDecoder()));
                return false;
            }
            case RequestRepeatedDecoder.TEMPLATE_ID -> {
                RequestRepeatedDecoder repeated = decode(report, new RequestRepeatedDecoder());
                boolean isSame = repeated.reason() == RejectReason.DUPLICATE_REQUEST;
                set(isSame ? Status.REPEATED : Status.REFUSED, isSame ? repeated.firstReason() : repeated.reason());
            }
            default -> {
                return templateId == ListEndDecoder.TEMPLATE_ID
                        || templateId == MassCancelReportDecoder.TEMPLATE_ID
                        || templateId == HashReportDecoder.TEMPLATE_ID
                        || templateId == AuctionIndicativeDecoder.TEMPLATE_ID;
            }
        }
        return true;
    }

    private void onQuotes(MassQuoteReportDecoder report) {
        List<RejectReason> reasons = new ArrayList<>();
        report.sides().forEach(side -> reasons.add(side.reason()));
        refusal = Refusal.of(report.refusal());
        if (!reasons.isEmpty() && !reasons.contains(RejectReason.NONE)) {
            set(Status.REFUSED, refusal == null ? reasons.get(0) : refusal.reason());
        }
    }

    /** Of the orders of a pair or a bracket, the one that caused the rejection counts. */
    private void refuse(RejectReason why, OrderField field, RefusalDecoder details) {
        if (why != RejectReason.NONE && (status != Status.REFUSED || reason == RejectReason.LINKED_ORDER_REJECTED)) {
            set(Status.REFUSED, why);
            rejectField = field == OrderField.NULL_VAL ? null : field;
            refusal = Refusal.comesWith(why) ? Refusal.of(details) : null;
        }
    }

    void set(Status newStatus, RejectReason newReason) {
        status = newStatus;
        reason = newReason;
    }

    void onReportsLost() {
        hasLostReports = true;
    }
}
