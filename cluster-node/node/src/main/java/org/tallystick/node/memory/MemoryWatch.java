package org.tallystick.node.memory;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;

/** Compares a node's memory with the bounds of its genesis, and explains the failure of a node that ran out of memory. */
public final class MemoryWatch {
    /** A heap that grows, or a process that is held up, has a few long collections: so a window needs eight. */
    static final CollectorWatch.Rule RULE = new CollectorWatch.Rule(Duration.ofSeconds(5), 80, 8, 1);

    private static final int RESERVE_PIECES = 16;

    /** An array of a megabyte must fit into the old generation, which a small heap may have filled already. */
    private static final int RESERVE_PIECE_BYTES = 256 << 10;

    private static final String THRASHING = "the collector takes nearly all the time";

    private final MemoryLimits limits;
    private final Consumer<String> warn;
    /** Null in somebody else's process. */
    private final CollectorWatch collector;

    /** Given up when the heap is full, so that the node can close and say why. */
    private volatile byte[][] reserve;

    /** 0 until the genesis is known. */
    private volatile long neededHeap;

    private Genesis genesis = Genesis.NOT_YET;
    private String unsaidShortage;

    MemoryWatch(MemoryLimits limits, CollectorWatch collector, Consumer<String> warn) {
        this.limits = limits;
        this.collector = collector;
        this.warn = warn;
        reserve = collector == null ? null : new byte[RESERVE_PIECES][RESERVE_PIECE_BYTES];
    }

    /** For a node that is a process of its own. It warns as soon as it knows the genesis. */
    public static MemoryWatch ofOwnProcess(Consumer<String> warn) {
        MemoryLimits limits = MemoryLimits.ofThisProcess();
        BooleanSupplier isHeapTight = () -> usedHeap() > limits.oldGeneration() / 10 * 9;
        return new MemoryWatch(limits, CollectorWatch.ofThisProcess(RULE, isHeapTight, System.nanoTime()), warn);
    }

    /**
     * For a node in somebody's program, whose heap is rarely chosen for the bounds. It warns only when its orders have
     * taken an eighth of the heap, and leaves the collector to the program.
     */
    public static MemoryWatch ofSharedProcess(Consumer<String> warn) {
        return new MemoryWatch(MemoryLimits.ofThisProcess(), null, warn);
    }

    public MemoryLimits limits() {
        return limits;
    }

    /** To be called often by the engine's thread. Throws an {@link OutOfMemoryError} if the collector thrashes. */
    public void poll(ExchangeEngine engine, long nowNs) {
        if (!genesis.equals(engine.venue().genesis())) {
            genesis = engine.venue().genesis();
            neededHeap = limits.heapFor(genesis);
            unsaidShortage = MemoryAdvice.shortage(limits.heap(), neededHeap, limits.machine());
        }
        if (unsaidShortage != null
                && (collector != null || engine.venue().exchange().memoryBytes() > limits.heap() / 8)) {
            warn.accept(unsaidShortage);
            unsaidShortage = null;
        }
        if (collector != null && collector.isThrashing(nowNs)) {
            throw new OutOfMemoryError(THRASHING);
        }
    }

    public void publish(NodeCounters counters) {
        counters.set(NodeCounter.HEAP_MAX, limits.heap());
        counters.set(NodeCounter.HEAP_USED, usedHeap());
        counters.set(NodeCounter.HEAP_NEEDED, neededHeap == 0 ? NodeCounter.UNKNOWN : neededHeap);
        counters.set(NodeCounter.MACHINE_MEMORY, limits.machine());
    }

    private static long usedHeap() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** The end of the line that reports a failure: what to set if memory ran out, else nothing. For any thread. */
    public String adviceOn(Throwable failure) {
        reserve = null;
        for (Throwable e = failure; e != null; e = e.getCause()) {
            String message = e instanceof OutOfMemoryError ? String.valueOf(e.getMessage()) : "";
            if (message.contains("direct buffer memory")) {
                return "; " + MemoryAdvice.directMemoryIsFull(limits);
            }
            if (message.contains("heap space") || message.contains("GC overhead") || message.equals(THRASHING)) {
                return "; " + MemoryAdvice.heapIsFull(limits, neededHeap);
            }
        }
        return "";
    }
}
