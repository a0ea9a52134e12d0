package org.tallystick.gateway.entry;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;

/** One message on its way through the exchange and back. */
final class PendingCommand {
    /** With so many requests of a participant under way, its orders are refused. */
    static final int MAX_UNDER_WAY = 1024;

    /** The bound for all other requests, so that a participant can still cancel. */
    private static final int MAX_WITH_CANCELS = 64 * MAX_UNDER_WAY;

    /**
     * The first report about a message.
     *
     * @param logPosition of the message
     * @param reason      why it was refused, or {@code NONE}; of a repetition, why the first was
     * @param number      of a list, the newest event; of a repetition, the first's first event; of a mass cancel, its orders
     * @param isRepeated  whether its key was known, so that nothing was done
     * @param outcome     all its reports, or null from a {@link DirectLink}
     */
    record Receipt(long logPosition, RejectReason reason, long number, boolean isRepeated, RequestOutcome outcome) {
        /** {@return this, unless it is a refusal} */
        Receipt checked() {
            if (reason != RejectReason.NONE) {
                throw Rejections.of(reason, null, null, null);
            }
            return this;
        }

        /** Whether a cancel or a reduce waits for an uncross in parts. The original of a repetition then had no event. */
        boolean waitsForUncross() {
            ExecutionReportDecoder first = outcome == null ? null : outcome.first(ExecutionReportDecoder::new);
            return isRepeated
                    ? reason == RejectReason.NONE && number < 0
                    : first != null && first.execType() == ExecType.ORDER_STATUS;
        }
    }

    enum Kind {
        ORDER,
        CANCEL,
        QUOTE,
        MASS_CANCEL,
        OPERATOR,
        UNCROSS,
        QUESTION;

        /** Whether a report about an order or an alert answers it. The others may cause such reports before their own. */
        boolean isAboutOrder() {
            return this == ORDER || this == CANCEL;
        }
    }

    final String participant;
    final Kind kind;
    final ToLongFunction<ExchangeSession> message;

    /** When the message was last offered to its session. */
    long sentNs;

    /** Whether it is a cancel, mass cancel, block or kill. */
    private final boolean isUrgent;

    PendingCommand(String participant, Kind kind, ToLongFunction<ExchangeSession> message) {
        this(participant, kind, false, message);
    }

    PendingCommand(String participant, Kind kind, boolean isUrgent, ToLongFunction<ExchangeSession> message) {
        this.isUrgent = isUrgent;
        this.participant = participant;
        this.kind = kind;
        this.message = message;
    }

    /** {@return the receipt of the message that the writer sends; it fails with an {@link ApiException} if there is none} */
    CompletableFuture<Receipt> submit(RequestClient client, LongSupplier writer) {
        int maxOpen = kind == Kind.ORDER || kind == Kind.QUOTE ? MAX_UNDER_WAY : MAX_WITH_CANCELS;
        CompletableFuture<RequestOutcome> outcome = isUrgent
                ? client.submitUrgent(writer, maxOpen, kind.isAboutOrder())
                : client.submit(writer, maxOpen, kind.isAboutOrder());
        return outcome.thenApply(this::receipt);
    }

    private Receipt receipt(RequestOutcome outcome) {
        return switch (outcome.status()) {
            case APPLIED, REFUSED ->
                new Receipt(outcome.logPosition(), outcome.reason(), number(outcome), false, outcome);
            case REPEATED ->
                new Receipt(
                        0,
                        outcome.reason(),
                        outcome.first(RequestRepeatedDecoder::new).eventSeq(),
                        true,
                        outcome);
            case OVERLOADED ->
                throw new ApiException(
                        503,
                        "OVERLOADED",
                        participant + " has " + MAX_UNDER_WAY + " requests in flight; nothing was done");
            case NOT_SENT ->
                throw outcome.reason() == RejectReason.NONE
                        ? notSent()
                        : Rejections.ofSession(participant, outcome.reason());
            case GIVEN_UP, UNKNOWN -> throw statusUnknown();
        };
    }

    private static long number(RequestOutcome outcome) {
        ListEndDecoder list = outcome.first(ListEndDecoder::new);
        OrderMassCancelReportDecoder massCancel = outcome.first(OrderMassCancelReportDecoder::new);
        if (list != null) {
            return list.eventSeq();
        }
        return massCancel == null ? 0 : massCancel.totalAffectedOrders();
    }

    static ApiException statusUnknown() {
        return new ApiException(
                504,
                "TIMEOUT",
                "the exchange did not answer in time, so the status is unknown; repeat the request with its id, or look the order up");
    }

    static ApiException notSent() {
        return ApiException.unavailable("the gateway cannot reach the exchange; nothing was done");
    }
}
