package org.tallystick.archive.source;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.tallystick.archive.feed.RecordedStream;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.FrameReader;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * Reads the recorded event stream of a node from any place. Checks event numbers and running hash as a client does. Each
 * transaction of a joined frame counts as a frame, in reading and in seeking.
 */
public final class EventReader implements RecordedStream.Reader {
    /** No frame was seen. */
    public static final long UNKNOWN = -1;

    private static final int FRAMES_TO_GENESIS = 64;

    private final NodeSource node;
    private final Recording recording;
    private final FrameReader reader;
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final FrameSplitter parts = new FrameSplitter();
    private Frames frames;
    private String damage;
    private long logPositionBefore;
    private long logTimeNs;
    private long logPositionBehind = UNKNOWN;
    private long engineTimeBehindNs;
    private int clockResetsBehind;

    /** Begins with the first recorded event; a {@link StorageException} if the node has no event stream. */
    public EventReader(NodeSource node, EventHandler handler) {
        this.node = node;
        this.recording = EventSkim.eventsOf(node);
        this.reader = new FrameReader(handler);
        this.frames = node.frames(recording);
        if (recording.startPosition() > 0) {
            reader.continueUnchecked(firstSeq());
        }
    }

    /** Is asked for places of the event stream, and hands over nothing. */
    public EventReader(NodeSource node) {
        this(node, (seq, topic, templateId, buffer, offset, length) -> {});
    }

    /**
     * A point between two frames of the event stream.
     *
     * @param logTimeNs of the frame before it; 0 if there is none
     * @param logPositionBefore of the frame before it; 0 if there is none
     * @param logPositionBehind of the frame after it; {@link #UNKNOWN} if there is none
     */
    public record Point(
            long position,
            long nextSeq,
            long runningHash,
            long logTimeNs,
            long logPositionBefore,
            long logPositionBehind) {}

    /** The end of a node's events. */
    public static Point end(NodeSource node) {
        return find(node, EventReader::seekEnd);
    }

    /** The point before the frame that holds an event; the end if the node does not have it yet. */
    public static Point atSeq(NodeSource node, long seq) {
        return find(node, reader -> reader.seekSeq(seq));
    }

    /** The point before the first frame of a log position, or of a later one. */
    public static Point atLogPosition(NodeSource node, long logPosition) {
        return find(node, reader -> reader.seekLogPosition(logPosition));
    }

    /** The point that {@link #seekEngineTime} finds. */
    public static Point atEngineTime(NodeSource node, long engineTimeNs) {
        return find(node, reader -> reader.seekEngineTime(engineTimeNs));
    }

    private static Point find(NodeSource node, Consumer<EventReader> seek) {
        try (EventReader at = new EventReader(node)) {
            seek.accept(at);
            return new Point(
                    at.position(),
                    at.nextSeq(),
                    at.runningHash(),
                    at.logTimeNs,
                    at.logPositionBefore,
                    at.logPositionBehind);
        }
    }

    /** Id of a node's cluster; 0 before the genesis, which only connections precede. */
    public static long clusterId(NodeSource node) {
        if (node.events() != null && node.events().startPosition() > 0) {
            return clusterIdAfterPurge(node);
        }
        Names names = new Names();
        try (EventReader reader = new EventReader(
                node, (seq, topic, templateId, buffer, offset, length) -> names.learn(templateId, buffer, offset))) {
            for (int i = 0; i < FRAMES_TO_GENESIS && names.clusterId() == 0 && reader.next(); i++) {
                // Until it is found.
            }
        }
        return names.clusterId();
    }

    private static long clusterIdAfterPurge(NodeSource node) {
        if (node.mark() != null) {
            return node.mark().clusterId();
        }
        return node.snapshots().isEmpty()
                ? 0
                : node.read(node.snapshots().get(0)).clusterId();
    }

    /** Whether two records have the same events before a log position. The running hash covers those that were purged, too. */
    public static boolean haveSameHistory(NodeSource one, NodeSource other, long logPosition) {
        try (EventReader first = new EventReader(one);
                EventReader second = new EventReader(other)) {
            first.seekLogPosition(logPosition);
            second.seekLogPosition(logPosition);
            return first.place().equals(second.place()) && first.logTimeNs == second.logTimeNs;
        }
    }

    /** Hands over only events of some topics, given as bits {@code 1 << topic}. */
    public EventReader topics(long topics) {
        reader.topics(topics);
        return this;
    }

    /** Goes to the frame that holds an event, and hands over that event first. */
    public void seekSeq(long seq) {
        seek(frame -> frame.firstSeq() + frame.count() - 1 < seq);
        reader.from(seq);
    }

