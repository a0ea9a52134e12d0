package org.tallystick.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;

/** What became of a request of a {@link RequestClient}, with copies of the reports that it caused. */
public final class RequestOutcome {
    /** Only {@code UNKNOWN} leaves open whether the request took effect. */
    public enum Status {
        /** The exchange applied it. */
        APPLIED,
        /** The exchange refused it, for the {@link RequestOutcome#reason()}. */
        REFUSED,
        /** Its {@linkplain ExchangeSession#once key} was known, so nothing was done. */
        REPEATED,
        /** Too many requests were open, so it was not sent. */
        OVERLOADED,
        /** The session did not take it in time, or ended first. */
        NOT_SENT,
        /** It was lost, and was {@linkplain SessionConfig#maxAge too old} to be sent again. */
        GIVEN_UP,
        /** It was sent. Then the time ran out, the session ended, or all its reports were lost. */
        UNKNOWN
    }

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final List<DirectBuffer> reports = new ArrayList<>();
    private Status status = Status.UNKNOWN;
    private RejectReason reason = RejectReason.NONE;
    private OrderField rejectField;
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
     * {@return why the request was refused, else {@code NONE}} With {@code REPEATED} it is why the first request was
     * refused, and with {@code NOT_SENT} why the session was.
     */
    public RejectReason reason() {
        return reason;
    }

    /** {@return the field of an order that the refusal names, or null} */
    public OrderField rejectField() {
        return rejectField;
    }

    /** {@return the log position in the last report, 0 without any} */
    public long logPosition() {
        return logPosition;
    }

    /** {@return whether the session lost reports while the request was open, so that its oldest may be missing} */
    public boolean hasLostReports() {
        return hasLostReports;
    }

    /**
     * {@return the reports of one type, oldest first} A mass cancel keeps none of its execution reports.
     *
     * @param type makes a decoder, like {@code ExecutionReportDecoder::new}
     * @param <D>  the decoder
     */
    public <D extends MessageDecoderFlyweight> List<D> all(Supplier<D> type) {
        int templateId = type.get().sbeTemplateId();
        return reports.stream()
                .filter(report -> new MessageHeaderDecoder().wrap(report, 0).templateId() == templateId)
                .map(report -> decode(report, type.get()))
                .toList();
    }

    /**
     * {@return the first report of a type, or null}
     *
     * @param type makes a decoder
     * @param <D>  the decoder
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
        reports.add(report);
        logPosition = new ReportHeaderDecoder().wrap(report, BODY).logPosition();
        status = status == Status.UNKNOWN ? Status.APPLIED : status;
        switch (templateId) {
            case ExecutionReportDecoder.TEMPLATE_ID -> {
                ExecutionReportDecoder execution = decode(report, new ExecutionReportDecoder());
                if (execution.execType() == ExecType.REJECTED) {
                    refuse(execution.rejectReason(), execution.rejectField());
                }
                return false;
            }
            case OrderCancelRejectDecoder.TEMPLATE_ID -> {
                OrderCancelRejectDecoder reject = decode(report, new OrderCancelRejectDecoder());
                refuse(reject.reason(), reject.rejectField());
            }
            case OrderMassCancelReportDecoder.TEMPLATE_ID ->
                refuse(decode(report, new OrderMassCancelReportDecoder()).reason(), null);
            case BusinessMessageRejectDecoder.TEMPLATE_ID ->
                refuse(decode(report, new BusinessMessageRejectDecoder()).reason(), null);
            case AdminReportDecoder.TEMPLATE_ID ->
                refuse(decode(report, new AdminReportDecoder()).reason(), null);
            case RequestRepeatedDecoder.TEMPLATE_ID -> {
                RequestRepeatedDecoder repeated = decode(report, new RequestRepeatedDecoder());
                boolean isSame = repeated.reason() == RejectReason.DUPLICATE_REQUEST;
                set(isSame ? Status.REPEATED : Status.REFUSED, isSame ? repeated.firstReason() : repeated.reason());
            }
            default -> {
                return templateId == ListEndDecoder.TEMPLATE_ID
                        || templateId == HashReportDecoder.TEMPLATE_ID
                        || templateId == AuctionIndicativeDecoder.TEMPLATE_ID;
            }
        }
        return true;
    }

    /** Of the orders of a pair or a bracket, the one that caused the refusal counts. */
    private void refuse(RejectReason why, OrderField field) {
        if (why != RejectReason.NONE && (status != Status.REFUSED || reason == RejectReason.LINKED_ORDER_REJECTED)) {
            set(Status.REFUSED, why);
            rejectField = field == OrderField.NULL_VAL ? null : field;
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
