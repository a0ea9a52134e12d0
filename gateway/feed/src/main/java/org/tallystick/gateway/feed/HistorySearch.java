package org.tallystick.gateway.feed;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.gateway.feed.Records.Chain;
import org.tallystick.gateway.feed.SegmentFilter.Zone;

/** Reads one participant's history for one request, on the thread of its session. */
final class HistorySearch {
    /** Records that one search for an order reads at most. */
    private static final int MOST_RECORDS = 100_000;

    /** Segments, from the newest back, in which an order is looked for: 128 GiB of the participant's reports. */
    private static final int MOST_SEGMENTS = 4_096;

    private final ParticipantHistory history;
    private final List<Segment> segments;
    private final long firstSeq;
    private final long salt;
    private final Records record = new Records();

    // Of the reading of the past.
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private long batchSeq;
    private long reportSeq;
    private Segment reading;
    private boolean isAtState;

    // Of a walk.
    private int recordsLeft;
    private byte[] taken;

    /** Takes records that end with all of their last event. */
    @FunctionalInterface
    interface Sink {
        void accept(byte[] records) throws IOException;
    }

    HistorySearch(ParticipantHistory history, List<Segment> segments, long firstSeq, long salt) {
        this.history = history;
        this.segments = segments;
        this.firstSeq = firstSeq;
        this.salt = salt;
    }

    /** The first event that the history covers. */
    long firstSeq() {
        return firstSeq;
    }

    /** The oldest first. */
    List<Segment> segments() {
        return segments;
    }

    /** Visits all records of a segment, each with its ordinal in place of an offset. Throws at damage. */
    void scan(Segment segment, Segment.Visitor visitor) throws IOException {
        long length = history.lengthOf(segment);
        MutableInteger ordinal = new MutableInteger();
        int end = segment.scan((found, offset) -> visitor.visit(found, ordinal.getAndIncrement()));
        if (end < length) {
            throw segment.damageAt(end);
        }
    }

    /** The last report number that an event has stated as a session's next; 0 for none. */
    long countOf(int sessionId) throws IOException {
        return walk(Chain.TEXT, Chain.keyOfSession(sessionId, salt), bytes -> true) == null
                ? 0
                : record.nextReportSeq();
    }

    /** The session that entered an order; {@link Records#NONE} if the history does not show it. */
    int sessionOf(long orderId) throws IOException {
        return walk(Chain.ORDER_ID, Chain.ORDER_ID.key(orderId, salt), bytes -> record.execution() != null) == null
                ? Records.NONE
                : record.reportHeader().sessionId();
    }

    /** Whether it has all that a request wants of the past before a snapshot. */
    boolean covers(ReaderRequestDecoder request, ServedMarket.Cut state) throws IOException {
        if (request.fromSeq() >= firstSeq || request.fromReportSeq() > state.reportSeq()) {
            return true;
        }
        if (request.fromReportSeq() == 0) {
            return false;
        }
        reportSeq = 0;
        for (int i = 0; i < segments.size() && reportSeq == 0; i++) {
            Segment segment = segments.get(i);
            long length = history.lengthOf(segment);
            int end = segment.scan((found, offset) -> {
                reportSeq = found.reportSeq();
                return reportSeq == 0;
            });
            if (reportSeq == 0 && end < length) {
                throw segment.damageAt(end);
            }
        }
        return reportSeq > 0 && reportSeq <= request.fromReportSeq();
    }

    /** Gives the wanted records up to a snapshot. Throws where a report is missing. */
    void readPast(ReaderRequestDecoder request, ServedMarket.Cut state, Sink sink) throws IOException {
        int first = 0;
        while (first + 1 < segments.size() && isBefore(segments.get(first + 1), request)) {
            first++;
        }
        reportSeq = segments.isEmpty() ? 0 : segments.get(first).firstReportSeq() - 1;
        for (Segment segment : segments.subList(first, segments.size())) {
            reading = segment;
            long length = history.lengthOf(segment);
            int end = segment.scan((found, offset) -> {
                isAtState = found.seq() > state.seq();
                return !isAtState && take(found, request, sink);
            });
            if (isAtState) {
                break;
            }
            if (end < length) {
                throw segment.damageAt(end);
            }
            if (batch.size() == 0) {
                // Notifies the reader that the search continues.
                sink.accept(new byte[0]);
            }
        }
        if (state.reportSeq() != ServedMarket.Cut.UNCOUNTED
                && reportSeq != state.reportSeq()
                && (reportSeq > 0 || firstSeq == 1)) {
            throw new DamageException(null, "it ends with report " + reportSeq + " of " + state.reportSeq());
        }
        sink.accept(batch.toByteArray());
    }

    /** The segment before the wanted report may end with a liquidation, which is wanted too. */
    private static boolean isBefore(Segment segment, ReaderRequestDecoder request) {
        return segment.firstSeq() <= request.fromSeq()
                || segment.firstReportSeq() > 1 && segment.firstReportSeq() < request.fromReportSeq();
    }

