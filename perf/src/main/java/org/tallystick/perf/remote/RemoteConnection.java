package org.tallystick.perf.remote;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/** A benchmark's connection to a running exchange. It keeps the first thing that has spoiled the run. */
final class RemoteConnection implements AutoCloseable {
    /** The leader sends its notice of a rate limit with its next timer event. */
    private static final long NOTICE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    final RemoteTarget target;
    final ExchangeEndpoint exchange;
    final String participant;
    final IdleStrategy idle;
    final Duration timeout;
    final BlockingClient<IllegalStateException> client;

    private String failure;
    private int failovers;

    RemoteConnection(RemoteTarget target, ExchangeEndpoint exchange) {
        this.target = target;
        this.exchange = exchange;
        participant = target.participant().apply(exchange);
        idle = exchange.idleStrategy();
        timeout = exchange.connectionConfig(participant).timeout();
        client = new BlockingClient<>(
                exchange.connect(participant, new Notices()),
                idle::idle,
                timeout,
                text -> new IllegalStateException(failure == null ? text : failure));
    }

    /** Every run uses the same names, so repeated runs add no sessions. */
    static String sessionName(int number) {
        return MessageLimits.BENCHMARK_SESSION + number;
    }

    /** The commands that create a participant for benchmarks. */
    static String commandsToAdd(String name) {
        return "\n  tally participant add " + name + commandsForKey(name);
    }

    private static String commandsForKey(String name) {
        return "\n  tally keys new bench.key --participant " + name + "\n  tally keys register bench.key --roles trade"
                + "\nThen run the benchmark with --key bench.key.";
    }

    String anotherRun() {
        return "Another benchmark is running as " + participant
                + ". If it was killed, wait until the nodes' connectionTimeout has passed.";
    }

    String rateLimitAdvice() {
        return " Choose a lower rate, or have the limit lifted; see 'tally participant limits " + participant + "'.";
    }

    /** Says why the exchange rejected a session or a message. */
    String explain(String what, RejectReason reason) {
        return "The exchange rejected " + what + " of " + participant + " (" + reason + ")."
                + switch (reason) {
                    case MISSING_ROLE, KEY_REQUIRED ->
                        " A benchmark needs a key with the role trade. An admin creates one:"
                                + commandsForKey(participant);
                    case NOT_AUTHORIZED -> " The participant needs the role trader, and its key the role trade.";
                    case UNKNOWN_PARTICIPANT -> " An operator adds the participant:" + commandsToAdd(participant);
                    case NO_GENESIS ->
                        " It is empty. An operator prepares it:\n  tally instrument add " + target.symbol()
                                + commandsToAdd(RemoteTarget.SYMBOL_PREFIX);
                    case STALE_ATTACH_ID, SUPERSEDED -> " " + anotherRun();
                    case WOULD_TRADE -> " Somebody else has entered an order in " + target.symbol() + ".";
                    default -> " See docs/reference/reject-codes.md.";
                };
    }

    void fail(String cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /** Throws if the run is spoiled or interrupted. */
    void check() {
        target.checkNotStopped();
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    /** Waits for notices that concern the messages sent so far. */
    void awaitNotices() {
        long beganNs = System.nanoTime();
        while (System.nanoTime() - beganNs < NOTICE_NS) {
            client.poll();
            check();
        }
    }

    int failovers() {
        return failovers;
    }

    @Override
    public void close() {
        client.close();
    }

    /** Fails the run when its session is rejected or taken over. */
    static class SessionWatch implements SessionListener {
        private final RemoteConnection owner;

        SessionWatch(RemoteConnection owner) {
            this.owner = owner;
        }

        @Override
        public void onRefused(RejectReason reason) {
            owner.fail(owner.explain("a session", reason));
        }

        @Override
        public void onTerminated(TerminationReason reason) {
            if (reason == TerminationReason.SUPERSEDED) {
                owner.fail(owner.anotherRun());
            }
        }
    }

    private final class Notices implements ConnectionListener {
        @Override
        public void onConnectionMessageReject(MessageRejectDecoder reject) {
            if (reject.reason() == RejectReason.LIMIT_EXCEEDED) {
                fail("A rate limit spoiled the round: the leader delayed orders because of the participant's"
                        + " MESSAGE_RATE, or the nodes' maxMessageRate or sharedMessageRate." + rateLimitAdvice());
            } else if (reject.reason() == RejectReason.NO_GENESIS) {
                // The session gets no answer, and would wait until its timeout.
                throw new IllegalStateException(explain("a session", reject.reason()));
            }
        }

        @Override
        public void onNewLeader(int memberId) {
            failovers++;
        }

        @Override
        public void onDisconnected(String detail) {
            fail("The connection was lost: " + detail + ".");
        }

        @Override
        public void onEnded(String detail) {
            onDisconnected(detail);
        }
    }
}
