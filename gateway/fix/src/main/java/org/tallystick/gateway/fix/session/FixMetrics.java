package org.tallystick.gateway.fix.session;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.tallystick.metrics.Metrics;

/** What the gateway counts. For its thread. */
public final class FixMetrics {
    /** A counter, with its help. */
    public enum Counted {
        LOGONS("Logons that were accepted"),
        LOGONS_REFUSED("Connections that ended without a session"),
        MESSAGES_RECEIVED("Messages of clients"),
        MESSAGES_SENT("Messages to clients, resent ones included"),
        MESSAGES_RESENT("Messages that were sent again"),
        MESSAGES_GARBLED("Runs of bytes that were not a message"),
        REQUESTS_REFUSED("Requests that the gateway itself rejected"),
        REPORTS_RECOVERED("Reports that came from the history, because the ring had dropped them"),
        RECOVERIES_FAILED("Searches of the history that may have missed reports"),
        SLOW_CLIENTS("Sessions that were closed because they did not read");

        private final String help;

        Counted(String help) {
            this.help = help;
        }
    }

    private final long[] counts = new long[Counted.values().length];

    void count(Counted counter) {
        count(counter, 1);
    }

    void count(Counted counter, long more) {
        counts[counter.ordinal()] += more;
    }

    Metrics read(Collection<FixSession> sessions, int logons, boolean isConnected) {
        Metrics metrics = new Metrics("fix");
        for (Counted counter : Counted.values()) {
            metrics.add(counter.name().toLowerCase(Locale.ROOT) + "_total", counter.help, counts[counter.ordinal()]);
        }
        Function<FixSession, List<String>> label = session -> List.of("session", session.logon.key());
        return metrics.add("exchange_connected", "1 while connected to the exchange", isConnected ? 1 : 0)
                .add("sessions", "Sessions of this gateway", sessions.size())
                .add("logons_pending", "Connections that have no session yet", logons)
                .addEach("session_next_in", "Next expected MsgSeqNum", sessions, FixSession::nextIn, label)
                .addEach("session_next_out", "MsgSeqNum of the next new message", sessions, FixSession::nextOut, label)
                .addEach("session_backlog_bytes", "Size of unsent messages", sessions, FixSession::backlogBytes, label);
    }
}
