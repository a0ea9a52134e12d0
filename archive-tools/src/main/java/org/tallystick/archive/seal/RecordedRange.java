package org.tallystick.archive.seal;

import java.util.List;
import java.util.function.Supplier;
import org.tallystick.archive.proof.EventRange;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.node.storage.StorageException;

/** Takes the events of a proof from nodes and backups. One continues where another ends. */
public record RecordedRange(List<Supplier<NodeSource>> nodes) implements EventRange {
    @Override
    public void read(long firstSeq, long lastSeq, EventHandler handler) {
        RuntimeException failure = null;
        long nextSeq = firstSeq;
        long before;
        do {
            before = nextSeq;
            for (Supplier<NodeSource> opener : nodes) {
                try (NodeSource node = opener.get()) {
                    nextSeq = Math.max(nextSeq, readSome(node, nextSeq, lastSeq, handler));
                    if (nextSeq > lastSeq) {
                        return;
                    }
                } catch (EventsPurgedException e) {
                    failure = e;
                } catch (NodeLostException | StorageException e) {
                    failure = failure == null ? e : failure;
                }
            }
        } while (nextSeq > before);
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns whether the record has them all. */
    static boolean read(NodeSource node, long firstSeq, long lastSeq, EventHandler handler) {
        return readSome(node, firstSeq, lastSeq, handler) > lastSeq;
    }

    /** Returns the first event that it has not read. */
    private static long readSome(NodeSource node, long firstSeq, long lastSeq, EventHandler handler) {
        try (EventReader reader = new EventReader(node, handler)) {
            long oldestSeq = reader.firstSeq();
            if (oldestSeq > firstSeq) {
                throw new EventsPurgedException(firstSeq, oldestSeq);
            }
            reader.seekSeq(firstSeq);
            reader.readThrough(lastSeq);
            return reader.nextSeq();
        }
    }
}
