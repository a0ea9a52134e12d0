package org.tallystick.archive.source;

import java.util.List;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;

/** A node whose log or event stream begins later than it did, or whose events end earlier. */
public record PurgedNode(NodeSource node, long logBegin, long eventsBegin, long eventsEnd) implements NodeSource {
    public PurgedNode(NodeSource node, long logBegin, long eventsBegin) {
        this(node, logBegin, eventsBegin, Long.MAX_VALUE);
    }

    private static Recording from(Recording recording, long begin) {
        return new Recording(
                recording.folder(),
                recording.id(),
                begin,
                recording.stopPosition(),
                recording.initialTermId(),
                recording.segmentLength(),
                recording.termLength(),
                recording.mtuLength(),
                recording.sessionId(),
                recording.streamId(),
                recording.channel(),
                recording.descriptorOffset(),
                null);
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public boolean isLive() {
        return false;
    }

    @Override
    public Recording log() {
        return from(node.log(), logBegin);
    }

    @Override
    public Recording events() {
        return from(node.events(), eventsBegin);
    }

    @Override
    public List<Recording> recordings() {
        return node.recordings();
    }

    @Override
    public Recording recording(long id) {
        return node.recording(id);
    }

    @Override
    public List<LogEntries.Snapshot> snapshots() {
        return node.snapshots();
    }

    @Override
    public HighWaterMark mark() {
        return node.mark();
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        boolean isEvents = recording.id() == node.events().id();
        return node.frames(recording, from, isEvents ? Math.min(limit, eventsEnd) : limit);
    }

    @Override
    public void close() {
        node.close();
    }
}
