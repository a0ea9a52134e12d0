package org.tallystick.client;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.CancelOnDisconnect;

/**
 * How a session is attached.
 *
 * @param participant        name of the participant
 * @param session            name of the session, chosen by the participant
 * @param fromReportSeq      the report wanted next, 0 for the next that will be given
 * @param cancelOnDisconnect when the exchange cancels the session's orders for it
 * @param cancelWindow       how long it waits before, up to an hour
 * @param maxUnacknowledged  messages sent and not yet answered, at most; a power of two. The reports that answer them should fit in
 *                           the ring that the exchange keeps for the session (genesis, {@code ringBytesPerSession}), or a client
 *                           that sends much before it reads can lose some. Each order of a pair or a bracket counts. Once a
 *                           session has orders with terms, whose reports are twice as long, it sends half as many. Cancels may
 *                           exceed it by an eighth, and mass cancels and kills by a quarter
 * @param bufferLength       bytes kept for them at most, a power of two, so that they can be sent again
 * @param retryAfter         silence after which something is asked again, more than 0
 * @param idleInterval       silence after which a session that waits for nothing asks whether it missed something
 * @param maxAge             age from which a new order that was lost is given up rather than sent again; see {@link #maxAge}
 */
public record SessionConfig(
        String participant,
        String session,
        long fromReportSeq,
        CancelOnDisconnect cancelOnDisconnect,
        Duration cancelWindow,
        int maxUnacknowledged,
        int bufferLength,
        Duration retryAfter,
        Duration idleInterval,
        Duration maxAge) {
    /** Longer than any outage. */
    public static final Duration UNLIMITED = Duration.ofDays(36_500);

    /** The default {@link #maxAge}: longer than a failover, and as long as a {@code Trader} waits by default. */
    public static final Duration DEFAULT_MAX_AGE = Duration.ofSeconds(30);

    /** A plain execution report takes 160 bytes, and a ring holds 256 KiB unless the genesis says otherwise. */
    private static final int DEFAULT_UNACKNOWLEDGED = 1024;

    /**
     * A session that keeps its orders when it loses its connection, and resends a lost new order for up to 30 s.
     *
     * @param participant name of the participant
     * @param session     name of the session
     * @return the configuration
     */
    public static SessionConfig of(String participant, String session) {
        return new SessionConfig(
                participant,
                session,
                0,
                CancelOnDisconnect.NEVER,
                Duration.ZERO,
                DEFAULT_UNACKNOWLEDGED,
                2 << 20,
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                DEFAULT_MAX_AGE);
    }

    /**
     * Changes the first report wanted.
     *
     * @param reportSeq the report wanted next, 0 for the next that will be given
     * @return the changed configuration
     */
    public SessionConfig fromReportSeq(long reportSeq) {
        return with(builder -> builder.fromReportSeq = reportSeq);
    }

    /**
     * Changes how many messages may be under way.
     *
     * @param messages sent and not yet answered, at most; a power of two
     * @return the changed configuration
     */
    public SessionConfig maxUnacknowledged(int messages) {
        return with(builder -> builder.maxUnacknowledged = messages);
    }

    /**
     * Changes how long an answer is waited for.
     *
     * @param silence after which something is asked again
     * @return the changed configuration
     */
    public SessionConfig retryAfter(Duration silence) {
        return with(builder -> builder.retryAfter = silence);
    }

    /**
     * Changes how often a session that waits for nothing asks whether it missed something.
     *
     * @param silence after which it asks
     * @return the changed configuration
     */
    public SessionConfig idleInterval(Duration silence) {
        return with(builder -> builder.idleInterval = silence);
    }

    /**
     * Changes when a new order is too old to be sent again. An order that did not reach the exchange, because of a change of
     * leader or a lost connection, is given up if this time has passed since it was sent first: {@link
     * SessionListener#onOrderGivenUp} tells, and the order is never applied. Its number is used up. Other messages are always
     * sent again, in their order. A program that trades on prices wants a short time here.
     *
     * @param age 30 s by default; 0 to never send a new order again, {@link #UNLIMITED} to always do
     * @return the changed configuration
     */
    public SessionConfig maxAge(Duration age) {
        return with(builder -> builder.maxAge = age);
    }

    /**
     * Changes when the exchange cancels the session's orders. To end them at every end of the program, use {@link
     * ExchangeSession#cancelOnExit} instead.
     *
     * @param mode   which ends of the attachment start the window
     * @param window how long the session may be absent before its orders are cancelled, up to an hour
     * @return the changed configuration
     */
    public SessionConfig cancelOnDisconnect(CancelOnDisconnect mode, Duration window) {
        return with(builder -> {
            builder.cancelOnDisconnect = mode;
            builder.cancelWindow = window;
        });
    }

    SessionConfig forCancelOnExit() {
        if (cancelOnDisconnect != CancelOnDisconnect.NEVER && cancelOnDisconnect != CancelOnDisconnect.BOTH
                || !cancelWindow.isZero()) {
            throw new IllegalStateException("cancelOnExit means BOTH without a window, and the configuration has "
                    + cancelOnDisconnect + " with a window of " + cancelWindow.toMillis() + " ms");
        }
        return cancelOnDisconnect(CancelOnDisconnect.BOTH, Duration.ZERO);
    }

    void validate() {
        checkName("participant", participant);
        checkName("session", session);
        if (retryAfter.isNegative() || retryAfter.isZero()) {
            throw new IllegalArgumentException("retryAfter is not positive: " + retryAfter);
        }
        if (idleInterval.isNegative() || idleInterval.isZero()) {
            throw new IllegalArgumentException("idleInterval is not positive: " + idleInterval);
        }
        if (maxAge.isNegative() || maxAge.compareTo(UNLIMITED) > 0) {
            throw new IllegalArgumentException("maxAge is not between 0 and " + UNLIMITED + ": " + maxAge);
        }
    }

    /** The exchange would refuse the whole message, which no session hears. */
    private static void checkName(String what, String name) {
        Objects.requireNonNull(name, what);
        if (!name.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}")) {
            throw new IllegalArgumentException(what + " has to be 1 to " + MessageLimits.MAX_NAME_LENGTH
                    + " printable ASCII characters without spaces: '" + name + "'");
        }
    }

    private SessionConfig with(Consumer<Builder> change) {
        Builder builder = new Builder();
        change.accept(builder);
        return builder.build();
    }

    /** The components that can be changed, starting from this record's values. */
    private final class Builder {
        private long fromReportSeq = fromReportSeq();
        private CancelOnDisconnect cancelOnDisconnect = cancelOnDisconnect();
        private Duration cancelWindow = cancelWindow();
        private int maxUnacknowledged = maxUnacknowledged();
        private Duration retryAfter = retryAfter();
        private Duration idleInterval = idleInterval();
        private Duration maxAge = maxAge();

        SessionConfig build() {
            return new SessionConfig(
                    participant,
                    session,
                    fromReportSeq,
                    cancelOnDisconnect,
                    cancelWindow,
                    maxUnacknowledged,
                    bufferLength,
                    retryAfter,
                    idleInterval,
                    maxAge);
        }
    }
}
