package org.tallystick.engine.snapshot;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.snapshot.SnapshotFooterEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.book.SideTable;

/**
 * A part of the state in a snapshot, there and back. An instance serves one snapshot. {@link SnapshotParts} lists them.
 * A part that an older release lacks writes nothing while its state is empty, so that older hashes stay.
 */
interface SnapshotPart {
    /** What is left to write of a part that was copied. It reads nothing of the engine. */
    interface Remainder {
        /** Writes a little; false once nothing is left. */
        boolean writeNext(SnapshotSink sink);

        default void writeAll(SnapshotSink sink) {
            boolean hasMore = true;
            while (hasMore) {
                hasMore = writeNext(sink);
            }
        }

        /** For a snapshot without a copy, during which the engine is paused. */
        static Remainder atOnce(Consumer<SnapshotSink> writer) {
            return sink -> {
                writer.accept(sink);
                return false;
            };
        }

        static Remainder inTurn(List<Remainder> parts) {
            Queue<Remainder> left = new ArrayDeque<>(parts);
            return sink -> {
                while (!left.isEmpty() && !left.element().writeNext(sink)) {
                    left.remove();
                }
                return !left.isEmpty();
            };
        }
    }

    /** Writes all its records, in an order that depends on the state alone. */
    void write(SnapshotSink sink);

    /**
     * Copies its state while the market pauses; the result writes the same records later. A small part just keeps its
     * records. A large one holds its state in a {@link SideTable}, and copies that without encoding anything.
     */
    default Remainder copy(StateCopy copy) {
        return copy.keepMessages(this::write)::test;
    }

    /** Restores a record whose header and length were checked; false where it is of another part. Throws where it cannot be. */
    boolean read(int templateId, DirectBuffer buffer, int offset, int length);

    /** All records of all parts have been read. */
    default void finish() {
        // Most parts are complete with their last record.
    }

    /** States how many records it has written or read, where the footer counts them. */
    default void count(SnapshotFooterEncoder footer) {
        // The hash in the footer covers the others.
    }
}
