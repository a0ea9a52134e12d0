package org.tallystick.client.trading;

import java.util.concurrent.CompletableFuture;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.codecs.entry.AlertCancelRequestDecoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.NewAlertDecoder;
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

    /** Completes with {@link #awaitedOrder}; both are null while nobody waits for the change. */
    CompletableFuture<Dialog> whenAnswered;

    Dialog awaitedOrder;

    boolean isForAlert() {
        return templateId == NewAlertDecoder.TEMPLATE_ID || templateId == AlertCancelRequestDecoder.TEMPLATE_ID;
    }

    /** What a request without an order is called. */
    String name() {
        if (isForAlert()) {
            return "the request for an alert";
        }
        return templateId == MassQuoteDecoder.TEMPLATE_ID ? "the quote" : "the mass cancel";
    }
}
