package org.tallystick.simulation.venue;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.engine.ExchangeEngine;

/**
 * An entry of a shard's log.
 *
 * @param position as the engine receives it
 * @param bytes a message or a principal; else empty
 * @param takeoverId of a restore
 */
public record Entry(LogEntry.Kind kind, long position, long timeNs, long connectionId, byte[] bytes, long takeoverId) {
    public void applyTo(ExchangeEngine engine) {
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        switch (kind) {
            case MESSAGE -> engine.onCommand(connectionId, timeNs, position, buffer, 0, bytes.length);
            case CONNECTION_OPENED -> engine.onConnectionOpen(connectionId, timeNs, position, buffer, 0, bytes.length);
            case CONNECTION_CLOSED -> engine.onConnectionClose(connectionId, timeNs, position);
            case RESTORE -> engine.onRestore(timeNs, position, true, takeoverId);
            case TIMER -> engine.onTimer(timeNs, position);
            case NEW_TERM -> engine.onNewTerm(timeNs, position);
            default -> {
                // The engine does not see the actions of the cluster.
            }
        }
    }
}
