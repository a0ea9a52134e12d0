package org.tallystick.gateway.entry;

import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;

/** One message on its way through the exchange and back. */
final class PendingCommand {
    /**
     * The first report about a message.
     *
     * @param logPosition of the message
     * @param reason      why it was refused, or {@code NONE}; of a repetition, why the first was
     * @param number      of a list, the newest event; of a repetition, the first's first event; of a mass cancel, its orders
     * @param isRepeated  whether its key was known, so that nothing was done
     */
    record Receipt(long logPosition, RejectReason reason, long number, boolean isRepeated) {}

    enum Kind {
        ORDER,
        CANCEL,
        MASS_CANCEL,
        PHASE,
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
    final CompletableFuture<Receipt> receipt = new CompletableFuture<>();

    /** Completes once the gateway has also seen the events that the answer needs. */
    final CompletableFuture<Receipt> done = new CompletableFuture<>();

    long sinceNs = System.nanoTime();
    long clientSeq;

    PendingCommand(String participant, Kind kind, ToLongFunction<ExchangeSession> message) {
        this.participant = participant;
        this.kind = kind;
        this.message = message;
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
