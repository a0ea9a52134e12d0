package org.tallystick.node.storage;

import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/** The recorded event stream as it stands in the archive's files, read to its end. */
public final class StoredEvents {
    /** A genesis is among the first events of a stream: before it, nothing but connections can be. */
    private static final int FRAMES_SEARCHED = 64;

    private final Recording recording;
    private final long logLimit;
    private EventChain chain = new EventChain();
    private RecordingEnd end;
    private long lastFrameEnd;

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
        StoredEvents events = new StoredEvents(recording, logLimit);
        if (recording != null) {
            events.end = RecordingEnd.find(recording, known, events::onFrame);
        }
        return events;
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
        if (recording == null || recording.startPosition() > 0) {
            return 0;
        }
        long[] clusterId = new long[1];
        try (RecordingFrames frames = new RecordingFrames(recording, 0, recording.termLength())) {
            for (int i = 0; i < FRAMES_SEARCHED && clusterId[0] == 0 && frames.next(); i++) {
                EventChain.forEachEvent(frames, (templateId, buffer, offset) -> {
                    if (templateId == GenesisAppliedDecoder.TEMPLATE_ID) {
                        clusterId[0] = new GenesisAppliedDecoder()
                                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                                .clusterId();
                    }
                });
            }
        }
        return clusterId[0];
    }

    private void onFrame(RecordingFrames frames) {
        if (frames.position() == recording.startPosition()) {
            chain = EventChain.atStartOf(recording);
            lastFrameEnd = recording.startPosition();
        }
        if (logLimit == Long.MAX_VALUE || EventChain.logPosition(frames) <= logLimit) {
            EventRecording.check(recording, chain, frames);
            lastFrameEnd = frames.end();
        }
    }
}
