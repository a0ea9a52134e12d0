package org.tallystick.node.storage;

import io.aeron.archive.client.AeronArchive;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.codecs.EventStreamFormat;

/** Finds the recording of the event stream among those of an archive, and refuses one that cannot be it. */
public final class EventRecording {
    private EventRecording() {}

    /**
     * Asks a running archive; null where there is no event stream yet. The folder is null where its files are
     * elsewhere.
     */
    public static Recording find(AeronArchive archive, Path folder) {
        return find(Recording.list(archive, folder));
    }

    public static Recording find(ArchiveCatalog catalog) {
        return find(catalog.recordings());
    }

    /**
     * Answers null where there is no event stream yet; a {@link StorageException} where there are several, or it cannot be
     * one.
     */
    public static Recording find(List<Recording> recordings) {
        List<Recording> found = recordings.stream()
                .filter(recording -> recording.streamId() == EventStreamFormat.STREAM_ID
                        && recording.channel().contains("alias=" + EventStreamFormat.ALIAS))
                .toList();
        if (found.isEmpty()) {
            return null;
        }
        if (found.size() > 1) {
            throw new StorageException("the archive holds more than one event stream: recordings "
                    + found.get(0).id() + " and " + found.get(1).id()
                    + "; a node has one. Put the folder back as it was, or reseed the node: tally cluster reseed");
        }
        Recording recording = found.get(0);
        require(recording, "begins in a term at", recording.termOffset(recording.startPosition()), 0);
        require(recording, "has the initial term id", recording.initialTermId(), EventStreamFormat.INITIAL_TERM_ID);
        require(recording, "has terms of", recording.termLength(), EventStreamFormat.TERM_LENGTH);
        require(recording, "has frames of up to", recording.mtuLength(), EventStreamFormat.MTU_LENGTH);
        require(recording, "has the session id", recording.sessionId(), EventStreamFormat.SESSION_ID);
        return recording;
    }

    /**
     * Number and hash at the end of a frame, as that frame states them; a {@link StorageException} where none ends there.
     */
    public static EventStreamPoint pointAt(Recording recording, long position) {
        if (position == 0) {
            return EventStreamPoint.BEGINNING;
        }
        if (position <= recording.startPosition()) {
            throw new StorageException("the recorded event stream (recording " + recording.id() + ") was purged up to "
                    + recording.startPosition() + ", but is needed from " + position
                    + ". Reseed this node from its peers: tally cluster reseed");
        }
        // The stream begins with a term, and every term begins with a frame.
        long from = position - 1 & -recording.termLength();
        EventChain chain = new EventChain();
        try (RecordingFrames frames = new RecordingFrames(recording, from, position)) {
            while (frames.next()) {
                check(recording, chain, frames);
            }
            if (frames.end() != position) {
                throw new StorageException("the recorded event stream (recording " + recording.id()
                        + ") has no frame that ends at " + position + "; the last one before it ends at "
                        + frames.end() + (frames.damage() == null ? "" : ": " + frames.damage()));
            }
        }
        return chain.point(position);
    }

    /** Lets the chain take the frame that was read. */
    public static void check(Recording recording, EventChain chain, RecordingFrames frames) {
        String wrong = chain.accept(frames.buffer(), frames.dataOffset(), frames.dataLength(), frames.flags());
        if (wrong != null) {
            throw new StorageException("the recorded event stream (recording " + recording.id() + ") is wrong at "
                    + frames.position() + ": " + wrong + ". Reseed this node from its peers: tally cluster reseed");
        }
    }

    private static void require(Recording recording, String what, long found, long expected) {
        if (found != expected) {
            throw new StorageException("recording " + recording.id() + " is not an event stream of this format: it "
                    + what + " " + found + ", expected " + expected
                    + ". Put the folder back as it was, or reseed the node: tally cluster reseed");
        }
    }
}
