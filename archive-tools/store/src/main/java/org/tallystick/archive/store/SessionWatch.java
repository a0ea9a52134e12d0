package org.tallystick.archive.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.base.Daemons;

/**
 * Ends work that waits for a lost PostgreSQL session. Keep-alives do not suffice: the kernel sends none while data is
 * unacknowledged, and retransmits for 15 minutes. A timeout would also end an index that takes long.
 */
final class SessionWatch {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** One failed login may only show a busy server. */
    private static final int LOST_AFTER_CHECKS = 2;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, Daemons.named("store-watch"));
    private final Supplier<PostgresSession> session;
    private final long intervalMs;

    /** Watches the session that the supplier has at the time, which is null before the first connection. */
    SessionWatch(Supplier<PostgresSession> session, Duration interval) {
        this.session = session;
        intervalMs = interval.toMillis();
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(intervalMs, TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /** Does the work on the calling thread, and checks the session after each interval that the work lasts. */
    void during(RowStore.Work work) throws SQLException {
        Check check = new Check();
        Future<?> checks = timer.scheduleWithFixedDelay(check, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        try {
            work.run();
        } catch (SQLException e) {
            throw check.failures >= LOST_AFTER_CHECKS
                    ? new SQLException("the server does not answer, or has ended the session", "08006", e)
                    : e;
        } finally {
            checks.cancel(false);
        }
    }

    private final class Check implements Runnable {
        private volatile int failures;

        @Override
        public void run() {
            PostgresSession watched = session.get();
            failures = watched != null && watched.isLost() ? failures + 1 : 0;
            if (failures >= LOST_AFTER_CHECKS) {
                try {
                    watched.connection().abort(Runnable::run);
                } catch (SQLException e) {
                    throw new IllegalStateException("the connection cannot be aborted", e);
                }
            }
        }
    }
}
