package org.tallystick.simulation.venue;

import java.util.List;

/**
 * What a shard can start from, and the state that it must reach: its own files, or a backup.
 *
 * @param entries the log behind the snapshot
 * @param connections those that are open at the end
 */
public record SavedShard(
        Snapshot snapshot,
        List<Entry> entries,
        long position,
        long timeNs,
        long generation,
        long eventSeq,
        long runningHash,
        long stateHash,
        List<Long> connections) {}
