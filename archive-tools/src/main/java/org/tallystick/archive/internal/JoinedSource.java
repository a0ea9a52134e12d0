package org.tallystick.archive.internal;

import java.util.List;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/** A node whose event stream begins where that of its backup does. Positions are the same in both. */
public final class JoinedSource implements NodeSource {
    private final NodeSource backup;
    private final NodeSource node;
    private final Recording held;
    private final Recording whole;

    /** The two must have passed {@link #compare} without a gap. Closing it closes the node. */
    public JoinedSource(NodeSource backup, NodeSource node) {
        this.backup = backup;
        this.node = node;
        held = node.events();
        whole = new Recording(
                held.folder(),
                held.id(),
                Math.min(held.startPosition(), backup.events().startPosition()),
                held.stopPosition(),
                held.initialTermId(),
                held.segmentLength(),
                held.termLength(),
                held.mtuLength(),
                held.sessionId(),
                held.streamId(),
                held.channel(),
                held.descriptorOffset(),
                null);
    }

    /**
     * {@return a sentence about the events that neither has, between the backup's last and the node's first; null for none}
     *
     * @throws StorageException if the backup is of another exchange, or of a diverged history
     */
    public static String compare(NodeSource backup, NodeSource node) {
        try (EventReader copy = new EventReader(backup);
                EventReader original = new EventReader(node)) {
            copy.seekEnd();
            original.seekEnd();
            long nextSeq = Math.min(copy.nextSeq(), original.nextSeq());
            boolean overlap = nextSeq > Math.max(copy.firstSeq(), original.firstSeq());
            if (overlap) {
                copy.seekSeq(nextSeq);
                original.seekSeq(nextSeq);
                if (copy.place().equals(original.place())) {
                    return null;
                }
            }
            requireSameCluster(backup, node);
            if (overlap) {
                throw new StorageException(
                        backup.name() + " is a backup of a diverged history, as after a restore: its events up to "
                                + (nextSeq - 1) + " differ from those of " + node.name());
            }
            return nextSeq >= original.firstSeq()
                    ? null
                    : "the backup " + backup.name() + " leaves a gap: it ends with event " + (nextSeq - 1) + ", and "
                            + node.name() + " begins with event " + original.firstSeq();
        }
    }

    private static void requireSameCluster(NodeSource backup, NodeSource node) {
        long ofBackup = EventReader.clusterId(backup);
        long ofNode = EventReader.clusterId(node);
        if (ofBackup != ofNode) {
            throw new StorageException(String.format(
                    "%s is a backup of another exchange: its cluster is %016x, and that of %s is %016x",
                    backup.name(), ofBackup, node.name(), ofNode));
        }
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        if (!recording.equals(whole)) {
            return node.frames(recording, from, limit);
        }
        return from < held.startPosition() ? new JoinedFrames(from, limit) : node.frames(held, from, limit);
    }

    @Override
    public Recording events() {
        return whole;
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public boolean isLive() {
        return node.isLive();
    }

    @Override
    public Recording log() {
        return node.log();
    }

    @Override
    public List<Recording> recordings() {
        return node.recordings();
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
    public void close() {
        node.close();
    }

    private final class JoinedFrames extends Frames {
        private final long limit;
        private Frames part;
        private boolean isAtNode;

        JoinedFrames(long from, long limit) {
            this.limit = limit;
            part = backup.frames(backup.events(), from, Math.min(limit, held.startPosition()));
            position = part.position();
            end = part.end();
        }

        @Override
        public boolean next() {
            boolean hasFrame = part.next();
            if (!hasFrame && !isAtNode && part.damage() == null && limit > held.startPosition()) {
                part.close();
                isAtNode = true;
                part = node.frames(held, held.startPosition(), limit);
                hasFrame = part.next();
            }
            position = part.position();
            end = part.end();
            damage = part.damage();
            buffer = part.buffer();
            dataOffset = part.dataOffset();
            dataLength = part.dataLength();
            flags = part.flags();
            return hasFrame;
        }

        @Override
        public void close() {
            part.close();
        }
    }
}
