package org.tallystick.client.transport;

import java.io.IOException;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.feed.ReportsRequestEncoder;

/** Recovers one gap in a session's reports by asking the feed processes in turn. Never blocks. */
@InternalApi
public final class GapReader implements AutoCloseable {
    /** The result of {@link #poll} while no report is available yet. */
    public static final long NOT_YET = 0;

    private static final int RECORD = OwnRecordDecoder.BLOCK_LENGTH;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final Duration SILENCE = Duration.ofSeconds(5);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A pause of the program counts as no more than this. */
    private static final long LONGEST_STEP_NS = TimeUnit.SECONDS.toNanos(1);

    private final FeedRoutes routes;
    private final long timeoutNs;
    private final Gap gap;
    private final long to;
    private final UnsafeBuffer records = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReportHeaderDecoder reportHeader = new ReportHeaderDecoder();
    private ReaderLink link;
    private int at;

    /** No history has the reports below this number. */
    private long floor;

    private long uncoveredBelow;

    // Of the present round over all feed processes.
    private int failures;
    private boolean isAnyBehind;

    // Of the histories that begin too late.
    private boolean isAnyGone;
    private long leastGone;

    /** Whether the exchange has feed processes, so that their silence is an outage. */
    private boolean isExpected;

    private boolean hasBeenAnswered;
    private String failure;
    private long waitedNs;
    private long polledNs = System.nanoTime();
    private long attemptNs = polledNs;

    /** The session whose reports are missing. */
    public interface Gap {
        /** Writes the session's id, and how far the session is known to have got, into the request. */
        void describe(ReportsRequestEncoder request);

        /**
         * Called if a feed process has no event yet that counts the session's reports up to {@code toReportSeq}.
         * Attaching the session again produces such an event.
         */
        void onUncounted(long toReportSeq);

        /** Called before the rest of the gap is given up although no history has said that it lacks those reports. */
        void onUnanswered();
    }

    /**
     * Creates a reader of the reports numbered below {@code to}, which gives up after a timeout without a report. Unless
     * a feed process {@code isExpected}, the reader also gives up after one round without any answer.
     */
    public GapReader(EventStreamConfig config, boolean isExpected, Duration timeout, Gap gap, long to, Takeovers seen) {
        this.isExpected = isExpected;
        routes = new FeedRoutes(config.timeout(SILENCE), new SiteCheck(seen));
        timeoutNs = timeout.toNanos();
        this.gap = gap;
        this.to = to;
        leastGone = to;
    }

    /** Returns the first report number after the gap. */
    public long end() {
        return to;
    }

    /**
     * Returns the report number below which lost reports are covered by no feed process's history. Any later lost
     * report was skipped by a history that does cover the number.
     */
    public long uncoveredBelow() {
        return uncoveredBelow;
    }

    /** Returns why the last feed process has failed, if all have failed since the last report; otherwise null. */
    public String failure() {
        return failure;
    }

    /**
     * Returns the first report number from {@code from} on that is not lost, or {@link #NOT_YET}. Unless that number is
     * the {@link #end}, {@link #take} returns the report.
     */
    public long poll(long from) {
        try {
            if (at == records.capacity() && floor < to) {
                receive(Math.max(from, floor));
            }
            return at < records.capacity() ? peek(from) : floor < to ? NOT_YET : to;
        } catch (AccessRefusedException e) {
            // Another feed process may know the key.
            onFailure(new IOException(e));
        } catch (IOException e) {
            onFailure(e);
        }
        return NOT_YET;
    }

    /** Consumes and returns the report that {@link #poll} found. The buffer is valid until the next poll. */
    public DirectBuffer take() {
        at += RECORD + report.capacity();
        failure = null;
        waitedNs = 0;
        return report;
    }

    private long peek(long from) throws IOException {
        int left = records.capacity() - at;
        int length = left < RECORD ? 0 : records.getInt(at, ByteOrder.LITTLE_ENDIAN);
        if (length < RECORD + HEADER + ReportHeaderDecoder.ENCODED_LENGTH || length > left) {
            throw new IOException("a record is cut off");
        }
        report.wrap(records, at + RECORD, length - RECORD);
        long reportSeq = reportHeader.wrap(report, HEADER).reportSeq();
        if (reportSeq < from
                || reportSeq >= to
                || HEADER + header.wrap(report, 0).blockLength() > report.capacity()) {
            throw new IOException("it has sent a report that was not asked for");
        }
        return reportSeq;
    }

    private void receive(long from) throws IOException {
        long nowNs = System.nanoTime();
        waitedNs += Math.min(nowNs - polledNs, LONGEST_STEP_NS);
        polledNs = nowNs;
        if (waitedNs > timeoutNs) {
            close();
            giveUp(Objects.requireNonNullElse(failure, routes.current() + ": no report within the time"));
        } else if (link != null) {
            onFrame(link.poll(), from);
        } else if (nowNs - attemptNs >= 0) {
            link = routes.open(request(from));
        }
    }

    private ReaderRequestEncoder request(long from) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[ReportsRequestEncoder.BLOCK_LENGTH]);
        gap.describe(new ReportsRequestEncoder()
                .wrap(bytes, 0)
                .kind(ReaderRequestKind.REPORTS)
                .clientVersion(Rules.NEWEST.schemaVersion())
                .fromReportSeq(from)
                .toReportSeq(to));
        return new ReaderRequestEncoder().wrap(bytes, 0);
    }

    private void onFrame(ReaderFrame kind, long from) throws IOException {
        if (kind == null) {
            return;
        }
        hasBeenAnswered = true;
        if (kind == ReaderFrame.PAST) {
            records.wrap(link.payload(), 0, link.payload().capacity());
            at = 0;
        } else if (kind == ReaderFrame.END) {
            floor = to;
        } else if (kind == ReaderFrame.GONE && link.payload().capacity() >= Long.BYTES) {
            leastGone = Math.min(leastGone, Math.max(from + 1, link.payload().getLong(0, ByteOrder.LITTLE_ENDIAN)));
            isAnyGone = true;
            throw new IOException("its history begins later");
        } else {
            isAnyBehind = true;
            gap.onUncounted(to);
            throw new IOException("it does not have these reports yet");
        }
    }

    private void onFailure(IOException cause) {
        close();
        failures++;
        isExpected &= !(cause instanceof GatewayFailure known && known.kind == GatewayFailure.Kind.NO_HISTORY);
        String why = routes.current() + ": " + cause.getMessage();
        if (routes.onFailure(cause) != null) {
            giveUp(why);
        } else if (failures >= routes.count()) {
            if (!isAnyBehind && (isAnyGone || !isExpected && !hasBeenAnswered)) {
                skipToShortHistory();
            } else {
                failure = why;
                attemptNs = System.nanoTime() + PAUSE_NS;
            }
            failures = 0;
            isAnyBehind = false;
        }
    }

    private void giveUp(String why) {
        if (!isAnyGone) {
            failure = why;
            gap.onUnanswered();
        }
        skipToShortHistory();
    }

    /** Gives up the reports before the longest history that it knows of, or else all. */
    private void skipToShortHistory() {
        floor = leastGone;
        uncoveredBelow = floor;
        leastGone = to;
        isAnyGone = false;
        waitedNs = 0;
    }

    @Override
    public void close() {
        CloseHelper.close(link);
        link = null;
        at = records.capacity();
    }
}
