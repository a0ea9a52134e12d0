package org.tallystick.client;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedCapacityDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedFreezeDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.entry.ListedMmpDecoder;
import org.tallystick.codecs.entry.ListedMmpMemberDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.ListedPositionDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.entry.ListedSessionDecoder;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.entry.TokenReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;

/** The reports of a session: handed on in order, each once; what is missing is asked for again. */
final class IncomingReports {
    private final SessionListener listener;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder executionReport = new ExecutionReportDecoder();
    private final OrderCancelRejectDecoder cancelReject = new OrderCancelRejectDecoder();
    private final OrderMassCancelReportDecoder massCancelReport = new OrderMassCancelReportDecoder();
    private final BusinessMessageRejectDecoder businessReject = new BusinessMessageRejectDecoder();
    private final AdminReportDecoder adminReport = new AdminReportDecoder();
    private final HashReportDecoder hashReport = new HashReportDecoder();
    private final AuctionIndicativeDecoder indicative = new AuctionIndicativeDecoder();
    private final ListedInstrumentDecoder listedInstrument = new ListedInstrumentDecoder();
    private final ListedParticipantDecoder listedParticipant = new ListedParticipantDecoder();
    private final ListedAccountDecoder listedAccount = new ListedAccountDecoder();
    private final ListedSessionDecoder listedSession = new ListedSessionDecoder();
    private final ListEndDecoder listEnd = new ListEndDecoder();
    private final AlertReportDecoder alertReport = new AlertReportDecoder();
    private final RequestRepeatedDecoder requestRepeated = new RequestRepeatedDecoder();
    private final MassQuoteReportDecoder massQuoteReport = new MassQuoteReportDecoder();
    private final MassCancelReportDecoder cancelReport = new MassCancelReportDecoder();
    private final LegDefaults legDefaults;
    private long nextSeq;
    private int losses;
    private boolean isMissing;
    private boolean isRequestDue;

    IncomingReports(long nextSeq, SessionListener listener, LegDefaults legDefaults) {
        this.nextSeq = nextSeq;
        this.listener = listener;
        this.legDefaults = legDefaults;
    }

    /** Number of the next report that the exchange should send; 0 before it is known. */
    long nextSeq() {
        return nextSeq;
    }

    /** Begins with this report, unless it is known already which is wanted. */
    void beginAt(long seq) {
        if (nextSeq == 0) {
            nextSeq = seq;
        }
    }

    /** How often reports were lost for good. */
    int losses() {
        return losses;
    }

    boolean isMissing() {
        return isMissing;
    }

    /** Nothing is under way: a new attachment says from which report on. */
    void onAttaching() {
        isMissing = false;
        isRequestDue = false;
    }

    /** There are reports up to this number, exclusive; returns whether that is news. */
    boolean onGivenBelow(long seq) {
        if (seq <= nextSeq || isMissing) {
            return false;
        }
        isMissing = true;
        isRequestDue = true;
        return true;
    }

    void askAgain() {
        isRequestDue |= isMissing;
    }

    /** Sends the request that is due; returns false where the connection does not take it now. */
    boolean sendRequest(SessionMessages messages, long token, int sessionId) {
        if (isRequestDue) {
            isRequestDue = !messages.retransmitRequest(token, sessionId, nextSeq);
        }
        return !isRequestDue;
    }

    /** The exchange continues with a later report. */
    void skipTo(long seq) {
        nextSeq = seq;
    }

    /** These are gone for good. */
    void onLost(long fromSeq, long toSeq, boolean mayHoldFills) {
        losses++;
        try {
            if (mayHoldFills) {
                listener.onFillsMayBeLost(fromSeq, toSeq);
            }
        } finally {
            listener.onReportsLost(fromSeq, toSeq);
        }
    }

    /** The next report has come. */
    void onNext() {
        nextSeq++;
        isMissing = false;
        isRequestDue = false;
    }