    private boolean take(Records found, ReaderRequestDecoder request, Sink sink) throws IOException {
        long number = found.reportSeq();
        if (number > 0 && reportSeq > 0 && number != reportSeq + 1) {
            throw new DamageException(
                    reading, "report " + number + " follows report " + reportSeq + " in " + reading.file());
        }
        reportSeq = number > 0 ? number : reportSeq;
        if (found.seq() >= request.fromSeq() && found.isFrom(request.fromReportSeq())) {
            if (batch.size() >= History.CHUNK_LENGTH && found.seq() != batchSeq) {
                sink.accept(batch.toByteArray());
                batch.reset();
            }
            batchSeq = found.seq();
            found.copyTo(batch);
        }
        return true;
    }

    /** The records of the order that a request names, the oldest first. Null where older history might have it, or more of it. */
    Deque<byte[]> order(ReaderRequestDecoder request) throws IOException {
        Deque<byte[]> found = new ArrayDeque<>();
        long orderId = request.orderId();
        if (orderId == ReaderRequestDecoder.orderIdNullValue()) {
            boolean hasNumber = request.clOrdId() != ReaderRequestDecoder.clOrdIdNullValue();
            long key = hasNumber
                    ? Chain.CL_ORD_ID.key(request.clOrdId(), salt)
                    : Chain.keyOfText(
                            request.buffer(), request.offset() + ReaderRequestDecoder.clOrdTextEncodingOffset(), salt);
            byte[] named = walk(hasNumber ? Chain.CL_ORD_ID : Chain.TEXT, key, bytes -> isOfAccount(request));
            if (named == null) {
                return isWhole() ? found : null;
            }
            if (record.execution().execType() == ExecType.REJECTED) {
                found.add(named);
                return found;
            }
            orderId = record.execution().orderId();
        }
        byte[] first = walk(Chain.ORDER_ID, Chain.ORDER_ID.key(orderId, salt), bytes -> {
            found.addFirst(bytes);
            return record.execution() != null && record.execution().execType() == ExecType.NEW;
        });
        if (first != null && !isOfAccount(request)) {
            found.clear();
        }
        return first != null || isWhole() || found.size() == MOST_RECORDS ? found : null;
    }

    private boolean isOfAccount(ReaderRequestDecoder request) {
        return request.accountId() == 0 || record.execution().accountId() == request.accountId();
    }

    private boolean isWhole() {
        return firstSeq == 1 && segments.size() <= MOST_SEGMENTS;
    }

    /** Visits the records with a key from the newest back, and returns the first that the test takes; else null. */
    private byte[] walk(Chain chain, long key, Predicate<byte[]> isLast) throws IOException {
        recordsLeft = MOST_RECORDS;
        taken = null;
        for (int i = segments.size() - 1; i >= Math.max(0, segments.size() - MOST_SEGMENTS) && isWalking(); i--) {
            Segment segment = segments.get(i);
            Optional<List<Zone>> zones = history.find(segment, key);
            OptionalInt newest = zones.isPresent() ? OptionalInt.empty() : new SegmentIndex(segment).find(key);
            if (newest.isEmpty()) {
                walkZones(
                        segment,
                        zones.isPresent() ? zones.get() : SegmentFilter.rebuild(segment, salt, key),
                        chain,
                        key,
                        isLast);
            } else if (newest.getAsInt() != Records.NONE) {
                walkChain(segment, newest.getAsInt(), chain, key, isLast);
            }
        }
        return taken;
    }

    private boolean isWalking() {
        return taken == null && recordsLeft > 0;
    }

    private void offer(byte[] bytes, Predicate<byte[]> isLast) {
        recordsLeft--;
        record.wrap(new UnsafeBuffer(bytes), 0);
        taken = isLast.test(bytes) ? bytes : null;
    }

    private void walkZones(Segment segment, List<Zone> zones, Chain chain, long key, Predicate<byte[]> isLast)
            throws IOException {
        Deque<byte[]> matches = new ArrayDeque<>();
        for (int i = 0; i < zones.size() && isWalking(); i++) {
            Zone zone = zones.get(i);
            int end = segment.scan(
                    zone.begin(),
                    zone.end(),
                    (found, offset) -> found.key(chain, salt) != key || matches.add(found.bytes()));
            if (end < zone.end()) {
                throw segment.damageAt(end);
            }
            while (!matches.isEmpty() && isWalking()) {
                offer(matches.removeLast(), isLast);
            }
        }
    }

    private void walkChain(Segment segment, int newest, Chain chain, long key, Predicate<byte[]> isLast)
            throws IOException {
        try (FileChannel channel = FileChannel.open(segment.file())) {
            for (int offset = newest; offset != Records.NONE && isWalking(); offset = record.previous(chain)) {
                ByteBuffer bytes = Segment.read(channel, Math.max(0, offset), Records.MAX_LENGTH);
                if (!record.wrap(new UnsafeBuffer(bytes.array()), 0).isWhole(bytes.limit())
                        || record.key(chain, salt) != key) {
                    throw segment.damageAt(offset);
                }
                offer(record.bytes(), isLast);
            }
        }
    }
}
