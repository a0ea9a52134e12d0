package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;

/**
 * Takes what the engine says to connections; nothing in the engine depends on whether it arrives. One transaction can make
 * more reports than a ring holds, so whoever sends them reads through {@link org.tallystick.engine.session.ReportBacklogs}.
 */
public interface EgressSink {
    /** An unsequenced answer (session layer) for one connection; valid during the call only. */
    default void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {}

    /** An attached session has new reports, see {@link ExchangeEngine#pollReport}; said at least once a transaction. */
    default void onReportsReady(int sessionId) {}

    /** A session was established on a connection, or asked for a retransmission: sending continues with this report. */
    default void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {}

    /** A session was detached: nothing is sent to it until {@link #onSendFrom}. */
    default void onDetached(int sessionId) {}

    /** A key was registered or revoked; said before any report of it, and of every key after a snapshot. */
    default void onKey(RegisteredKey key) {}

    /** A key is no longer in the state. */
    default void onKeyForgotten(RegisteredKey key) {}

    /** A participant was closed. */
    default void onClosed(Participant participant) {}

    /** The genesis was applied or restored, or its rules or a capacity limit changed. */
    default void onRules(Genesis genesis) {}

    /** The commands of a bundle follow. Its sender can read bundles, too. */
    default void onBundle(long connectionId) {}

    /** One command of a bundle was applied. Its reports may wait for those of the rest, unless a ring would evict them. */
    default void onBundledCommand() {}
}
