package org.tallystick.client.trading;

import java.util.concurrent.CompletableFuture;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.codecs.types.ChangeKind;

/** A pooled message, from the call that makes it to its answer: new orders, a change of one, or an alert. */
final class PendingRequest {
    /** Grows only for a pair or a bracket. */
    final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(256);

    int length;

    /** Of the first new order, whose legs have the next ids; of the order to change; or of the request for an alert. */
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
}
