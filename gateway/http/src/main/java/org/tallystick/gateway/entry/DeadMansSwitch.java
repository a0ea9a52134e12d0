package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/**
 * Sets the timer after which the exchange cancels all orders of a participant. All gateways use one session for it: to attach
 * it stops its cancel window, and to leave it starts the next. So the timer runs in the exchange. For the link's thread.
 */
final class DeadMansSwitch implements SessionListener {
    private static final String SESSION = "cancel-after";
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private record Winding(Duration window, boolean isOn, long deadlineNs, CompletableFuture<Void> done) {}

    private final ExchangeConnection connection;
    private final String participant;
    private final ArrayDeque<Winding> waiting = new ArrayDeque<>();
    private Winding present;
    private ExchangeSession session;
    private long notBeforeNs = System.nanoTime();

    DeadMansSwitch(ExchangeConnection connection, String participant) {
        this.connection = connection;
        this.participant = participant;
    }

    void set(Duration window, boolean isOn, Duration timeout, CompletableFuture<Void> done) {
        waiting.add(new Winding(window, isOn, System.nanoTime() + timeout.toNanos(), done));
    }

    /** {@return whether nothing is left to do} */
    boolean work() {
        long nowNs = System.nanoTime();
        while (!waiting.isEmpty()
                && (waiting.peek().done().isDone() || nowNs - waiting.peek().deadlineNs() > 0)) {
            waiting.remove().done().completeExceptionally(PendingCommand.statusUnknown());
        }
        if (session != null && (session.isEstablished() || present.done().isDone())) {
            session.terminate();
        } else if (session == null && !waiting.isEmpty() && nowNs - notBeforeNs >= 0) {
            present = waiting.peek();
            CancelOnDisconnect mode = present.isOn() ? CancelOnDisconnect.PARTICIPANT : CancelOnDisconnect.NEVER;
            Duration retry = Duration.ofMillis(500);
            session = connection.openSession(
                    new SessionConfig(
                            participant,
                            SESSION,
                            0,
                            mode,
                            present.window(),
                            4,
                            8 << 10,
                            retry,
                            retry,
                            SessionConfig.UNLIMITED),
                    this);
        }
        return session == null && waiting.isEmpty();
    }

    @Override
    public void onRefused(RejectReason reason) {
        // These three say that another gateway sets the switch at the same time.
        if (reason != RejectReason.STALE_ATTACH_ID
                && reason != RejectReason.NOT_ATTACHED
                && reason != RejectReason.BAD_TOKEN) {
            present.done().completeExceptionally(Rejections.ofSession(participant, reason));
        }
        onTerminated(TerminationReason.NOT_ATTACHED);
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        session = null;
        if (reason == TerminationReason.FINISHED) {
            present.done().complete(null);
        } else {
            notBeforeNs = System.nanoTime() + RETRY_NS;
        }
    }
}
