package org.tallystick.gateway.fix.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRoute;
import org.tallystick.gateway.fix.message.Outgoing;
import org.tallystick.gateway.fix.reader.MissedReports;
import org.tallystick.gateway.fix.reader.ParticipantViews;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

/** Writes a session's messages as fast as its client reads: first those that it asks for again, then the new ones. */
final class FixOutbox {
    /** While so many wait, the session's input does. */
    private static final int MOST_RESENDS = 8;

    /** Messages of one session in a round of the gateway. */
    private static final int TURN = 512;

    /** A search of the history takes no further run once it is for so many reports, which are then all in memory. */
    private static final int SEARCHED = 16_384;

    private final FixServices services;
    private final FixSocket socket;
    private final FixLogon logon;
    private final int participantId;
    private final FixBody compIds;
    private final FixRoute route;
    private final ReportDetails details;
    private final ExchangeSession session;
    private final BiConsumer<String, String> onLoss;
    private final Delivery live;
    private final Deque<Delivery> resends = new ArrayDeque<>();
    private long lastNumber;
    private long writtenNs = System.nanoTime();

    /** {@code onLoss} receives the headline and the text of a News(35=B) message when reports may be missing. */
    FixOutbox(
            FixServices services,
            FixSocket socket,
            FixLogon logon,
            int participantId,
            ReportDetails details,
            ExchangeSession session,
            BiConsumer<String, String> onLoss) {
        this.services = services;
        this.socket = socket;
        this.logon = logon;
        compIds = new FixBody("").add(SenderCompID.FIELD, FixFields.COMP_ID).add(TargetCompID.FIELD, logon.compId());
        route = FixRoute.ofLogon(logon.message().getHeader());
        this.details = details;
        this.session = session;
        this.onLoss = onLoss;
        this.participantId = participantId;
        live = new Delivery(0, Long.MAX_VALUE, false);
    }

    /** Runs that are written in their order. */
    private final class Delivery {
        private final Deque<MessageRun> runs = new ArrayDeque<>();
        private final long begin;
        private final long last;
        private final boolean isResend;
        private long bytes;
        private long foundBytes;

        /** Within the first run; 0 at its beginning. */
        private long next;

        /** The first number of the gap that is being skipped; 0 outside one. */
        private long gapBegin;

        private long gapEnd;
        private final Map<MessageRun, MissedReports.Gap> gaps = new IdentityHashMap<>();
        private final LabelSearch labels = new LabelSearch(services, participantId);
        private final FillSearch fills = details.fillSearches().get();
        private CompletableFuture<String> search;

        Delivery(long begin, long last, boolean isResend) {
            this.begin = begin;
            this.last = last;
            this.isResend = isResend;
        }

        void add(MessageRun run) {
            runs.add(run);
            bytes += run.memoryBytes();
        }

        boolean isReady() {
            return hasMessages()
                    && (!(runs.peek().at(nextNumber()) instanceof ExchangeReport report) || isComplete(report));
        }

        private boolean isComplete(ExchangeReport report) {
            return details.routes().isDone(report) && fills.isDone(report, this::waiting, 0) && labels.isDone(report);
        }

        private Stream<ExchangeReport> waiting() {
            return runs.stream()
                    .filter(run -> run.messages() != null)
                    .flatMap(run -> run.messages().stream())
                    .filter(ExchangeReport.class::isInstance)
                    .map(ExchangeReport.class::cast);
        }

        private long nextNumber() {
            return Math.max(next, Math.max(begin, runs.peek().first()));
        }

        /** Whether the first run has its messages. One search of the history serves many runs that lack theirs. */
        private boolean hasMessages() {
            if (runs.isEmpty() || runs.peek().messages() != null) {
                return !runs.isEmpty();
            }
            if (search == null) {
                List<MissedReports.Gap> wanted = new ArrayList<>();
                long numbers = 0;
                for (MessageRun run : runs) {
                    if (run.messages() == null && numbers < SEARCHED) {
                        numbers += run.count();
                        gaps.put(
                                run,
                                new MissedReports.Gap(
                                        run.fromPosition(), run.toPosition(), run.count(), run.isExact()));
                        wanted.add(gaps.get(run));
                    }
                }
                MissedReports missed =
                        new MissedReports(participantId, logon.isDropCopy() ? 0 : session.sessionId(), wanted);
                // A reset ends the chance to ask again.
                boolean mayReadStream = details.period().expectsResets();
                search = services.views().submit(participantId, () -> missed.read(services.views(), mayReadStream));
            }
            if (search.isCompletedExceptionally() && searchesAgain()) {
                gaps.clear();
                search = null;
                return false;
            }
            if (search.isDone()) {
                fill();
            }
            return search == null;
        }

        /** A drop copy has nothing to send without a feed process, so it waits for one. Only a long search is given up. */
        private boolean searchesAgain() {
            return logon.isDropCopy()
                    && (runs.peek().isExact() || !ParticipantViews.TOO_SLOW.equals(ParticipantViews.failureOf(search)));
        }

