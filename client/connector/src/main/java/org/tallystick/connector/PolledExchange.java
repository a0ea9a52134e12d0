package org.tallystick.connector;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codecs.types.RejectReason;

/**
 * An exchange that only answers questions. No method waits. An answer may be late, old, or never come, but it must have
 * been true at some time.
 *
 * <p>A future that fails with {@link Refusal} has the exchange's verdict. After any other failure the outcome is unknown,
 * and the connector asks again. It cancels a future that takes too long.
 */
public interface PolledExchange {
    /** Enters an order. A repetition with the same client id must not enter a second one, even after the first has ended. */
    CompletableFuture<PolledOrder> place(String clientId, OrderTicket ticket);

    /** Asks to cancel an order. One that has ended may be refused with {@code UNKNOWN_ORDER}. */
    CompletableFuture<Void> cancel(String symbol, long orderId);

    /** The open orders, with or without their fills. The list may be incomplete, and may have orders of other clients. */
    CompletableFuture<List<PolledOrder>> openOrders();

    /**
     * An order with its fills, open or ended; refused with {@code UNKNOWN_ORDER} if there is none. An order that
     * was rejected may be refused with its reason.
     *
     * @param orderId {@code Dialog.ABSENT} while no answer has told it
     */
    CompletableFuture<PolledOrder> orderInfo(String clientId, long orderId);

    /** The best levels of a book, at most {@code depth} on each side. */
    CompletableFuture<PolledBook> book(String symbol, int depth);

    /** The exchange has understood a request and refused it. */
    final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final RejectReason reason;

        public Refusal(RejectReason reason, String message) {
            super(reason + ": " + message, null, false, false);
            this.reason = reason;
        }

        public RejectReason reason() {
            return reason;
        }
    }

    /** The exchange has lost what it had answered, and may give the same ids to other orders. The connector closes. */
    final class OtherHistory extends RuntimeException {
        private static final long serialVersionUID = 1;

        public OtherHistory(String message) {
            super(message);
        }
    }

    /** The exchange wants fewer requests. For this time the connector sends cancels only. */
    final class Throttled extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final Duration pause;

        public Throttled(Duration pause) {
            super("too many requests; waiting " + pause.toMillis() + " ms", null, false, false);
            this.pause = pause;
        }

        public Duration pause() {
            return pause;
        }
    }
}
