package org.tallystick.client;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.client.transport.GapReader;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.feed.ReportsRequestEncoder;
import org.tallystick.codecs.types.RejectReason;

/**
 * Delivers a session's reports in order, whether they come from the exchange or from a history, and tracks the {@link
 * RestartPoint}.
 *
 * <p>After a restart, delivery begins one report before the point. That report is compared with the point, and is not delivered.
 * A {@code Trader} needs the instruments before the missed reports, although the exchange sends lists after them. So delivery
 * can be <em>deferred</em>: the entries of those lists go to the listener at once, and all other reports wait for {@link #release}.
 */
final class ReportDelivery implements GapReader.Gap {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final SessionDialog dialog;
    private final IncomingReports reports;
    private final SessionListener listener;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReportHeaderDecoder reportHeader = new ReportHeaderDecoder();
    private final ListEndDecoder listEnd = new ListEndDecoder();

    /** Null unless reports wait, for a history or for {@link #release}. */
    private ReportRecovery recovery;

    /** Null before the first negotiation. */
    private SessionIdentity identity;

    /** The exchange's next report when the attachment was negotiated. A history can number those before it. */
    private long countedSeq;

    /** Whether the present rules let a history number every report. A history itself names what older rules left in doubt. */
    private boolean areHistoriesExact;

    // Of the reports that the listener has got.
    private long knownSeq;
    private long knownLogPosition;
    private long knownTimeNs;
    private long knownClientSeq;

    /** The point that the program has passed, until the exchange has confirmed it; otherwise null. */
    private RestartPoint unconfirmed;

    /** A rejection that waits for the cluster id, which a client without a key finds only in a list. */
    private RestartException dueRejection;

    private RestartException rejection;
    private boolean isRestart;

    /** Null unless delivery is or was deferred. */
    private Runnable onListsLost;

    /** The first report after the first attachment. Earlier lists answer an earlier program. */
    private long firstOwnSeq;

    /** Reports below this number were missed or deferred; 0 if there are none. */
    private long missedBelow;

    ReportDelivery(SessionDialog dialog, IncomingReports reports, SessionListener listener) {
        this.dialog = dialog;
        this.reports = reports;
        this.listener = listener;
    }

    void restartFrom(RestartPoint point) {
        unconfirmed = point;
        isRestart = true;
        accept(point.mismatchWith(dialog.config()));
        reports.skipTo(point.nextReportSeq() - (SessionIdentity.hasLastReport(point) ? 1 : 0));
    }

    /** The callback runs if pages of a list may have been lost while delivery is deferred. */
    void defer(Runnable onLoss) {
        onListsLost = onLoss;
    }

    /** Ends the deferral, and returns the number of the first report that has not arrived yet. */
    long release() {
        if (isDeferring()) {
            missedBelow = reports.nextSeq();
            recovery.resume();
        }
        return missedBelow;
    }

    private boolean isDeferring() {
        return recovery != null && recovery.isPaused();
    }

    /** The number of the listener's next report. */
    long nextSeq() {
        return recovery == null ? reports.nextSeq() : recovery.nextSeq();
    }

    long countedSeq() {
        return countedSeq;
    }

    boolean isRecovering() {
        return recovery != null;
    }

    /** Whether reports come from a history or were held for one. That ends within the connection's recovery timeout. */
    boolean isReadingBacklog() {
        return recovery != null && !recovery.isPaused() && !recovery.isClosed();
    }

    /** Whether a restarted program must still wait for missed reports before it may send. */
    boolean isCatchingUp() {
        return onListsLost == null && nextSeq() < missedBelow;
    }

    RestartException rejection() {
        return rejection;
    }

    /** With {@code isAtReport}, the point is before the report that is being delivered. Null before the first attachment. */
    RestartPoint point(boolean isAtReport) {
        if (unconfirmed != null || firstOwnSeq == 0) {
            return unconfirmed;
        }
        long next = nextSeq() - (isAtReport ? 1 : 0);
        boolean isKnown = knownSeq == next - 1;
        return identity.point(dialog.config(), next, isKnown ? knownLogPosition : 0, isKnown ? knownTimeNs : 0);
    }