    /** Seeks the event after a checkpoint, and returns the place before it in this record. */
    public Checkpoint seekAfter(Checkpoint from) {
        seekSeq(from.nextSeq());
        long begin = recording.startPosition();
        if (begin == 0 || position() != begin || reader.hasPart()) {
            return place();
        }
        // The frame before it is purged, and may have ended before padding. But its hash seeds that of the oldest
        // frame.
        try (Frames first = node.frames(recording, begin, begin + recording.mtuLength())) {
            if (!first.next()) {
                return place();
            }
            new FrameReader(EventRecord.NO_HANDLER)
                    .continueAt(from.nextSeq(), from.runningHash())
                    .open(first.buffer(), first.dataOffset(), first.dataLength());
            return from;
        } catch (EventStreamException e) {
            return place();
        }
    }

    public void seekLogPosition(long logPosition) {
        seek(frame -> frame.logPosition() < logPosition);
    }

    /** Goes to the first frame at or after an engine time, ns since the epoch. A time that a reset took back counts as that of the reset. */
    public void seekEngineTime(long engineTimeNs) {
        long reset = engineTimeNs == Long.MIN_VALUE ? 0 : lastClockReset(node, engineTimeNs - 1);
        seek(frame -> frame.logPosition() < reset || frame.engineTime() < engineTimeNs);
    }

    /** Log position of the last clock reset to this time or an earlier one; 0 if there is none. All before it is no later, whatever its date. */
    public static long lastClockReset(NodeSource node, long timeNs) {
        if (node.events() == null || timeNs == Long.MAX_VALUE) {
            return 0;
        }
        long found = 0;
        try (EventReader reader = new EventReader(node)) {
            reader.seek(frame -> false);
            while (reader.logPositionBehind != UNKNOWN) {
                long from = reader.logPositionBehind;
                int count = reader.clockResetsBehind;
                reader.seek(frame -> frame.logPosition() <= from || ClockResetRules.countOf(frame) == count);
                if (reader.logPositionBehind != UNKNOWN && reader.engineTimeBehindNs <= timeNs) {
                    found = reader.logPositionBehind;
                }
            }
        }
        return found;
    }

    public void seekEnd() {
        seek(frame -> true);
    }

    /** Log position of the last frame before the place that was sought; 0 if there is none. */
    public long logPositionBefore() {
        return logPositionBefore;
    }

    /** Log position of the first frame behind the place that was sought; {@link #UNKNOWN} if there is none. */
    public long logPositionBehind() {
        return logPositionBehind;
    }

    @Override
    public boolean next() {
        if (damage != null || !reader.hasPart() && !frames.next()) {
            return false;
        }
        try {
            if (!reader.hasPart()) {
                reader.open(frames.buffer(), frames.dataOffset(), frames.dataLength());
            }
            reader.readPart();
            logTimeNs = header(frames).logTime();
            return true;
        } catch (EventStreamException e) {
            damage = e.getMessage();
            return false;
        }
    }

    /** Reads frames for as long as more are wanted and can be read. */
    public void readWhile(BooleanSupplier isMoreWanted) {
        boolean hasMore = true;
        while (hasMore && isMoreWanted.getAsBoolean()) {
            hasMore = next();
        }
    }

    /** Reads the frames up to the one that holds an event; {@link Long#MAX_VALUE} for all. */
    public void readThrough(long seq) {
        readWhile(() -> nextSeq() <= seq);
    }

    /** Log time of the last frame before its place; 0 if there is none. */
    public long logTimeNs() {
        return logTimeNs;
    }

    /** Behind the last frame; inside a joined frame, where that begins. */
    public long position() {
        return reader.hasPart() ? frames.position() : frames.end();
    }

    public long nextSeq() {
        return reader.nextSeq();
    }

    /** Whether the last frame ended its transaction. */
    public boolean isAtCommit() {
        return reader.isAtCommit();
    }

    public long runningHash() {
        return reader.runningHash();
    }

    @Override
    public Checkpoint place() {
        return new Checkpoint(position(), nextSeq(), runningHash());
    }

    /** Number of the first event that the node still has; 1 if it recorded none. */
    public long firstSeq() {
        long begin = recording.startPosition();
        try (Frames first = node.frames(recording, begin, begin + recording.mtuLength())) {
            return first.next() ? header(first).firstSeq() : 1;
        }
    }

    /** What ended the reading; null if nothing more was written. */
    @Override
    public String damage() {
        return damage == null ? frames.damage() : damage;
    }

    @Override
    public void close() {
        frames.close();
    }

