package org.tallystick.perf;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A book that executes {@link BookOperations}, and hashes the trades that it made. */
public interface BenchedBook {
    /** Executes the operations {@code from} to {@code to - 1}. */
    void apply(BookOperations operations, int from, int to);

    /** Executes one operation as if no other were waiting. */
    default void applyAlone(BookOperations operations, int index) {
        apply(operations, index, index + 1);
    }

    /** Processor time of the threads that it has beside the caller. */
    default long otherThreadsCpuNs() {
        return 0;
    }

    /** What was traded so far. */
    TradeDigest trades();

    /** Adds what else is to be told of the operations behind those that built the book. */
    default void describe(ObjectNode details) {}
}
