package org.tallystick.gateway.feed;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.LongArrayList;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.events.SessionAttachedDecoder;
import org.tallystick.codecs.events.SessionDetachedDecoder;
import org.tallystick.codecs.events.ShardTransferEndedDecoder;
import org.tallystick.codecs.feed.ReportsRequestDecoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.gateway.common.QuoteSides;
import org.tallystick.gateway.feed.Countdown.Doubt;
import org.tallystick.gateway.feed.Countdown.Entry;
import org.tallystick.gateway.feed.Countdown.Kind;

/**
 * Finds a range of one session's reports in its participant's history. It counts back through the segments, and then reads
 * them forwards. So it holds the entries of one segment at most, however long the range is.
 */
final class SessionSearch {
    private final HistorySearch history;
    private final int sessionId;
    private final long from;
    private final long to;
    private final Countdown countdown;
    private final Map<Long, Doubt> doubts = new HashMap<>();

    /** The segments that may have wanted reports, the oldest first. */
    private final Deque<Part> parts = new ArrayDeque<>();

    private final SessionAttachedDecoder attached = new SessionAttachedDecoder();
    private final SessionDetachedDecoder detached = new SessionDetachedDecoder();
    private final ShardTransferEndedDecoder transfer = new ShardTransferEndedDecoder();
    private final TradeBustReportDecoder bust = new TradeBustReportDecoder();
    private final AlertReportDecoder alert = new AlertReportDecoder();
    private final LiquidationReportDecoder liquidation = new LiquidationReportDecoder();
    private final MmpReportDecoder mmp = new MmpReportDecoder();

    private record Part(Segment segment, Countdown atEnd) {}

    SessionSearch(HistorySearch history, ReportsRequestDecoder request) {
        this.history = history;
        sessionId = request.sessionId();
        from = request.fromReportSeq();
        to = request.toReportSeq();
        countdown = new Countdown(request.knownLogPosition(), request.knownClientSeq());
    }

    /** Whether an event has shown that all wanted reports exist. */
    boolean isCounted() throws IOException {
        return history.countOf(sessionId) >= to;
    }

    /**
     * Gives the wanted reports, up to the first that the history lacks or cannot number. Such a gap may hide fills.
     *
     * @return the report number after that gap, or 0 if there is no gap
     */
    long answer(HistorySearch.Sink sink) throws IOException {
        seek(sink);
        if (!countdown.hasSettled(from) && countdown.certainFrom() > from) {
            return countdown.certainFrom();
        }
        Doubt first = doubts.values().stream()
                .filter(doubt -> doubt.from() < to && doubt.certainFrom() > Math.max(from, doubt.from()))
                .min(Comparator.comparingLong(Doubt::from))
                .orElse(new Doubt(to, 0));
        if (first.from() > from) {
            read(first.from(), sink);
        }
        return first.certainFrom();
    }

    /** Counts back to the first wanted report. The sink is notified that the search continues. */
    private void seek(HistorySearch.Sink sink) throws IOException {
        List<Segment> segments = history.segments();
        for (int i = segments.size() - 1; i >= 0 && !countdown.hasSettled(from); i--) {
            Countdown atEnd = countdown.copy();
            List<Entry> entries = entriesOf(segments.get(i));
            boolean isWanted = false;
            for (int at = entries.size() - 1; at >= 0; at--) {
                isWanted |= isWanted(countdown.pass(entries.get(at), doubts));
            }
            if (isWanted) {
                parts.push(new Part(segments.get(i), atEnd));
            }
            sink.accept(new byte[0]);
        }
        countdown.doubt(0, doubts);
    }

    private boolean isWanted(long reportSeq) {
        return reportSeq >= from && reportSeq < to;
    }

    private void read(long below, HistorySearch.Sink sink) throws IOException {
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        for (Part part : parts) {
            LongArrayList left = numbersOf(part, below);
            history.scan(part.segment, (found, ordinal) -> {
                if (!left.isEmpty() && left.getLong(left.size() - 1) == ordinal) {
                    left.removeAt(left.size() - 1);
                    found.copyTo(batch, sessionId, left.removeAt(left.size() - 1));
                }
                if (batch.size() >= History.CHUNK_LENGTH) {
                    sink.accept(batch.toByteArray());
                    batch.reset();
                }
                return true;
            });
        }
        sink.accept(batch.toByteArray());
    }

    /** The number and the ordinal of each report to give, the newest first. */
    private LongArrayList numbersOf(Part part, long below) throws IOException {
        LongArrayList numbers = new LongArrayList();
        List<Entry> entries = entriesOf(part.segment);
        Map<Long, Doubt> known = new HashMap<>();
        for (int at = entries.size() - 1; at >= 0; at--) {
            long reportSeq = part.atEnd.pass(entries.get(at), known);
            Doubt doubt = doubts.get(part.atEnd.countSeq());
            if (reportSeq >= from && reportSeq < below && (doubt == null || reportSeq >= doubt.certainFrom())) {
                numbers.addLong(reportSeq);
                numbers.addLong(entries.get(at).ordinal());
            }
        }
        return numbers;
    }

    private List<Entry> entriesOf(Segment segment) throws IOException {
        List<Entry> entries = new ArrayList<>();
        history.scan(segment, (found, ordinal) -> {
            Entry entry = found.reportHeader() == null ? ofEvent(found, ordinal) : ofReport(found, ordinal);
            return entry == null || entries.add(entry);
        });
        return entries;
    }

    /** Null where it does not concern the session. */
    private Entry ofEvent(Records event, int ordinal) {
        if (event.isCount() && event.countedSessionId() == sessionId) {
            long nextClientSeq = event.holds(attached) ? attached.nextClientSeq() : 0;
            return new Entry(Kind.COUNT, ordinal, event.seq(), nextClientSeq, event.nextReportSeq(), true);
        }
        if (event.holds(detached) && detached.sessionId() == sessionId) {
            return new Entry(Kind.DETACHED, ordinal, event.seq(), 0, 0, true);
        }
        // The event does not say which session got its ShardTransferReport.
        return event.holds(transfer) && !event.isCounted()
                ? new Entry(Kind.UNKNOWN, ordinal, event.seq(), 0, 0, false)
                : null;
    }

    private Entry ofReport(Records report, int ordinal) throws IOException {
        ReportHeaderDecoder header = report.reportHeader();
        int receiver = report.holds(bust) ? history.sessionOf(bust.orderId()) : header.sessionId();
        if (receiver != sessionId && receiver != Records.NONE) {
            return null;
        }
        Kind kind = receiver == sessionId ? kindOf(report) : Kind.UNKNOWN;
        return new Entry(kind, ordinal, header.logPosition(), header.clientSeq(), 0, report.isCounted());
    }

    private Kind kindOf(Records report) {
        ExecutionReportDecoder order = report.execution();
        if (order == null) {
            boolean isUnasked = report.holds(bust)
                    || report.holds(liquidation)
                    || report.holds(mmp)
                    || report.holds(alert) && alert.status() == AlertStatus.TRIGGERED;
            return isUnasked ? Kind.REPORT : Kind.ANSWER;
        }
        if (QuoteSides.isInQuoteReport(order)) {
            return Kind.QUOTE_SIDE;
        }
        boolean isAnswer = order.execType() == ExecType.NEW
                || order.execType() == ExecType.REJECTED
                || order.cancelReason() == CancelReason.MASS_CANCEL
                || HistoryReports.answersChange(order);
        return isAnswer ? Kind.ANSWER : Kind.REPORT;
    }
}
