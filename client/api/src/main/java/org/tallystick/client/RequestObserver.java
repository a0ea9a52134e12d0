package org.tallystick.client;

import org.agrona.DirectBuffer;

/** A session's callbacks for the code that matches its reports to its requests. */
interface RequestObserver {
    /** The next report, alone in its buffer. */
    default void onReport(DirectBuffer report, int templateId, long clientSeq) {}

    /** The message was not applied and never will be. */
    default void onGivenUp(long clientSeq, boolean isUnsupported) {}

    /** No further report will carry a lower number. */
    default void onReportedBelow(long clientSeq) {}
}
