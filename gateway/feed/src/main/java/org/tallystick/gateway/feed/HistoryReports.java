package org.tallystick.gateway.feed;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.schema.WireMessage;

/** Appends all reports of a feed's drop copy to a history. */
final class HistoryReports implements DropCopyListener {
    private final MarketFeed feed;
    private final History history;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);

    HistoryReports(MarketFeed feed, History history) {
        this.history = history;
        this.feed = feed;
    }

    private void keep(int participantId, MessageDecoderFlyweight report) {
        keep(participantId, report, 0);
    }

    /** A report of the drop copy has its SBE header before it. */
    private void keep(int participantId, MessageDecoderFlyweight report, int groupLength) {
        int offset = report.offset() - MessageHeaderDecoder.ENCODED_LENGTH;
        int blockLength = WireMessage.blockLength(report.buffer(), offset);
        message.wrap(report.buffer(), offset, MessageHeaderDecoder.ENCODED_LENGTH + blockLength + groupLength);
        if (participantId > 0) {
            history.append(participantId, feed.seq(), feed.timeNs(), 0, message);
        }
    }

    @Override
    public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
        int group = report.offset() + ExecutionReportDecoder.BLOCK_LENGTH;
        keep(
                participantId,
                report,
                report.actingVersion() < TaggedTerms.VERSION
                        ? 0
                        : WireMessage.GROUP_HEADER_LENGTH
                                + WireMessage.groupCount(report.buffer(), group)
                                        * WireMessage.groupEntryLength(report.buffer(), group));
    }

    @Override
    public void onOrderCancelReject(int participantId, OrderCancelRejectDecoder reject) {
        keep(participantId, reject);
    }

    @Override
    public void onOrderMassCancelReport(int participantId, OrderMassCancelReportDecoder report) {
        keep(participantId, report);
    }

    @Override
    public void onAlertReport(int participantId, AlertReportDecoder report) {
        keep(participantId, report);
    }

    @Override
    public void onMassCancelReport(int participantId, MassCancelReportDecoder report) {
        keep(participantId, report);
    }

    @Override
    public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
        keep(participantId, report);
    }

    @Override
    public void onLiquidationReport(int participantId, LiquidationReportDecoder report) {
        keep(participantId, report);
    }
}
