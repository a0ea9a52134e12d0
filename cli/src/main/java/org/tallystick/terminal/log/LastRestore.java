package org.tallystick.terminal.log;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.node.storage.StorageException;

/** The newest restore in a record: its event, and the generation that began with it. */
record LastRestore(long seq, long generation) {
    private static final long EVENTS_A_STEP = 1_000_000;

    /** Null if the first node that responds holds none. */
    static LastRestore at(List<ArchiveAddress> archives, UnaryOperator<NodeSource> withBackup) {
        for (ArchiveAddress address : archives) {
            try (NodeSource node = withBackup.apply(NodeArchive.connect(address))) {
                return in(node);
            } catch (NodeLostException | StorageException | AccessRefusedException e) {
                // The next node may know.
            }
        }
        return null;
    }

    /** Searches from the end, so that it reads little more than the events since the restore. */
    private static LastRestore in(NodeSource node) {
        Deque<LastRestore> found = new ArrayDeque<>();
        try (EventReader reader = new EventReader(node, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == ExchangeRestoredDecoder.TEMPLATE_ID) {
                found.add(new LastRestore(
                        seq,
                        new ExchangeRestoredDecoder()
                                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                                .generation()));
            }
        })) {
            long firstSeq = reader.firstSeq();
            reader.seekEnd();
            for (long end = reader.nextSeq(); end > firstSeq && found.isEmpty(); end -= EVENTS_A_STEP) {
                reader.seekSeq(Math.max(firstSeq, end - EVENTS_A_STEP));
                reader.readThrough(end - 1);
            }
        }
        return found.peekLast();
    }

    @Override
    public String toString() {
        return "the exchange was restored from a backup that ends with event " + (seq - 1) + ", and has generation "
                + generation + " (" + Instant.ofEpochMilli(generation) + ")";
    }
}
