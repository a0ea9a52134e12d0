package org.tallystick.archive.proof;

import org.tallystick.client.EventHandler;
import org.tallystick.client.EventsPurgedException;

/** Gives the few events that a proof needs. */
@FunctionalInterface
public interface EventRange {
    /**
     * Hands over the events from one number to another, as far as the record has them. Later ones may follow.
     *
     * @throws EventsPurgedException if the first is gone
     */
    void read(long firstSeq, long lastSeq, EventHandler handler);
}
