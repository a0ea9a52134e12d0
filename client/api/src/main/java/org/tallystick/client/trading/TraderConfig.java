package org.tallystick.client.trading;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RestartException;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.SessionConfig;

/** How a {@link Trader} uses an exchange. Each call returns a changed copy. */
public final class TraderConfig {
    /** The default ring of 1,600 reports then has room for several fills of each order under way. */
    private static final int WINDOW = 256;

    SessionConfig session;
    String account;
    boolean isWholeParticipant;
    List<Belief> beliefs;
    RestartPoint restartPoint;
    boolean cancelsOnExit;
    int maxHeld = 16_384;
    int maxEnded = 4_096;
    Duration timeout = Duration.ofSeconds(30);

    /** Null unless the program has stated one. */
    private Duration maxAge;

    private TraderConfig(SessionConfig session) {
        this.session = Objects.requireNonNull(session, "session");
        maxAge = session.maxAge().equals(SessionConfig.DEFAULT_MAX_AGE) ? null : session.maxAge();
    }

    /** A session of this participant. Two programs that run at once need different session names. */
    public static TraderConfig of(String participant, String session) {
        return of(SessionConfig.of(participant, session).maxUnacknowledged(WINDOW));
    }

    /** A session with settings of your own. Its window replaces the default of 256 messages. */
    public static TraderConfig of(SessionConfig session) {
        return new TraderConfig(session);
    }

    /** The account of orders that name none, in place of the participant's account with the lowest id. */
    public TraderConfig account(String name) {
        return with(copy -> copy.account = name);
    }

    /**
     * Gives a new order up once it was held so long, or is lost so long after it was sent. The default is 30 s, or the
     * {@link #timeout} if that is shorter. With an age above the timeout, requests are still sent after a wait has failed.
     */
    public TraderConfig maxAge(Duration age) {
        return with(copy -> copy.maxAge = Objects.requireNonNull(age, "age"));
    }

    /** The session's settings, with the maximum age that applies. */
    SessionConfig sessionWithMaxAge() {
        Duration usual = Collections.min(List.of(SessionConfig.DEFAULT_MAX_AGE, timeout));
        return session.maxAge(Objects.requireNonNullElse(maxAge, usual));
    }

    /** Whether the program wants its requests sent even after a wait for them has failed. */
    boolean outlastsWaits() {
        return maxAge != null && maxAge.compareTo(timeout) > 0;
    }

    /**
     * Also finds the orders and alerts of the participant's other sessions. They can be changed and cancelled. Their
     * fills go to their own sessions, so they show here only after {@link Trader#refresh}.
     */
    public TraderConfig wholeParticipant() {
        return with(copy -> copy.isWholeParticipant = true);
    }

    /** All orders that a restarted program believes to be live. Each {@link Discrepancy} is reported on connecting. */
    public TraderConfig believing(Collection<Belief> liveOrders) {
        return with(copy -> copy.beliefs = List.copyOf(liveOrders));
    }

    /**
     * Continues where an earlier run of the program has stopped. Before the trader is ready, its listener gets the callbacks of
     * every report after the point, once and in order. Connecting throws a {@link RestartException} if the point does not fit,
     * and a {@link TradingException} if it needs a feed process and none answers in time.
     *
     * @param point from {@link Trader#restartPoint} of the earlier run; null for a first start
     */
    public TraderConfig restartFrom(RestartPoint point) {
        return with(copy -> copy.restartPoint = point);
    }

    /**
     * Makes the session's orders end with the program: at a close, an exception, a kill or a hang. A lost connection ends them too.
     * {@link ExchangeSession#cancelOnExit} has the times and the exceptions.
     */
    public TraderConfig cancelOnExit() {
        return with(copy -> copy.cancelsOnExit = true);
    }

    /** Whether the listener gets reports from before the start. */
    boolean isRestart() {
        return restartPoint != null || session.fromReportSeq() > 0;
    }

    /** Requests that may wait for their turn; by default 16,384. Cancels are held beyond that. */
    public TraderConfig maxHeld(int requests) {
        requirePositive("maxHeld", requests);
        return with(copy -> copy.maxHeld = requests);
    }

    /** Ended dialogs that are remembered; by default 4,096. */
    public TraderConfig maxEnded(int dialogs) {
        requirePositive("maxEnded", dialogs);
        return with(copy -> copy.maxEnded = dialogs);
    }

    /**
     * How long {@code connect}, {@code await} and {@code join} wait; by default 30 s. Once a wait has failed, no pending request
     * is sent or resent, except cancels and reduces.
     */
    public TraderConfig timeout(Duration limit) {
        requirePositive("timeout in ms", limit.toMillis());
        return with(copy -> copy.timeout = limit);
    }

    private TraderConfig with(Consumer<TraderConfig> change) {
        TraderConfig copy = new TraderConfig(session);
        copy.account = account;
        copy.isWholeParticipant = isWholeParticipant;
        copy.beliefs = beliefs;
        copy.restartPoint = restartPoint;
        copy.cancelsOnExit = cancelsOnExit;
        copy.maxHeld = maxHeld;
        copy.maxEnded = maxEnded;
        copy.timeout = timeout;
        copy.maxAge = maxAge;
        change.accept(copy);
        return copy;
    }

    private static void requirePositive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be 1 or more, not " + value);
        }
    }
}