    /** Returns false if the session must not be established at this site. */
    boolean onNegotiated(SessionIdentity stated, long nextReportSeq) {
        identity = stated.clusterId() == 0 && firstOwnSeq != 0 ? stated.withCluster(identity.clusterId()) : stated;
        countedSeq = nextReportSeq;
        if (unconfirmed == null || firstOwnSeq != 0) {
            return true;
        }
        if (identity.isOutdatedFor(unconfirmed)) {
            dialog.connection().onTakeoverKnown(unconfirmed.clusterId(), unconfirmed.takeoverId());
            return false;
        }
        RestartException fault = identity.check(unconfirmed, nextReportSeq);
        if (fault != null
                && onListsLost != null
                && identity.clusterId() == 0
                && !identity.isRestoredSince(unconfirmed)) {
            dueRejection = fault;
            reports.skipTo(nextReportSeq);
            return true;
        }
        return dueRejection != null || accept(fault);
    }

    /** Whether the attachment only serves to learn which exchange this is. */
    boolean isRejectionDue() {
        return dueRejection != null;
    }

    private boolean accept(RestartException fault) {
        if (fault != null) {
            rejection = fault;
            dialog.refuse(RejectReason.BAD_SEQUENCE);
        }
        return fault == null;
    }

    /** {@code isCounted} says whether the exchange's rules give every report in a history a certain number. */
    void onEstablished(long nextReportSeq, long oldestReportSeq, boolean isCounted) {
        areHistoriesExact = isCounted;
        if (firstOwnSeq == 0) {
            firstOwnSeq = nextReportSeq;
            missedBelow = isRestart ? nextReportSeq : 0;
            if (onListsLost != null) {
                recovery = dialog.connection().defer(this, reports.nextSeq());
            } else {
                confirmWithoutComparison();
            }
        }
        onEvictedBelow(oldestReportSeq);
    }

    private void confirmWithoutComparison() {
        if (unconfirmed != null && !SessionIdentity.hasLastReport(unconfirmed)) {
            unconfirmed = null;
        }
    }

    /** The exchange no longer holds the reports below this number. */
    void onEvictedBelow(long oldestSeq) {
        long from = reports.nextSeq();
        if (oldestSeq <= from) {
            return;
        }
        reports.skipTo(oldestSeq);
        if (recovery == null && dialog.takesReports()) {
            recovery = dialog.connection().recover(this, from);
        }
        if (recovery == null) {
            onLost(from, oldestSeq, oldestSeq);
        } else if (recovery.isPaused() && oldestSeq > firstOwnSeq) {
            onListsLost.run();
        }
    }

    /** Whether another report would have to be dropped, and requested again later. */
    boolean isFull() {
        return recovery != null && recovery.isFull();
    }

    /** Takes a report from the exchange, alone in its buffer. Returns the report's number. */
    long onReport(DirectBuffer buffer, int templateId) {
        long reportSeq = reportHeader.wrap(buffer, HEADER_LENGTH).reportSeq();
        if (reportSeq != reports.nextSeq()) {
            return reportSeq;
        }
        if (recovery == null) {
            reports.onNext();
            deliver(buffer, templateId);
        } else if (!recovery.isFull()) {
            reports.onNext();
            recovery.hold(buffer);
            if (recovery.isPaused() && reportSeq >= firstOwnSeq && isOfCatalogue(templateId)) {
                deliverEarly(buffer, templateId);
            }
        }
        return reportSeq;
    }

    private static boolean isOfCatalogue(int templateId) {
        return templateId == ListedInstrumentDecoder.TEMPLATE_ID
                || templateId == ListedDirectoryDecoder.TEMPLATE_ID
                || templateId == ListedAssetDecoder.TEMPLATE_ID
                || templateId == ListedAccountDecoder.TEMPLATE_ID
                || templateId == ListEndDecoder.TEMPLATE_ID
                || templateId == BusinessMessageRejectDecoder.TEMPLATE_ID;
    }