    /** The log position from which a node's events state rules that have a feature. */
    public static long firstPositionOf(Rules.Feature feature, NodeSource node) {
        if (node.events() == null) {
            return 0;
        }
        try (EventReader reader = new EventReader(node)) {
            reader.seek(frame -> !new Rules(frame.rulesVersion()).has(feature));
            if (reader.logPositionBefore == 0) {
                return 0;
            }
            return reader.logPositionBehind == UNKNOWN ? Long.MAX_VALUE : reader.logPositionBehind;
        }
    }

    /** The generation of the last restore among the events from {@code fromSeq} on, which it reads all; 0 if there is none. */
    public static long lastGeneration(NodeSource source, long fromSeq) {
        long[] generation = {0};
        try (EventReader reader = new EventReader(source, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == ExchangeRestoredDecoder.TEMPLATE_ID) {
                generation[0] = new ExchangeRestoredDecoder()
                        .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                        .generation();
            }
        })) {
            reader.seekSeq(fromSeq);
            reader.readThrough(Long.MAX_VALUE);
        }
        return generation[0];
    }

    /** Finds the term by halving, since each begins with a frame and values never fall; then reads on. */
    private void seek(Predicate<FrameHeaderDecoder> isBefore) {
        scan(begin(lastTerm(recording, term -> beginsBefore(term, isBefore))), isBefore);
    }

    /** The last term of a recording for which something is so that is so for all terms before; its first if for none. */
    public static long lastTerm(Recording recording, LongPredicate isSo) {
        long low = recording.startPosition() / recording.termLength();
        long step = 1;
        while (isSo.test(low + step)) {
            low += step;
            step *= 2;
        }
        for (; step > 0; step /= 2) {
            low += isSo.test(low + step) ? step : 0;
        }
        return low;
    }

    private long begin(long term) {
        return Math.max(recording.startPosition(), term * recording.termLength());
    }

    private boolean beginsBefore(long term, Predicate<FrameHeaderDecoder> isBefore) {
        long begin = begin(term);
        if (recording.isStopped() && begin >= recording.stopPosition()) {
            return false;
        }
        try (Frames first = node.frames(recording, begin, begin + recording.mtuLength())) {
            // All of the frame, so that the scan knows the running hash before the place.
            if (!first.next()) {
                return false;
            }
            logPositionBehind = UNKNOWN;
            pass(first, isBefore);
            return logPositionBehind == UNKNOWN;
        }
    }

    private void scan(long begin, Predicate<FrameHeaderDecoder> isBefore) {
        long at = begin;
        long nextSeq = 1;
        long hash = 0;
        int partsBefore = 0;
        logPositionBefore = 0;
        logTimeNs = 0;
        logPositionBehind = UNKNOWN;
        try (Frames scan = node.frames(recording, begin, Long.MAX_VALUE)) {
            while (scan.next()) {
                int passed = pass(scan, isBefore);
                if (logPositionBehind != UNKNOWN) {
                    partsBefore = passed;
                    break;
                }
                nextSeq = header.firstSeq() + header.count();
                hash = header.runningHash();
                at = scan.end();
            }
        }
        frames.close();
        frames = node.frames(recording, at, Long.MAX_VALUE);
        if (at == recording.startPosition() && at > 0) {
            reader.continueUnchecked(firstSeq());
        } else {
            reader.continueAt(nextSeq, hash);
        }
        damage = null;
        reader.from(Long.MAX_VALUE);
        while (partsBefore > 0 && next()) {
            partsBefore--;
        }
        reader.from(1);
    }

    /** Passes the parts of a frame that lie before the place, and returns their count. */
    private int pass(Frames at, Predicate<FrameHeaderDecoder> isBefore) {
        checkLength(at);
        parts.wrap(at.buffer(), at.dataOffset(), at.dataLength());
        int passed = 0;
        while (parts.hasNext()) {
            if (!isBefore.test(header(parts.next(), 0))) {
                logPositionBehind = header.logPosition();
                engineTimeBehindNs = header.engineTime();
                clockResetsBehind = ClockResetRules.countOf(header);
                break;
            }
            logPositionBefore = header.logPosition();
            logTimeNs = header.logTime();
            passed++;
        }
        return passed;
    }

    private void checkLength(Frames at) {
        if (at.dataLength() < MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.BLOCK_LENGTH) {
            throw new StorageException("the event stream of " + node.name() + " has a frame of " + at.dataLength()
                    + " bytes at " + at.position());
        }
    }

    private FrameHeaderDecoder header(Frames at) {
        checkLength(at);
        return header(at.buffer(), at.dataOffset());
    }

    private FrameHeaderDecoder header(DirectBuffer buffer, int offset) {
        return header.wrap(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                FrameHeaderDecoder.BLOCK_LENGTH,
                FrameHeaderDecoder.SCHEMA_VERSION);
    }
}
