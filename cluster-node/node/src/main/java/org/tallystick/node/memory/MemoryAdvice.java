package org.tallystick.node.memory;

import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;

/** What a node tells its operator about memory, each in one line with the flag to set. */
public final class MemoryAdvice {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    private MemoryAdvice() {}

    /** From the counters of a node; null if its memory holds the bounds of its genesis, or it does not tell. */
    public static String shortage(CounterValues node) {
        long heap = node.get(NodeCounter.HEAP_MAX);
        long needed = node.get(NodeCounter.HEAP_NEEDED);
        long machine = node.get(NodeCounter.MACHINE_MEMORY);
        boolean isKnown =
                heap != NodeCounter.UNKNOWN && needed != NodeCounter.UNKNOWN && machine != NodeCounter.UNKNOWN;
        return isKnown ? shortage(heap, needed, machine) : null;
    }

    /** The same from sizes in bytes. */
    public static String shortage(long heap, long needed, long machine) {
        if (needed > heap) {
            return "the heap of " + heap / MIB + " MiB cannot hold all that the capacity limits of the genesis allow: "
                    + setHeap(needed, machine);
        }
        return needed <= machine
                ? null
                : "the capacity limits of the genesis need -Xmx" + flagValue(needed) + ", and the machine has only "
                        + machine / MIB + " MiB: give it more memory";
    }

    /** For a heap that ran out; {@code needed} is 0 if the genesis is not known. */
    static String heapIsFull(MemoryLimits limits, long needed) {
        String full = "the heap of " + limits.heap() / MIB + " MiB is full: ";
        return needed > limits.heap()
                ? full + "to hold all that the capacity limits of the genesis allow, "
                        + setHeap(needed, limits.machine())
                : full + setHeap(2 * limits.heap(), limits.machine());
    }

    static String directMemoryIsFull(MemoryLimits limits) {
        return "the " + limits.direct() / MIB + " MiB for buffers outside the heap are full: set"
                + " -XX:MaxDirectMemorySize=" + flagValue(Math.max(GIB, 2 * limits.direct()));
    }

    private static String setHeap(long bytes, long machine) {
        String value = flagValue(bytes);
        return "set -Xmx" + value + " (tally cluster start --heap " + value + ")"
                + (bytes > machine ? "; the machine has only " + machine / MIB + " MiB" : "");
    }

    /** Rounded up. */
    private static String flagValue(long bytes) {
        return bytes >= GIB ? (bytes + GIB - 1) / GIB + "g" : (bytes + MIB - 1) / MIB + "m";
    }
}