    private void deliverEarly(DirectBuffer buffer, int templateId) {
        dialog.onAnswered(reportHeader.clientSeq());
        if (templateId == ListEndDecoder.TEMPLATE_ID) {
            learnCluster(buffer);
            if (unconfirmed != null && !(accept(identity.checkCluster(unconfirmed)) && accept(dueRejection))) {
                return;
            }
            confirmWithoutComparison();
        }
        reports.deliver(buffer, 0, templateId);
    }

    private void learnCluster(DirectBuffer report) {
        if (identity.clusterId() == 0) {
            identity = identity.withCluster(
                    listEnd.wrapAndApplyHeader(report, 0, header).clusterId());
        }
    }

    /** Takes the next report from a recovery, alone in its buffer. */
    void deliver(DirectBuffer report) {
        reportHeader.wrap(report, HEADER_LENGTH);
        deliver(report, header.wrap(report, 0).templateId());
    }

    /** Delivers the report that {@link #reportHeader} wraps. */
    private void deliver(DirectBuffer buffer, int templateId) {
        long clientSeq = reportHeader.clientSeq();
        knownSeq = reportHeader.reportSeq();
        knownLogPosition = reportHeader.logPosition();
        knownTimeNs = reportHeader.transactTime();
        if (clientSeq != ReportHeaderDecoder.clientSeqNullValue()) {
            knownClientSeq = clientSeq;
        }
        dialog.onAnswered(clientSeq);
        if (templateId == ListEndDecoder.TEMPLATE_ID) {
            learnCluster(buffer);
        }
        if (knownSeq < missedBelow && isWithheld(templateId)) {
            return;
        }
        dialog.observer().onReport(buffer, templateId, clientSeq);
        listener.onReport(reportHeader);
        reports.deliver(buffer, 0, templateId);
    }

    /** Whether a missed report is the one before the point, or belongs to a list that was delivered early or is stale. */
    private boolean isWithheld(int templateId) {
        dialog.connection().wake(dialog);
        if (unconfirmed == null) {
            return onListsLost != null && isOfCatalogue(templateId);
        }
        if (accept(identity.checkLastReport(unconfirmed, reportHeader))) {
            unconfirmed = null;
        }
        return true;
    }

    /** A history has skipped the lost numbers from {@code uncoveredBelow} on. No history has answered for the others. */
    void onLost(long fromReportSeq, long nextReportSeq, long uncoveredBelow) {
        long doubtfulBelow = areHistoriesExact ? uncoveredBelow : nextReportSeq;
        long from = fromReportSeq;
        if (from < missedBelow) {
            dialog.connection().wake(dialog);
        }
        if (unconfirmed != null) {
            if (!accept(identity.checkWithoutLastReport(unconfirmed))) {
                return;
            }
            knownSeq = from++;
            knownLogPosition = unconfirmed.logPosition();
            knownTimeNs = unconfirmed.timeNs();
            unconfirmed = null;
        }
        if (from < nextReportSeq) {
            reports.onLost(from, nextReportSeq, from < doubtfulBelow);
        }
    }

    /** A program that is already trading goes on, and is told of the loss. A restart must not begin without its fills. */
    @Override
    public void onUnanswered() {
        if (nextSeq() < missedBelow) {
            dialog.refuse(RejectReason.HISTORY_LOST);
        }
    }

    /** Why no feed process has given the next report; null unless all were tried and have failed. */
    String recoveryFailure() {
        return recovery == null ? null : recovery.failure();
    }

    @Override
    public void describe(ReportsRequestEncoder request) {
        request.sessionId(dialog.sessionId()).knownLogPosition(knownLogPosition).knownClientSeq(knownClientSeq);
    }

    @Override
    public void onUncounted(long toReportSeq) {
        if (countedSeq < toReportSeq) {
            dialog.attachAgain();
        }
    }

    /** The number of the next report that the exchange should send. */
    long expectedSeq() {
        return reports.nextSeq();
    }

    /** Reports may go straight to the listener again. */
    void onRecovered() {
        recovery = null;
        // The answer to a Sequence shows what was not held.
        dialog.askSoon();
    }

    void close() {
        CloseHelper.close(recovery);
    }
}