    /** Hands a report to the listener, each kind to its own method. */
    void deliver(DirectBuffer buffer, int offset, int templateId) {
        if (legDefaults.onReport(buffer, offset, templateId)) {
            return;
        }
        switch (templateId) {
            case ExecutionReportDecoder.TEMPLATE_ID ->
                listener.onExecutionReport(executionReport.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelRejectDecoder.TEMPLATE_ID ->
                listener.onOrderCancelReject(cancelReject.wrapAndApplyHeader(buffer, offset, header));
            case OrderMassCancelReportDecoder.TEMPLATE_ID ->
                listener.onOrderMassCancelReport(massCancelReport.wrapAndApplyHeader(buffer, offset, header));
            case BusinessMessageRejectDecoder.TEMPLATE_ID ->
                listener.onBusinessMessageReject(businessReject.wrapAndApplyHeader(buffer, offset, header));
            case AdminReportDecoder.TEMPLATE_ID ->
                listener.onAdminReport(adminReport.wrapAndApplyHeader(buffer, offset, header));
            case KeyReportDecoder.TEMPLATE_ID ->
                listener.onKeyReport(new KeyReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case HashReportDecoder.TEMPLATE_ID ->
                listener.onHashReport(hashReport.wrapAndApplyHeader(buffer, offset, header));
            case AuctionIndicativeDecoder.TEMPLATE_ID ->
                listener.onAuctionIndicative(indicative.wrapAndApplyHeader(buffer, offset, header));
            case ListedInstrumentDecoder.TEMPLATE_ID ->
                listener.onListedInstrument(listedInstrument.wrapAndApplyHeader(buffer, offset, header));
            case ListedParticipantDecoder.TEMPLATE_ID ->
                listener.onListedParticipant(listedParticipant.wrapAndApplyHeader(buffer, offset, header));
            case ListedAccountDecoder.TEMPLATE_ID ->
                listener.onListedAccount(listedAccount.wrapAndApplyHeader(buffer, offset, header));
            case ListedSessionDecoder.TEMPLATE_ID ->
                listener.onListedSession(listedSession.wrapAndApplyHeader(buffer, offset, header));
            case ListEndDecoder.TEMPLATE_ID -> listener.onListEnd(listEnd.wrapAndApplyHeader(buffer, offset, header));
            case AlertReportDecoder.TEMPLATE_ID ->
                listener.onAlertReport(alertReport.wrapAndApplyHeader(buffer, offset, header));
            case RequestRepeatedDecoder.TEMPLATE_ID ->
                listener.onRequestRepeated(requestRepeated.wrapAndApplyHeader(buffer, offset, header));
            default -> deliverOfVersion2(buffer, offset, templateId);
        }
    }

    private void deliverOfVersion2(DirectBuffer buffer, int offset, int templateId) {
        switch (templateId) {
            case MassQuoteReportDecoder.TEMPLATE_ID ->
                listener.onMassQuoteReport(massQuoteReport.wrapAndApplyHeader(buffer, offset, header));
            case MassCancelReportDecoder.TEMPLATE_ID ->
                listener.onMassCancelReport(cancelReport.wrapAndApplyHeader(buffer, offset, header));
            case TradeBustReportDecoder.TEMPLATE_ID ->
                listener.onTradeBustReport(new TradeBustReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LiquidationReportDecoder.TEMPLATE_ID ->
                listener.onLiquidationReport(new LiquidationReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MmpReportDecoder.TEMPLATE_ID ->
                listener.onMmpReport(new MmpReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedMmpDecoder.TEMPLATE_ID ->
                listener.onListedMmp(new ListedMmpDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedMmpMemberDecoder.TEMPLATE_ID ->
                listener.onListedMmpMember(new ListedMmpMemberDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedLimitDecoder.TEMPLATE_ID ->
                listener.onListedLimit(new ListedLimitDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedBlockDecoder.TEMPLATE_ID ->
                listener.onListedBlock(new ListedBlockDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedProtectionDecoder.TEMPLATE_ID ->
                listener.onListedProtection(new ListedProtectionDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedSessionStateDecoder.TEMPLATE_ID ->
                listener.onListedSessionState(
                        new ListedSessionStateDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedAssetDecoder.TEMPLATE_ID ->
                listener.onListedAsset(new ListedAssetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedClearingDecoder.TEMPLATE_ID ->
                listener.onListedClearing(new ListedClearingDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedBalanceDecoder.TEMPLATE_ID ->
                listener.onListedBalance(new ListedBalanceDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedPositionDecoder.TEMPLATE_ID ->
                listener.onListedPosition(new ListedPositionDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TokenReportDecoder.TEMPLATE_ID ->
                listener.onTokenReport(new TokenReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ShardTransferReportDecoder.TEMPLATE_ID ->
                listener.onShardTransferReport(
                        new ShardTransferReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedFreezeDecoder.TEMPLATE_ID ->
                listener.onListedFreeze(new ListedFreezeDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedCapacityDecoder.TEMPLATE_ID ->
                listener.onListedCapacity(new ListedCapacityDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedDirectoryDecoder.TEMPLATE_ID ->
                listener.onListedDirectory(new ListedDirectoryDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ListedStepDecoder.TEMPLATE_ID ->
                listener.onListedStep(new ListedStepDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // A report of a later version: its number counts, its content is not for this release.
            }
        }
    }
}
