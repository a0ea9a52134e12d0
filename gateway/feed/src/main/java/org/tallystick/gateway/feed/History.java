package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.schema.WireMessage;

/** The past reports and money events of all participants, each in a folder of its own. The feed's thread appends to it. */
final class History {
    static final int SEGMENT_LENGTH = 32 << 20;

    /** Bytes that are written or read at a time. */
    static final int CHUNK_LENGTH = 64 << 10;

    /** An index of so few keys stays in memory even where that is short. */
    static final int FEW_KEYS = 1 << 10;

    /** Keys of all indexes in memory, at about 32 bytes each. Beyond that, segments are ended early. */
    private static final int MOST_KEYS = 1 << 21;

    /** In a participant's folder: the first event that it still covers, once older segments were removed. */
    private static final String KEPT_FROM = "kept-from";

    private final FeedFolder.HistoryStart start;
    private final long stateSeq;
    private final int segmentLength;
    private final Map<Integer, ParticipantHistory> byId = new ConcurrentHashMap<>();
    private final AtomicInteger keys = new AtomicInteger();

    /** The feed goes on after the event of its state. */
    History(FeedFolder.HistoryStart start, long stateSeq, int segmentLength) {
        this.start = start;
        this.stateSeq = stateSeq;
        this.segmentLength = segmentLength;
    }

    private Path folderOf(int participantId) {
        return start.folder().resolve(Integer.toString(participantId));
    }

    /** Opens a participant's history when it is first needed. For any thread. */
    private ParticipantHistory of(int participantId) {
        ParticipantHistory open = byId.get(participantId);
        return open != null ? open : byId.computeIfAbsent(participantId, this::open);
    }

    private ParticipantHistory open(int participantId) {
        try {
            ParticipantHistory history =
                    new ParticipantHistory(folderOf(participantId), start.salt(), segmentLength, stateSeq);
            keys.addAndGet(history.keys());
            return history;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException("cannot keep the history in " + start.folder() + ": " + cause, cause);
    }

    void append(int participantId, long seq, long timeNs, int topic, DirectBuffer message) {
        try {
            keys.addAndGet(of(participantId).append(seq, timeNs, topic, message, keys.get() > MOST_KEYS));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes what is pending, and returns the files that must be forced before a state of this moment counts. */
    Collection<Path> flush() {
        List<Path> changed = new ArrayList<>();
        try {
            for (ParticipantHistory each : byId.values()) {
                each.flushInto(changed);
            }
        } catch (IOException e) {
            throw failure(e);
        }
        return changed;
    }

    /** A search in a participant's history. For any thread. */
    HistorySearch search(int participantId) throws IOException {
        ParticipantHistory history = of(participantId);
        List<Segment> segments = history.segments();
        Path keptFrom = folderOf(participantId).resolve(KEPT_FROM);
        long firstSeq = Files.exists(keptFrom)
                ? Long.parseLong(Files.readString(keptFrom).strip())
                : start.firstSeq();
        segments.removeIf(segment -> segment.firstSeq() < firstSeq);
        return new HistorySearch(history, segments, firstSeq, start.salt());
    }

    /** Removes the segments that were last written longer ago than this, but never a participant's last two. Null keeps all. */
    void expire(Duration keep) {
        if (keep == null) {
            return;
        }
        Instant oldest = Instant.now().minus(keep);
        try (Stream<Path> folders = Files.list(start.folder())) {
            for (Path folder : folders.toList()) {
                List<Segment> segments = Segment.in(folder);
                for (int i = 0; i + 2 < segments.size() && isBefore(segments.get(i), oldest); i++) {
                    FeedFolder.replace(
                            folder.resolve(KEPT_FROM),
                            (segments.get(i + 1).firstSeq() + "\n").getBytes(StandardCharsets.US_ASCII));
                    segments.get(i).delete();
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static boolean isBefore(Segment segment, Instant time) throws IOException {
        return Files.getLastModifiedTime(segment.file()).toInstant().isBefore(time);
    }

    /** What keeps all reports of a feed's drop copy. */
    DropCopyListener reportsOf(MarketFeed feed) {
        return new Reports(feed);
    }

    private final class Reports implements DropCopyListener {
        private final MarketFeed feed;
        private final UnsafeBuffer message = new UnsafeBuffer(0, 0);

        Reports(MarketFeed feed) {
            this.feed = feed;
        }

        /** A report of the drop copy has its SBE header before it. */
        private void keep(int participantId, MessageDecoderFlyweight report, int groupLength) {
            int offset = report.offset() - MessageHeaderDecoder.ENCODED_LENGTH;
            int blockLength = WireMessage.blockLength(report.buffer(), offset);
            message.wrap(report.buffer(), offset, MessageHeaderDecoder.ENCODED_LENGTH + blockLength + groupLength);
            if (participantId > 0) {
                append(participantId, feed.seq(), feed.timeNs(), 0, message);
            }
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            int group = report.offset() + ExecutionReportDecoder.BLOCK_LENGTH;
            keep(
                    participantId,
                    report,
                    report.actingVersion() < TaggedTerms.VERSION
                            ? 0
                            : WireMessage.GROUP_HEADER_LENGTH
                                    + WireMessage.groupCount(report.buffer(), group)
                                            * WireMessage.groupEntryLength(report.buffer(), group));
        }

        @Override
        public void onOrderCancelReject(int participantId, OrderCancelRejectDecoder reject) {
            keep(participantId, reject, 0);
        }

        @Override
        public void onOrderMassCancelReport(int participantId, OrderMassCancelReportDecoder report) {
            keep(participantId, report, 0);
        }

        @Override
        public void onAlertReport(int participantId, AlertReportDecoder report) {
            keep(participantId, report, 0);
        }

        @Override
        public void onMassCancelReport(int participantId, MassCancelReportDecoder report) {
            keep(participantId, report, 0);
        }

        @Override
        public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
            keep(participantId, report, 0);
        }
    }
}
