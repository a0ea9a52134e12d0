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

/** Takes the events of a proof from the first node or backup that has them all. */
public record RecordedRange(List<Supplier<NodeSource>> nodes) implements EventRange {
    @Override
    public void read(long firstSeq, long lastSeq, EventHandler handler) {
        RuntimeException failure = null;
        for (Supplier<NodeSource> opener : nodes) {
            try (NodeSource node = opener.get()) {
                if (read(node, firstSeq, lastSeq, handler)) {
                    return;
                }
            } catch (EventsPurgedException e) {
                failure = e;
            } catch (NodeLostException | StorageException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns whether the record has them all. */
    static boolean read(NodeSource node, long firstSeq, long lastSeq, EventHandler handler) {
        try (EventReader reader = new EventReader(node, handler)) {
            long oldestSeq = reader.firstSeq();
            if (oldestSeq > firstSeq) {
                throw new EventsPurgedException(firstSeq, oldestSeq);
            }
            reader.seekSeq(firstSeq);
            boolean hasMore = true;
            while (hasMore && reader.nextSeq() <= lastSeq) {
                hasMore = reader.next();
            }
            return reader.nextSeq() > lastSeq;
        }
    }
}
