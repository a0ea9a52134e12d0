package org.tallystick.perf.remote;

import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Threading;
import org.tallystick.perf.cluster.Market;
import org.tallystick.perf.cluster.RigTerms;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;

/**
 * Measures an exchange that already runs: checks that it may trade, runs the rounds, and cancels its orders. A run that
 * something has spoiled throws, and leaves no figure. Of the {@link RigTerms}, only those of the client count.
 */
public record RemoteBenchmark(RemoteTarget target, RigTerms terms, Measurement measurement) implements Benchmark {

    /** What is measured once the checks have passed. */
    @FunctionalInterface
    public interface Measurement {
        void take(RemoteRounds rounds) throws IOException;
    }

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (RemoteExchange exchange =
                        target.exchange().threading(Threading.AUTO).driven().open();
                RemoteConnection connection = new RemoteConnection(target, exchange)) {
            notes.remark(
                    "a running exchange, reached %s as %s; its hardware, release, durability and threading are not known",
                    exchange.members().isEmpty() ? "through a binary gateway" : "directly at " + exchange.members(),
                    connection.participant);
            notes.remark("machine, commit, JVM flags and load are the client's, and all times are of its clock");
            trade(connection, notes, listener);
            notes.details().putPOJO("series", notes.series());
        } catch (AccessRefusedException e) {
            notes.discard();
            throw e.reason() == RejectReason.UNKNOWN_KEY
                    ? new IllegalStateException(
                            e.getMessage() + ". To create a participant with a key:"
                                    + RemoteConnection.commandsToAdd(RemoteTarget.SYMBOL_PREFIX),
                            e)
                    : e;
        } catch (RuntimeException e) {
            notes.discard();
            throw e;
        }
    }

    private void trade(RemoteConnection connection, BenchNotes notes, Listener listener) throws IOException {
        // A session has one client at a time. So of two runs that start together, at most one passes the checks.
        ExchangeSession lock = connection.client.attach(
                SessionConfig.of(connection.participant, RemoteConnection.sessionName(0)),
                new RemoteConnection.SessionWatch(connection));
        MarketChecks checks = new MarketChecks(connection);
        ListEndDecoder status = checks.status();
        PassiveOrders orders = checks.plan(status);
        int maxUnanswered = Market.maxUnanswered(status.ringBytesPerSession());
        int maxInFlight = maxUnanswered * terms.sessions();
        notes.remark(orders.describe());
        notes.remark("%s; at most %,d messages in flight", terms.describeRounds(), maxInFlight);
        try (RemotePeer peer = new RemotePeer(connection, orders, terms.hasBundles())) {
            peer.attach(terms.sessions(), maxUnanswered);
            connection.client.detach(lock);
            listener.onProgress("checking the book", "", 0, 0);
            if (!checks.requireEmptyBook()) {
                notes.remark("other participants' undisplayed orders, such as stops, were not visible to the check");
            }
            measurement.take(new RemoteRounds(connection, peer, terms, maxInFlight, notes, listener));
            peer.cancelOrders();
            connection.awaitNotices();
            listener.onProgress("checking the book", "", 0, 0);
            checks.instrument();
            checks.requireEmptyBook();
        } catch (IllegalStateException e) {
            throw e.getSuppressed().length == 0
                    ? e
                    : new IllegalStateException(
                            e.getMessage() + "\nThe exchange has not confirmed that the benchmark's orders are gone."
                                    + " It cancels them when it closes the connection.",
                            e);
        }
    }
}
