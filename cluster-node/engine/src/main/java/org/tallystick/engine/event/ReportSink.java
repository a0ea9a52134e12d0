package org.tallystick.engine.event;

import org.tallystick.engine.session.ReportRing;

/** Has the rings into which the reports of the sessions are written. */
public interface ReportSink {
    /** Nobody gets reports. */
    ReportSink NONE = sessionId -> null;

    /** The ring of a session; null where nobody wants its reports. */
    ReportRing ringOf(int sessionId);

    /** The latest report in the ring of a session is complete. */
    default void onReport(int sessionId) {}
}
