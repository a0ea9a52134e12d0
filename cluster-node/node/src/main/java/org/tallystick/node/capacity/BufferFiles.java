package org.tallystick.node.capacity;

import io.aeron.driver.buffer.RawLog;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decides where each term buffer of a node lies. A write to a page that shared memory cannot supply kills the process. So a
 * buffer goes there only if it fits at its full length, and otherwise overflows into a file on the disk.
 *
 * <p>Only the driver's conductor creates and frees buffers; any thread may read the sums.
 */
final class BufferFiles {
    /** Left free in the file system, for other processes that allocate at the same moment. */
    private static final long MARGIN = 16 << 20;

    /** With less free space, pages are allocated at once, so that no other process can take them. */
    private static final long PLENTY = 1L << 30;

    /** The number of nodes that may count on the same free space for their sparse files. */
    private static final int NEIGHBOURS = 9;

    /** Left free on the disk beyond its reserve, for the recordings. */
    private static final long DISK_MARGIN = 256 << 20;

    private final SharedMemoryBudget budget;
    private final LongSupplier freeMemory;
    private final LongSupplier freeDisk;
    private final AtomicLong ofNode = new AtomicLong();
    private final AtomicLong ofClients = new AtomicLong();
    private final AtomicLong sparse = new AtomicLong();
    private final AtomicLong overflow = new AtomicLong();

    enum Place {
        SPARSE,
        ALLOCATED,
        DISK
    }

    /** Both suppliers give bytes; the disk's are those beyond its reserve. */
    BufferFiles(SharedMemoryBudget budget, LongSupplier freeMemory, LongSupplier freeDisk) {
        this.budget = budget;
        this.freeMemory = freeMemory;
        this.freeDisk = freeDisk;
        ofNode.set(budget.files());
    }

    Place placeFor(int termLength, boolean isOfClient) {
        long length = SharedMemoryBudget.bufferLength(termLength);
        long needed = length + (isOfClient ? Math.max(0, budget.forNode() - ofNode.get()) : 0);
        long free = freeMemory.getAsLong();
        if (used() + needed > budget.capacity() || sparse.get() + needed + MARGIN > free) {
            return Place.DISK;
        }
        return free - NEIGHBOURS * (sparse.get() + length) >= PLENTY ? Place.SPARSE : Place.ALLOCATED;
    }

    /** Whether a client's buffer fits anywhere. */
    boolean fits(int termLength) {
        return placeFor(termLength, true) != Place.DISK
                || overflow.get() + SharedMemoryBudget.bufferLength(termLength) + DISK_MARGIN <= freeDisk.getAsLong();
    }

    /** Counts a new buffer until the one that this returns is freed. */
    RawLog count(RawLog buffer, Place place, boolean isOfClient) {
        long length = SharedMemoryBudget.bufferLength(buffer.termLength());
        add(place, isOfClient, length);
        return new Counted(buffer, () -> add(place, isOfClient, -length));
    }

    void add(Place place, boolean isOfClient, long bytes) {
        AtomicLong inMemory = isOfClient ? ofClients : ofNode;
        (place == Place.DISK ? overflow : inMemory).addAndGet(bytes);
        if (place == Place.SPARSE) {
            sparse.addAndGet(bytes);
        }
    }

    long used() {
        return ofNode.get() + ofClients.get();
    }

    long ofClients() {
        return ofClients.get();
    }

    long overflow() {
        return overflow.get();
    }

    private static final class Counted implements RawLog {
        private final RawLog buffer;
        private Runnable onFree;

        private Counted(RawLog buffer, Runnable onFree) {
            this.buffer = buffer;
            this.onFree = onFree;
        }

        @Override
        public int termLength() {
            return buffer.termLength();
        }

        @Override
        public UnsafeBuffer[] termBuffers() {
            return buffer.termBuffers();
        }

        @Override
        public UnsafeBuffer metaData() {
            return buffer.metaData();
        }

        @Override
        public ByteBuffer[] sliceTerms() {
            return buffer.sliceTerms();
        }

        @Override
        public String fileName() {
            return buffer.fileName();
        }

        @Override
        public boolean free() {
            boolean isFree = buffer.free();
            if (isFree) {
                onFree.run();
                onFree = () -> {};
            }
            return isFree;
        }

        @Override
        public void close() {
            if (!free()) {
                buffer.close();
            }
        }
    }
}
