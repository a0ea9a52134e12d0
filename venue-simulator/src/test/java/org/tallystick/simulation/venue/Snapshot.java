package org.tallystick.simulation.venue;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.engine.ExchangeEngine;

/** The engine's records at a position of the log. */
public record Snapshot(long position, long eventSeq, long runningHash, List<byte[]> records) {
    /** Stands for the beginning of the log. */
    static final Snapshot NONE = new Snapshot(0, 0, 0, List.of());

    public void loadInto(ExchangeEngine engine) {
        records.forEach(record -> engine.loadSnapshotMessage(new UnsafeBuffer(record), 0, record.length));
    }
}
