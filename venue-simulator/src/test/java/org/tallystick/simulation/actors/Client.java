package org.tallystick.simulation.actors;

import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Session;
import org.tallystick.simulation.checks.CompleteReports;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** A program with one real session on one shard. */
final class Client implements SessionListener, AutoCloseable {
    private static final String ONCE = "a session applies each command once, and delivers each report once";
    private static final String ANSWERS = "the exchange answers";
    private static final int MOST_POLLS = 10_000;

    final ExchangeConnection connection;
    final ExchangeSession session;

    private final Venue venue;
    private final Shard shard;
    private final RequestClient requests;
    private long nextReportSeq;
    private boolean isShutOut;

    /** The {@link #faults} when it last had all its reports; negative once it has lost its connection since. */
    private long faultsWhenComplete = -1;

    Client(Venue venue, Shard shard, String principal, SessionConfig config, long clockErrorNs) {
        this.venue = venue;
        this.shard = shard;
        connection = venue.endpoint(shard, clockErrorNs).open(principal, new ConnectionListener() {
            @Override
            public void onConnectionMessageReject(MessageRejectDecoder reject) {
                isShutOut |= reject.reason() == RejectReason.UNKNOWN_CONNECTION;
            }
        });
        session = connection.openSession(config, this);
        requests = new RequestClient(session, SessionConfig.UNLIMITED, venue.clock());
    }

    boolean isOver() {
        return isShutOut || session.isEnded();
    }

    /** False if the session was rejected or has ended. */
    boolean attach() {
        await(session::isEstablished);
        return !isOver();
    }

    /** Moves what can move without waiting. */
    void poll() {
        int polls = 0;
        while (requests.work() + connection.poll() > 0 && !isShutOut) {
            polls++;
            Violation.require(polls < MOST_POLLS, "a session comes to rest", this::toString);
        }
        Session known = shard.engine().venue().sessions().get(session.sessionId());
        if (session.isEstablished() && known != null && known.nextReportSeq() == session.nextReportSeq()) {
            faultsWhenComplete = faults();
        }
    }

    /** Counts what can take a report from a client that reads. */
    private long faults() {
        return venue.network().lost() + shard.elections();
    }

    @Override
    public void onDetached() {
        faultsWhenComplete = -1;
    }

    private void await(BooleanSupplier condition) {
        poll();
        for (int polls = 0; !condition.getAsBoolean() && !isOver(); polls++) {
            Violation.require(polls < MOST_POLLS, ANSWERS, this::toString);
            venue.pass(session.config().retryAfter());
            poll();
        }
    }

    RequestOutcome ask(ToLongFunction<ExchangeSession> writer) {
        var outcome = requests.submit(() -> writer.applyAsLong(session));
        await(outcome::isDone);
        requests.abandon();
        return RequestClient.outcomeOf(outcome);
    }

    /** Waits until nothing is in flight, and compares its numbers with the engine's. */
    void settle() {
        await(() -> session.isEstablished()
                && session.unacknowledged() == 0
                && shard.engine().venue().sessions().get(session.sessionId()) != null
                && session.nextReportSeq() == shard.engine().nextReportSeq(session.sessionId()));
        if (!isOver()) {
            long expected =
                    shard.engine().venue().sessions().get(session.sessionId()).nextClientSeq();
            Violation.require(expected == session.nextClientSeq(), ONCE, () -> this + " is not at command " + expected);
        }
    }

    @Override
    public void onReport(ReportHeaderDecoder header) {
        long seq = header.reportSeq();
        Violation.require(nextReportSeq == 0 || seq == nextReportSeq, ONCE, () -> this + " got report " + seq);
        nextReportSeq = seq + 1;
    }

    @Override
    public void onReportsLost(long fromReportSeq, long next) {
        Violation.require(
                faultsWhenComplete != faults(),
                CompleteReports.COMPLETE,
                () -> this + " has lost the reports from " + fromReportSeq + " without a fault");
        venue.counts().outcome("session told of lost reports");
        nextReportSeq = next;
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public String toString() {
        return session.config().participant() + "/" + session.config().session() + " on " + shard;
    }
}
