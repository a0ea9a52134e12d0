package org.tallystick.gateway.fix.reader;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.tallystick.base.Doorbell;
import org.tallystick.base.Pulse;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.gateway.fix.message.ExchangeReport;

/** Follows the views of the participants that have a drop copy session, on one thread. */
public final class DropCopyReaders implements AutoCloseable {
    /** So many reports wait for a session at most. Beyond that its view is not read, and resumes from the history. */
    private static final int MOST_WAITING = 4096;

    /** The sockets of the views end it early. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final ExchangeEndpoint exchange;
    private final Runnable onReports;
    private final Queue<Copy> copies = new ConcurrentLinkedQueue<>();
    private final Doorbell bell = new Doorbell();
    private final Thread thread = new Thread(this::run, "fix-drop-copies");
    private volatile boolean isRunning = true;

    /** {@code onReports} is called on its thread when a copy has got reports. */
    public DropCopyReaders(ExchangeEndpoint exchange, Runnable onReports) {
        this.onReports = onReports;
        this.exchange = exchange;
        thread.setDaemon(true);
        thread.start();
    }

    /** The reports of one participant, for one session. */
    public final class Copy {
        private final int participantId;
        private final BlockingQueue<ExchangeReport> reports = new LinkedBlockingQueue<>();
        private final AtomicReference<String> notice = new AtomicReference<>();
        private volatile boolean isClosed;
        private volatile String failure;
        private MarketFeed feed;
        private long position;
        private long heardNs = System.nanoTime();
        private boolean isToldSilent;

        private Copy(int participantId, long position) {
            this.participantId = participantId;
            this.position = position;
        }

        /** Takes the next reports, if any. */
        public List<ExchangeReport> take(int most) {
            if (reports.isEmpty()) {
                return List.of();
            }
            List<ExchangeReport> next = new ArrayList<>();
            reports.drainTo(next, most);
            if (reports.size() + next.size() >= MOST_WAITING) {
                bell.ring();
            }
            return next;
        }

        /** What the client should know, once; or null. */
        public String takeNotice() {
            return notice.getAndSet(null);
        }

        /** Why it cannot continue; or null. */
        public String failure() {
            return failure;
        }

        public void close() {
            isClosed = true;
        }

        private void onReport(ExchangeReport report) {
            if (ReportCollector.isCopied(report) && report.position() >= position) {
                position = report.position() + 1;
                reports.add(report);
            }
        }

        private int poll() {
            try {
                if (feed == null) {
                    feed = ReportCollector.open(
                            new MarketFeed().takeovers(exchange.takeovers()),
                            exchange.eventStreamConfig(),
                            participantId,
                            ExchangeReport.eventSeqOf(position),
                            this::onReport);
                }
                int work = reports.size() < MOST_WAITING ? feed.poll() : 0;
                if (work > 0 && !reports.isEmpty()) {
                    onReports.run();
                }
                watch();
                return work;
            } catch (EventsPurgedException e) {
                notice.set("The history begins with event " + e.oldestSeq() + ", so earlier reports are left out.");
                position = Math.max(position + 1, ExchangeReport.positionAfter(e.oldestSeq() - 1));
                CloseHelper.close(feed);
                feed = null;
            } catch (AccessRefusedException | EventStreamException | IllegalStateException e) {
                failure = String.valueOf(e.getMessage());
            }
            return 0;
        }

        private void watch() {
            if (feed.obstacle() == null) {
                heardNs = System.nanoTime();
                isToldSilent = false;
            } else if (!isToldSilent && System.nanoTime() - heardNs >= SILENCE_NS) {
                isToldSilent = true;
                notice.set("No feed process answers. The reports will follow when one is back.");
            }
        }
    }

    /** Begins with the report at a position. */
    public Copy open(int participantId, long position) {
        Copy copy = new Copy(participantId, position);
        copies.add(copy);
        bell.ring();
        return copy;
    }

    private void run() {
        long pauseNs = PAUSE_NS;
        try (Pulse pulse = Pulse.open()) {
            while (isRunning) {
                pulse.beat(false);
                int work = 0;
                for (Copy copy : copies) {
                    if (copy.isClosed || copy.failure != null) {
                        copies.remove(copy);
                        CloseHelper.quietClose(copy.feed);
                    } else {
                        work += copy.poll();
                    }
                }
                if (copies.isEmpty()) {
                    Pulse.excuseWait();
                }
                boolean isActive = work > 0 || bell.listen().sleep(copies.isEmpty() ? SILENCE_NS : pauseNs);
                pauseNs = isActive ? PAUSE_NS : Math.min(LONGEST_PAUSE_NS, 2 * pauseNs);
            }
        }
        copies.forEach(copy -> CloseHelper.quietClose(copy.feed));
    }

    @Override
    public void close() {
        isRunning = false;
        bell.ring();
    }
}
