package org.tallystick.node.capacity;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;

/** A node's capacity for clients. Its media driver, archive, consensus module and service use it from any thread. */
public final class ClientCapacity {
    /** After which a handshake is given up. */
    public static final int HANDSHAKE_S = 10;

    /** For which Aeron keeps the buffer of a publication that was closed, rounded up. */
    public static final int LINGER_S = 8;

    /** Connections get the term length that they request until they have taken this fraction of their budget. */
    private static final int GENEROUS_PART = 8;

    /** No reader gets a replay that would overflow beyond it. */
    private static final long MOST_OVERFLOW = 2L << 30;

    private static final long RATIO_ONE = 10_000;
    private static final long WARNING_RATIO = 8_000;

    final SharedMemoryBudget budget;
    final BufferFiles files;
    final SourceQuota responses;

    /** Replays that have ended, and wait for their readers to take the rest. */
    volatile int drainingReplays;

    private final ConnectionQuota connections;
    private final Consumer<String> warnings;
    private final AtomicLong rejected = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private volatile long connectionBytes;
    private volatile long quietUntilNs = System.nanoTime();

    /** Both suppliers give free bytes; the disk's are those beyond its reserve. */
    public ClientCapacity(
            SharedMemoryBudget budget, LongSupplier freeMemory, LongSupplier freeDisk, Consumer<String> warnings) {
        this.budget = budget;
        this.files = new BufferFiles(budget, freeMemory, freeDisk);
        this.responses = new SourceQuota(budget.commonClaims());
        this.connections = new ConnectionQuota(budget);
        this.warnings = warnings;
    }

    public ConnectionQuota connections() {
        return connections;
    }

    /** Claims a publication for the response to a handshake; null if the request must be dropped. */
    public SourceQuota.Claim claimResponse(String source) {
        SourceQuota.Claim claim = files.fits(SharedMemoryBudget.SHORT_TERM_LENGTH)
                ? responses.claim(source, 1, HANDSHAKE_S + LINGER_S)
                : null;
        if (claim == null) {
            onDropped(source, "there are too many handshakes");
        }
        return claim;
    }

    /** Claims capacity for a reader's replay, and returns whether there was enough. */
    public boolean claimReplay(String source) {
        int termLength = Math.max(budget.logTermLength(), EventStreamFormat.TERM_LENGTH);
        return files.overflow() < MOST_OVERFLOW
                && files.fits(termLength)
                && responses.claim(source, 1, LINGER_S) != null;
    }

    public int drainingReplays() {
        return drainingReplays;
    }

    /** The term length of a new connection's reports, where open connections and handshakes have {@code taken} bytes. */
    public int egressTermLength(int wanted, long taken) {
        boolean isAmple = taken + SharedMemoryBudget.bufferLength(wanted) <= budget.forConnections() / GENEROUS_PART
                && files.ofClients() <= budget.forConnections() / 2
                && files.placeFor(wanted, true) != BufferFiles.Place.DISK;
        return isAmple ? wanted : Math.min(wanted, SharedMemoryBudget.SHORT_TERM_LENGTH);
    }

    /** Of a channel that states none. */
    public int usualTermLength() {
        return budget.termLength();
    }

    public void onConnections(long bytes) {
        connectionBytes = bytes;
    }

    public void onRejected(String what, String reason) {
        rejected.incrementAndGet();
        warn("rejected " + what + ": " + reason);
    }

    public void onDropped(String source, String reason) {
        dropped.incrementAndGet();
        warn("dropped an attempt to connect from " + source + ": " + reason);
    }

    private void warn(String line) {
        long nowNs = System.nanoTime();
        if (nowNs - quietUntilNs >= 0) {
            quietUntilNs = nowNs + TimeUnit.SECONDS.toNanos(1);
            warnings.accept(line);
        }
    }

    public void publish(NodeCounters counters) {
        counters.set(NodeCounter.SHARED_MEMORY_MAX, budget.capacity());
        counters.set(NodeCounter.SHARED_MEMORY_USED, files.used());
        counters.set(NodeCounter.SHARED_MEMORY_OVERFLOW, files.overflow());
        counters.set(NodeCounter.SHARED_MEMORY_CONNECTIONS, connectionBytes * RATIO_ONE / budget.forConnections());
        counters.set(NodeCounter.NO_ROOM, rejected.get());
        counters.set(NodeCounter.HANDSHAKES_DROPPED, dropped.get());
    }

    /** What the status of a node with these counters warns of, or null. */
    public static String shortage(CounterValues node) {
        long ratio = node.get(NodeCounter.SHARED_MEMORY_CONNECTIONS);
        long overflow = node.get(NodeCounter.SHARED_MEMORY_OVERFLOW);
        if (ratio <= WARNING_RATIO && overflow <= 0) {
            return null;
        }
        return "shared memory of " + (node.get(NodeCounter.SHARED_MEMORY_MAX) >> 20)
                + " MiB is short: connections take "
                + ratio * 100 / RATIO_ONE + " % of their room"
                + (overflow > 0 ? ", and " + (overflow >> 10) + " KiB of buffers are on the disk" : "");
    }
}