        private void fill() {
            String problem = search.isCompletedExceptionally() ? ParticipantViews.failureOf(search) : search.join();
            long first = Math.max(begin, runs.peek().first());
            List<MessageRun> all = List.copyOf(runs);
            long missingEnd = first;
            runs.clear();
            bytes = 0;
            for (MessageRun run : all) {
                MissedReports.Gap gap = gaps.get(run);
                // What a search has found before it failed is not the end of the gap, but better than nothing.
                MessageRun filled = gap == null ? run : run.withFound(gap.found(), begin);
                if (gap != null) {
                    gap.found().forEach(services.lists().reference::label);
                    services.metrics()
                            .count(
                                    FixMetrics.Counted.REPORTS_RECOVERED,
                                    filled.messages().size());
                    foundBytes += filled.memoryBytes();
                    missingEnd = run.end();
                }
                add(filled);
            }
            gaps.clear();
            search = null;
            if (problem != null) {
                onLoss.accept(
                        "Reports may be missing",
                        "Reports among the messages " + first + " to " + Math.min(last, missingEnd - 1)
                                + " may be missing: " + problem + ".");
            }
        }

        /** Writes a message, or skips numbers without one. */
        void step(long nowMs) {
            MessageRun run = runs.peek();
            long number = nextNumber();
            long end = Math.min(run.end(), last == Long.MAX_VALUE ? last : last + 1);
            Outgoing message = run.at(number);
            FixBody body =
                    message instanceof ExchangeReport report ? details.writer().write(report) : (FixBody) message;
            next = message == null ? Math.min(end, run.firstMessage()) : number + 1;
            if (body == null && message != null && !isResend && run.isExact()) {
                // The exchange has given this report a number, and a gap fill is only for resends.
                endGap(nowMs);
                write(new FixBody(MsgType.HEARTBEAT), number, -1, false, nowMs);
            } else if (body == null) {
                gapBegin = gapBegin == 0 ? number : gapBegin;
                gapEnd = next;
            } else {
                endGap(nowMs);
                long firstMs = message instanceof ExchangeReport report ? report.timeMs() : run.timeMs();
                FixBody routed = message instanceof ExchangeReport report ? FixRoute.apply(report.route(), body) : body;
                write(routed, number, isResend ? Math.min(nowMs, firstMs) : -1, !run.isExact(), nowMs);
            }
            lastNumber = isResend ? lastNumber : next - 1;
            if (next >= end) {
                bytes -= runs.remove().memoryBytes();
                next = 0;
                if (runs.isEmpty() || !isResend) {
                    endGap(nowMs);
                }
                foundBytes = Math.min(foundBytes, bytes);
            }
        }

        private void endGap(long nowMs) {
            if (gapBegin > 0) {
                FixBody fill = new FixBody(MsgType.SEQUENCE_RESET)
                        .add(GapFillFlag.FIELD, true)
                        .add(NewSeqNo.FIELD, gapEnd);
                write(fill, gapBegin, nowMs, false, nowMs);
                gapBegin = 0;
            }
        }

        void cancel() {
            labels.cancel();
            fills.cancel();
            if (search != null) {
                search.cancel(false);
            }
        }
    }

    /** {@code firstSentMs} is negative for a message that is sent for the first time. */
    private void write(FixBody body, long number, long firstSentMs, boolean mayBeKnown, long nowMs) {
        FixBody header =
                new FixBody("").add(compIds).add(MsgSeqNum.FIELD, number).time(SendingTime.FIELD, nowMs);
        if (firstSentMs >= 0) {
            header.add(PossDupFlag.FIELD, true).time(OrigSendingTime.FIELD, firstSentMs);
            services.metrics().count(FixMetrics.Counted.MESSAGES_RESENT);
        }
        if (mayBeKnown) {
            header.add(PossResend.FIELD, true);
        }
        byte[] message = FixRoute.apply(route, body).frame(header);
        services.metrics().count(FixMetrics.Counted.MESSAGES_SENT);
        services.log().add(logon.compId(), MessageLog.OUT, message);
        socket.write(message);
    }

    void add(MessageRun run) {
        if (run.count() > 0) {
            live.add(run);
        }
    }

    /** Asks for numbers that have been written, or were given before the logon. */
    void resend(KeptMessages kept, long begin, long last) {
        Delivery resend = new Delivery(begin, last, true);
        kept.between(begin, last).forEach(resend::add);
        if (!resend.runs.isEmpty()) {
            resends.add(resend);
        }
    }

    void cancelResends() {
        resends.forEach(Delivery::cancel);
        resends.clear();
    }

    /** New messages continue while a resend waits for the history, so that the client receives heartbeats. */
    int write(long nowNs) {
        if (isEmpty()) {
            return 0;
        }
        long nowMs = System.currentTimeMillis();
        int steps = 0;
        for (; steps < TURN && socket.hasRoom(); steps++) {
            Delivery resend = resends.peek();
            if (resend != null && resend.isReady()) {
                resend.step(nowMs);
                if (resend.runs.isEmpty()) {
                    resends.remove();
                }
            } else if (live.isReady()) {
                live.step(nowMs);
            } else {
                break;
            }
            writtenNs = nowNs;
        }
        socket.flush();
        return steps;
    }

    boolean isEmpty() {
        return live.runs.isEmpty() && resends.isEmpty();
    }

    boolean hasNoResend() {
        return resends.isEmpty();
    }

    boolean takesResend() {
        return resends.size() < MOST_RESENDS;
    }

    /** The last new number that was written; 0 before the first. */
    long lastNumber() {
        return lastNumber;
    }

    long writtenNs() {
        return writtenNs;
    }

    /** Of the new messages that wait, without those from the history. */
    long newBytes() {
        return live.bytes - live.foundBytes;
    }

    long allBytes() {
        return live.bytes
                + resends.stream().mapToLong(resend -> resend.foundBytes).sum();
    }

    void close() {
        cancelResends();
        live.cancel();
    }
}
