package org.tallystick.client.trading;

import java.util.concurrent.CompletableFuture;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.codecs.entry.AlertCancelRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewAlertDecoder;
import org.tallystick.codecs.internal.Urgency;
import org.tallystick.codecs.types.ChangeKind;

/** A pooled message, from the call that makes it to its answer: new orders, a change of one, a mass cancel or an alert. */
final class PendingRequest {
    /** Grows only for a message with several orders or ids. */
    final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(256);

    int length;
    int templateId;

    /** Of the first new order, whose legs have the next ids; of the order to change; or of a request without an order. */
    long id;

    /** How many new orders it has. */
    int orders;

    /** Null unless it is a change. */
    ChangeKind change;

    /** The clientSeq from which the builder made its client order ids. */
    long namingSeq;

    long clientSeq;
    long heldSinceNs;

    /** Whether a wait has failed while the request was held, so that it must not be sent. */
    boolean isWithdrawn;

    /** Completes with {@link #awaitedOrder}; both are null while nobody waits for the change. */
    CompletableFuture<Dialog> whenAnswered;

    OrderDialog awaitedOrder;

    /** Of a mass cancel: what its copy did, which went past a full window. Else null. */
    CompletableFuture<CancelCounts> earlyCounts;

    PendingRequest copyMassCancel(PendingRequest original, long newId) {
        length = original.length;
        templateId = original.templateId;
        id = newId;
        orders = 0;
        change = null;
        clientSeq = 0;
        bytes.putBytes(0, original.bytes, 0, length);
        new MassCancelRequestEncoder()
                .wrap(bytes, MessageHeaderDecoder.ENCODED_LENGTH)
                .massCancelId(newId);
        return this;
    }

    /** The counts of a mass cancel and its copy together. */
    CompletableFuture<CancelCounts> withEarlyCounts(CancelCounts own) {
        if (earlyCounts == null) {
            return CompletableFuture.completedFuture(own);
        }
        MassCancelRequestDecoder request =
                new MassCancelRequestDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
        // In a list, the request has counted each order that its copy cancelled as too late.
        boolean isList = request.ids().count() > 0;
        return earlyCounts
                .thenApply(early -> new CancelCounts(
                        own.cancelled() + early.cancelled(),
                        isList ? Math.max(0, own.tooLate() - early.cancelled()) : own.tooLate() + early.tooLate()))
                .exceptionally(failure -> own);
    }

    /** Whether the request only ends or reduces orders, alerts or quotes. */
    boolean isCancel() {
        return Urgency.of(bytes, 0, length) != Urgency.NONE
                || templateId == AlertCancelRequestDecoder.TEMPLATE_ID
                || templateId == MassQuoteDecoder.TEMPLATE_ID && orders == 0;
    }

    boolean isForAlert() {
        return templateId == NewAlertDecoder.TEMPLATE_ID || templateId == AlertCancelRequestDecoder.TEMPLATE_ID;
    }

    /** What a request without an order is called. */
    String name() {
        if (isForAlert()) {
            return "the request for an alert";
        }
        return switch (templateId) {
            case MassQuoteDecoder.TEMPLATE_ID -> "the quote";
            case MassCancelRequestDecoder.TEMPLATE_ID -> "the mass cancel";
            default -> "the request for market maker protection";
        };
    }
}
