package org.tallystick.archive.internal;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.node.storage.StorageException;

/** The events of a backup, or of a node's directory. Each cursor opens it again, and so has its newest increment. */
public record FolderEvents(Path folder) implements EventRecord {
    private static final int FRAMES_A_POLL = 64;

    @Override
    public Cursor read(Checkpoint from, EventHandler handler) {
        return read(this::open, from, handler);
    }

    /** The same for any record. */
    public static Cursor read(Supplier<NodeSource> opener, Checkpoint from, EventHandler handler) {
        EventReader reader = null;
        try {
            NodeSource source = opener.get();
            reader = new EventReader(source, handler);
            Cursor cursor = new FolderCursor(reader, seek(source.name(), reader, from), handler);
            reader = null;
            return cursor;
        } catch (StorageException | UncheckedIOException e) {
            throw unreadable(e);
        } finally {
            CloseHelper.close(reader);
        }
    }

    /** A {@link StorageException} says why it cannot be read. */
    public NodeSource open() {
        return Files.isDirectory(NodeFolder.archive(folder)) ? Backup.orNode(folder) : Backup.open(folder);
    }

    private static Checkpoint seek(String name, EventReader reader, Checkpoint from) {
        long firstSeq = reader.firstSeq();
        if (from.nextSeq() < firstSeq) {
            throw new EventsPurgedException(from.nextSeq(), firstSeq);
        }
        Checkpoint found = reader.seekAfter(from);
        boolean isSame = found.nextSeq() == from.nextSeq() && found.runningHash() == from.runningHash();
        if (from.isHashKnown() && !isSame) {
            throw new ContradictingNodesException(name + " has other events before event " + from.nextSeq());
        }
        return reader.logPositionBehind() == EventReader.UNKNOWN ? found : from;
    }

    private static EventStreamException unreadable(RuntimeException cause) {
        // Readers of purged events have no option to read a part of a backup.
        EventStreamException failure =
                new EventStreamException(cause.getMessage().replaceFirst("\\.[^.]*--last-complete$", ""));
        failure.initCause(cause);
        return failure;
    }

    @Override
    public String toString() {
        return folder.toString();
    }

    private static final class FolderCursor implements Cursor {
        private final EventReader reader;
        private final EventHandler handler;
        private Checkpoint place;
        private boolean isAtEnd;

        FolderCursor(EventReader reader, Checkpoint place, EventHandler handler) {
            this.reader = reader;
            this.place = place;
            this.handler = handler;
        }

        @Override
        public int poll(long untilSeq) {
            int frames = 0;
            for (; frames < FRAMES_A_POLL && reader.nextSeq() <= untilSeq && next(); frames++) {
                if (reader.isAtCommit()) {
                    place = reader.place();
                    handler.onCheckpointAt(place.position(), place.nextSeq(), place.runningHash());
                }
            }
            return frames;
        }

        private boolean next() {
            try {
                isAtEnd = !reader.next();
            } catch (StorageException e) {
                throw unreadable(e);
            }
            if (isAtEnd && reader.damage() != null) {
                throw new EventStreamException(reader.damage());
            }
            return !isAtEnd;
        }

        @Override
        public long nextSeq() {
            return reader.nextSeq();
        }

        @Override
        public Checkpoint checkpoint() {
            return place;
        }

        @Override
        public boolean isCaughtUp() {
            return isAtEnd;
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
