package org.tallystick.gateway.fix.session;

import java.util.Collection;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** What the gateway counts. For its thread. */
public final class FixMetrics {
    /** A counter, with its help. */
    public enum Counted {
        LOGONS("Logons that were accepted"),
        LOGONS_REFUSED("Connections that ended without a session"),
        MESSAGES_RECEIVED("Messages of clients"),
        MESSAGES_SENT("Messages to clients, resent ones included"),
        MESSAGES_RESENT("Messages that were sent again"),
        MESSAGES_GARBLED("Runs of bytes that were no message"),
        REQUESTS_REFUSED("Requests that the gateway itself refused"),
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

    /** In the text format of Prometheus. */
    String text(Collection<FixSession> sessions, int logons, boolean isConnected) {
        StringBuilder out = new StringBuilder();
        for (Counted counter : Counted.values()) {
            add(
                    out,
                    counter.name().toLowerCase(Locale.ROOT) + "_total",
                    "counter",
                    counter.help,
                    counts[counter.ordinal()]);
        }
        add(out, "exchange_connected", "gauge", "1 while the gateway has the exchange", isConnected ? 1 : 0);
        add(out, "sessions", "gauge", "Sessions of this gateway", sessions.size());
        add(out, "logons_pending", "gauge", "Connections that have no session yet", logons);
        add(out, sessions, "session_next_in", "The MsgSeqNum that the gateway expects", FixSession::nextIn);
        add(out, sessions, "session_next_out", "The MsgSeqNum of the next new message", FixSession::nextOut);
        add(
                out,
                sessions,
                "session_backlog_bytes",
                "Memory of the messages that wait for the client",
                FixSession::backlogBytes);
        return out.toString();
    }

    private static String begin(StringBuilder out, String name, String type, String help) {
        String full = "tallystick_fix_" + name;
        out.append("# HELP %1$s %2$s\n# TYPE %1$s %3$s\n".formatted(full, help, type));
        return full;
    }

    private static void add(StringBuilder out, String name, String type, String help, long value) {
        String full = begin(out, name, type, help);
        out.append(full).append(' ').append(value).append('\n');
    }

    private static void add(
            StringBuilder out,
            Collection<FixSession> sessions,
            String name,
            String help,
            ToLongFunction<FixSession> value) {
        String full = begin(out, name, "gauge", help);
        for (FixSession session : sessions) {
            String label = session.logon.key().replace("\\", "\\\\").replace("\"", "\\\"");
            out.append(full)
                    .append("{session=\"")
                    .append(label)
                    .append("\"} ")
                    .append(value.applyAsLong(session))
                    .append('\n');
        }
    }
}
