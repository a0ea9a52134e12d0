package org.tallystick.node.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.types.ClockMode;

/** The recorded event stream as it stands in the archive's files, read to its end. */
public final class StoredEvents {
    /** A genesis is among the first events of a stream: before it, nothing but connections can be. */
    private static final int FRAMES_SEARCHED = 64;

    private final Recording recording;
    private final long logLimit;
    private EventChain chain = new EventChain();
    private RecordingEnd end;
    private long lastFrameEnd;
    private long unforcedFrom = Long.MAX_VALUE;

    /** The first unforced frame that does not continue the stream; null if there is none. */
    private RecordingEnd stale;

    private StoredEvents(Recording recording, long logLimit) {
        this.recording = recording;
        this.logLimit = logLimit;
    }

    /**
     * Reads a stream, which may be null; up to a known position it need not be read. A {@link StorageException} says which
     * frames do not continue each other.
     */
    public static StoredEvents read(Recording recording, long known) {
        return read(recording, known, Long.MAX_VALUE);
    }

    /** Reads the stream as far as commands up to a log position caused it. */
    public static StoredEvents read(Recording recording, long known, long logLimit) {
        return new StoredEvents(recording, logLimit).readFrom(known);
    }

    /**
     * Reads a stream that was forced to the disk only up to a position. After it, a power loss may have left stale pages.
     * So a frame there that does not continue the stream is its end, and no damage.
     */
    static StoredEvents readWithUnforcedTail(Recording recording, long known, long forced) {
        StoredEvents events = new StoredEvents(recording, Long.MAX_VALUE);
        events.unforcedFrom = forced;
        return events.readFrom(known);
    }

    private StoredEvents readFrom(long known) {
        if (recording != null) {
            RecordingEnd whole = RecordingEnd.find(recording, known, this::onFrame);
            end = stale == null ? whole : stale;
        }
        return this;
    }

    private void onUnforcedFrame(RecordingFrames frames) {
        if (stale == null) {
            String wrong = chain.accept(frames.buffer(), frames.dataOffset(), frames.dataLength(), frames.flags());
            stale = wrong == null ? null : new RecordingEnd(recording, frames.position(), wrong, true);
        }
    }

    public boolean exist() {
        return recording != null;
    }

    public long position() {
        return end == null ? 0 : end.position();
    }

    public RecordingEnd end() {
        return end;
    }

    /** The end of the part that commands up to the limit caused. */
    public RecordingEnd limitedEnd() {
        return new RecordingEnd(recording, lastFrameEnd, null, lastFrameEnd != end.position());
    }

    /** Number and hash at the end of that part. */
    public EventStreamPoint limitedPoint() {
        return chain.point(lastFrameEnd);
    }

    /** Log position of the last command that is seen in the stream, 0 where there is none. */
    public long logPosition() {
        return chain.logPosition();
    }

    /** Id that the genesis gave the cluster, 0 where the stream has none yet, or its genesis was purged. */
    public long clusterId() {
        return ofGenesis(GenesisAppliedDecoder::clusterId, 0L);
    }

    /** Null under the same conditions. */
    ClockMode clockMode() {
        return ofGenesis(GenesisAppliedDecoder::clockMode, null);
    }

    int rulesVersion() {
        return chain.rulesVersion();
    }

    private <T> T ofGenesis(Function<GenesisAppliedDecoder, T> field, T none) {
        if (recording == null || recording.startPosition() > 0) {
            return none;
        }
        List<T> found = new ArrayList<>();
        try (RecordingFrames frames = new RecordingFrames(recording, 0, recording.termLength())) {
            for (int i = 0; i < FRAMES_SEARCHED && found.isEmpty() && frames.next(); i++) {
                EventChain.forEachEvent(frames, (templateId, buffer, offset) -> {
                    if (templateId == GenesisAppliedDecoder.TEMPLATE_ID) {
                        found.add(field.apply(new GenesisAppliedDecoder()
                                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())));
                    }
                });
            }
        }
        return found.isEmpty() ? none : found.get(0);
    }

    private void onFrame(RecordingFrames frames) {
        if (frames.position() == recording.startPosition()) {
            chain = EventChain.atStartOf(recording);
            lastFrameEnd = recording.startPosition();
        }
        if (frames.position() >= unforcedFrom) {
            onUnforcedFrame(frames);
        } else if (logLimit == Long.MAX_VALUE || EventChain.logPosition(frames) <= logLimit) {
            EventRecording.check(recording, chain, frames);
            lastFrameEnd = frames.end();
        }
    }
}
