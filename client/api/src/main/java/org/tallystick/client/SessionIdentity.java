package org.tallystick.client;

import org.tallystick.client.RestartException.Reason;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;

/**
 * Identifies the history that a session's report numbers belong to, and checks a {@link RestartPoint} against that history. Each
 * check returns null if the point passes.
 *
 * @param clusterId 0 until a client without a key has read a list
 */
record SessionIdentity(long clusterId, long takeoverId, long generation, int sessionId) {
    /** The connection's cluster id is 0 without a key. */
    static SessionIdentity of(NegotiationResponseDecoder response, long connectionClusterId, long generation) {
        return response.takeoverId() == NegotiationResponseDecoder.takeoverIdNullValue()
                ? new SessionIdentity(connectionClusterId, 0, generation, response.sessionId())
                : new SessionIdentity(response.clusterId(), response.takeoverId(), generation, response.sessionId());
    }

    SessionIdentity withCluster(long id) {
        return new SessionIdentity(id, takeoverId, generation, sessionId);
    }

    RestartPoint point(SessionConfig config, long nextReportSeq, long logPosition, long timeNs) {
        return new RestartPoint(
                config.participant(),
                config.session(),
                clusterId,
                takeoverId,
                generation,
                sessionId,
                nextReportSeq,
                logPosition,
                timeNs);
    }

    RestartException checkCluster(RestartPoint point) {
        return clusterId == 0 || point.clusterId() == 0 || clusterId == point.clusterId()
                ? null
                : new RestartException(
                        Reason.OTHER_EXCHANGE,
                        "it is for the cluster " + point.clusterId() + ", and this is the cluster " + clusterId);
    }

    /** Whether the point has seen a takeover that this site lacks. */
    boolean isOutdatedFor(RestartPoint point) {
        return point.clusterId() != 0 && point.takeoverId() > takeoverId && checkCluster(point) == null;
    }

    /** Checks all that the negotiation shows. The exchange's next report has the given number. */
    RestartException check(RestartPoint point, long nextReportSeq) {
        RestartException otherCluster = checkCluster(point);
        if (otherCluster != null) {
            return otherCluster;
        }
        if (takeoverId > point.takeoverId()) {
            return new RestartException(
                    Reason.BEFORE_TAKEOVER, "another site has taken over since (takeover " + takeoverId + ")");
        }
        if (sessionId != point.sessionId()) {
            return isRestoredSince(point)
                    ? lostInRestore("lacks the session")
                    : new RestartException(
                            Reason.OTHER_SESSION,
                            "it is for the session number " + point.sessionId() + ", and this name now has the number "
                                    + sessionId);
        }
        if (point.nextReportSeq() > nextReportSeq) {
            String missing = "the reports " + nextReportSeq + " to " + (point.nextReportSeq() - 1);
            return generation > point.generation()
                    ? lostInRestore("lacks " + missing)
                    : new RestartException(Reason.FUTURE, "this exchange has never sent " + missing);
        }
        return hasLastReport(point) || point.nextReportSeq() == 1 ? null : checkWithoutLastReport(point);
    }

    /** Whether the point describes the report before its next one, so that the two can be compared. */
    static boolean hasLastReport(RestartPoint point) {
        return point.logPosition() != 0 && point.nextReportSeq() > 1;
    }

    /** Compares the last report that the program had processed with the exchange's report of that number. */
    RestartException checkLastReport(RestartPoint point, ReportHeaderDecoder report) {
        if (report.logPosition() == point.logPosition() && report.transactTime() == point.timeNs()) {
            return null;
        }
        String detail = "has another report " + report.reportSeq() + " than the program had processed";
        return isRestoredSince(point)
                ? lostInRestore(detail)
                : new RestartException(Reason.OTHER_EXCHANGE, "this exchange " + detail);
    }

    /** After a restore, report numbers may fit by chance, so the ids alone are not enough. */
    RestartException checkWithoutLastReport(RestartPoint point) {
        return isRestoredSince(point)
                ? lostInRestore("cannot show that it still has report " + (point.nextReportSeq() - 1))
                : null;
    }

    boolean isRestoredSince(RestartPoint point) {
        return generation != point.generation();
    }

    private RestartException lostInRestore(String detail) {
        return new RestartException(
                Reason.LOST_IN_RESTORE,
                "the exchange was restored from a backup (generation " + generation + "), and " + detail);
    }
}
