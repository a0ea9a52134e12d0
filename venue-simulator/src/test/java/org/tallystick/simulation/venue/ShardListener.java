package org.tallystick.simulation.venue;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/**
 * Observes what happens on one shard. It must not send anything from here. Nothing is reported again during a replay.
 */
public interface ShardListener {
    /** Before the engine applies it. */
    default void onEntry(Entry entry) {}

    /** A frame as it is recorded. The array may be kept. */
    default void onFrame(byte[] frame) {}

    /** An event of the last frame, from its SBE header on. The header is that of its transaction. */
    default void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {}

    /** The reports of a session continue with this one. */
    default void onSendFrom(int sessionId, long reportSeq) {}

    /** A session has lost its attachment. */
    default void onDetached(int sessionId) {}

    /** A report leaves for an attached session, perhaps not for the first time. The array may be kept. */
    default void onReport(int sessionId, byte[] report) {}

    /** After its frames and reports. */
    default void onApplied(Entry entry) {}

    default void onSnapshot(Snapshot snapshot) {}

    /** The shard has a new engine with the same state. */
    default void onRestart() {}

    /** All entries, frames and snapshots so far are in the backup. */
    default void onBackup(SavedShard backup) {}

    /** The nodes drop all that came before this snapshot. The backup has it. */
    default void onPurge(Snapshot oldest) {}

    /** All after the newest backup is lost, and the engine has its state. The restore's marker and a new term follow. */
    default void onRestore(SavedShard backup) {}
}
