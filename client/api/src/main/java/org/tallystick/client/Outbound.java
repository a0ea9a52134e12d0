package org.tallystick.client;

import org.agrona.DirectBuffer;

/** What the session layer of one session needs of its connection. */
interface Outbound {
    /** Sends bytes; returns a positive number, or a negative result of {@link ExchangeSession}. */
    long offer(DirectBuffer buffer, int offset, int length);

    /** The same for a sequenced message, which may travel in a bundle. Its session has so many in flight. */
    default long offerCommand(DirectBuffer buffer, int offset, int length, long inFlight) {
        return offer(buffer, offset, length);
    }

    /** Collects commands until {@link #endBundle}. False if another caller has begun that, and will end it. */
    default boolean beginBundle() {
        return false;
    }

    default void endBundle() {}

    /** The exchange has said whether it takes bundles. */
    default void onBundlesTaken(boolean areTaken, boolean areRowsTaken, boolean areMarksTaken) {}

    /** Time of the present poll, as {@link System#nanoTime}. */
    long nowNs();

    /** Calls {@link SessionDialog#work} soon. */
    void wake(SessionDialog dialog);

    /** An attach id that is higher than any before it; what is answered to it goes to this dialog from now on. */
    long newAttachId(SessionDialog dialog);

    /** Whether an attach id is beyond this machine's clock, and leaves room above it. */
    default boolean isAhead(long attachId) {
        return false;
    }

    long newToken();

    /** The dialog is established under this number: what is said to that session goes to it from now on. */
    void onEstablished(SessionDialog dialog);

    /** Begins to get a session's reports from the history; null if there is none to ask. */
    default ReportRecovery recover(ReportDelivery session, long fromReportSeq) {
        return null;
    }

    /** Holds a session's reports until the result is resumed, and then recovers any that are missing. */
    ReportRecovery defer(ReportDelivery session, long fromReportSeq);

    /** The cluster id in the key's challenge; 0 without a key. */
    default long clusterId() {
        return 0;
    }

    /** Makes the connection leave every site that lacks this takeover. */
    default void onTakeoverKnown(long clusterId, long takeoverId) {}

    /** Whether the connection proved a key; then a new token follows from the newest attach id. */
    default boolean hasKey() {
        return false;
    }
}
