package org.tallystick.archive.table;

/** Takes rows, a batch at a time. */
@FunctionalInterface
public interface RowSink {
    /** Stores a batch with its checkpoint, whole or not at all; the batch is reused afterwards. */
    void write(RowBatch batch);
}
