package org.tallystick.gateway.fix.session;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.gateway.fix.message.FixBody;

/** What the gateway does next for a message of a client. */
sealed interface RequestStep {
    /** Sends one command to the exchange, and returns what the session does. Its reports are the response. */
    record Command(LongSupplier sender) implements RequestStep {}

    /** Sends a command whose report the next step needs. */
    record Question(LongSupplier sender, RequestStep next) implements RequestStep {}

    /** Responds with a message that the log keeps, so that any gateway can send it again. */
    record Reply(FixBody message) implements RequestStep {}

    /** Responds with this many messages, made when they have their numbers. A resend has a gap in their place. */
    record Answers(int count, Supplier<List<FixBody>> messages, boolean isReset) implements RequestStep {
        static Answers of(List<FixBody> messages) {
            return new Answers(messages.size(), () -> messages, false);
        }
    }

    /** Responds with the messages of a list. A resend has a reject in their place, so that no list just ends. */
    record Listed(Answers answers) implements RequestStep {
        static Listed of(List<FixBody> messages) {
            return new Listed(Answers.of(messages));
        }
    }

    /** A step that rejects a part of its request for an unknown name. It holds only if the reference data is as new as the request. */
    record Provisional(RequestStep step) implements RequestStep {}

    /**
     * Decides later. The session's further messages wait too, so that they keep their order.
     *
     * @param needsOnlyExchange whether the wait is as short as that for a command's response
     */
    record Later(BooleanSupplier isReady, Supplier<RequestStep> next, boolean needsOnlyExchange)
            implements RequestStep {
        Later(BooleanSupplier isReady, Supplier<RequestStep> next) {
            this(isReady, next, false);
        }

        static Later afterExchange(BooleanSupplier isReady, Supplier<RequestStep> next) {
            return new Later(isReady, next, true);
        }
    }
}
