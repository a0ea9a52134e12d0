package org.tallystick.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.GapReader;

/** The sessions of a connection that recover reports, and where they get them. */
final class Recoveries implements AutoCloseable {
    /** Others wait, because a feed process and a gateway limit the connections of one key. */
    private static final int MAX_ACTIVE = 4;

    /** Gives null if there is no history. */
    Supplier<EventStreamConfig> source = () -> null;

    /** False if the feed processes of the source are only addresses at which one might run. */
    BooleanSupplier isExpected = () -> true;

    Duration timeout = ExchangeConnection.DEFAULT_RECOVERY_TIMEOUT;

    private final List<ReportRecovery> running = new ArrayList<>();

    private final Takeovers seen;

    Recoveries(Takeovers seen) {
        this.seen = seen;
    }

    /** Returns null if there is no history to ask. */
    ReportRecovery begin(ReportDelivery session, long fromReportSeq) {
        EventStreamConfig config = usableHistory();
        return config == null ? null : add(session, fromReportSeq, config);
    }

    /** Returns a paused recovery, with or without a history. */
    ReportRecovery defer(ReportDelivery session, long fromReportSeq) {
        return add(session, fromReportSeq, usableHistory()).pause();
    }

    private ReportRecovery add(ReportDelivery session, long fromReportSeq, EventStreamConfig config) {
        ReportRecovery recovery =
                new ReportRecovery(session, fromReportSeq, to -> config == null ? null : open(config, session, to));
        running.add(recovery);
        return recovery;
    }

    private EventStreamConfig usableHistory() {
        EventStreamConfig config = timeout.isZero() ? null : history();
        return config == null || config.feeds().isEmpty() ? null : config;
    }

    private EventStreamConfig history() {
        try {
            return source.get();
        } catch (UnsupportedOperationException e) {
            // A program's own endpoint may offer nothing but connections.
            return null;
        }
    }

    private GapReader open(EventStreamConfig config, GapReader.Gap gap, long to) {
        try {
            return new GapReader(config, isExpected.getAsBoolean(), timeout, gap, to, seen);
        } catch (IllegalArgumentException e) {
            // The file of trusted certificates has become unreadable.
            return null;
        }
    }

    int poll() {
        if (running.isEmpty()) {
            return 0;
        }
        running.removeIf(ReportRecovery::isClosed);
        int work = 0;
        for (int i = 0; i < Math.min(running.size(), MAX_ACTIVE); i++) {
            work += running.get(i).poll();
        }
        return work;
    }

    @Override
    public void close() {
        running.forEach(ReportRecovery::close);
    }
}
